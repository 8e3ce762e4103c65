namespace Ecom.Profiling.Destinations;

/// <summary>A connected tool, as it is stored.</summary>
internal sealed record Destination
{
    public const string Klaviyo = "klaviyo";
    public const string Brevo = "brevo";
    public const string Webhook = DestinationResponse.Webhook;

    public required Guid DestinationId { get; init; }

    public required string Kind { get; init; }

    public string Name { get; init; } = "";

    public string Url { get; init; } = "";

    public string? KeyHeader { get; init; }

    /// <summary>The encrypted key.</summary>
    public byte[]? ApiKey { get; init; }

    /// <summary>The encrypted secret of a webhook.</summary>
    public byte[]? SigningSecret { get; init; }

    /// <summary>The encrypted secret from before a rotation, as long as it also signs requests.</summary>
    public byte[]? PreviousSecret { get; init; }

    public string? AccountId { get; init; }

    public bool IsKeyVerified { get; init; }

    public bool SendPredictions { get; init; } = true;

    public int RecommendedProducts { get; init; } = 3;

    public bool IsConsentSource { get; init; }

    public bool IsPaused { get; init; }

    public bool IsDeleting { get; init; }

    public bool IsSyncRequested { get; init; }

    /// <summary>Whether all contacts of the tool have been read since the last request to sync.</summary>
    public bool HasReadContacts { get; init; }

    public bool IsWebhook => Kind == Webhook;

    public bool SendsProperties => SendPredictions || RecommendedProducts > 0;

    /// <summary>What messages call the tool.</summary>
    public string ToolName => Kind switch { Klaviyo => "Klaviyo", Brevo => "Brevo", _ => "The receiver" };
}
