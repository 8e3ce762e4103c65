namespace Ecom.Fraud.Storage;

/// <summary>A stored label, with what was said of its payment before.</summary>
internal sealed record LabelRow
{
    public required long Position { get; init; }

    public required string PaymentId { get; init; }

    public required bool Fraud { get; init; }

    public required DateTimeOffset KnownAt { get; init; }

    /// <summary>How many verdicts on the payment counted before.</summary>
    public required int Earlier { get; init; }

    /// <summary>The last of them; null if there was none.</summary>
    public bool? Before { get; init; }

    public DateTimeOffset? BeforeAt { get; init; }

    /// <summary>A newer verdict arrived before this one, as with a late file; silence is no verdict.</summary>
    public bool IsOutdated { get; init; }
}
