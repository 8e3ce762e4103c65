namespace Ecom.Client;

/// <summary>Feedback that a visitor is not interested in a product.</summary>
public sealed record RecommendationFeedback
{
    /// <summary>The customer id. If it is null, the anonymous id is required.</summary>
    public string? CustomerId { get; init; }

    /// <summary>Id of the browser.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>The product, 1–100 characters.</summary>
    public required string ProductId { get; init; }

    /// <summary>Whether to withdraw earlier feedback. The default is false.</summary>
    public bool Undo { get; init; }
}
