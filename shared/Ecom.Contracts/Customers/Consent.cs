namespace Ecom.Contracts.Customers;

/// <summary>
/// A customer's consent decision for one purpose. The latest decision applies, regardless of arrival order. If two have
/// the same time, the withdrawal applies.
/// </summary>
public sealed record Consent
{
    /// <summary>The purpose in lower case, for example "marketing".</summary>
    public required string Purpose { get; init; }

    /// <summary>True if consent was granted, false if it was withdrawn.</summary>
    public required bool Granted { get; init; }

    /// <summary>When the customer made the decision, in UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>Where the customer made the decision, for example "checkout"; null if unknown.</summary>
    public string? Source { get; init; }
}
