namespace Ecom.Contracts.Customers;

/// <summary>
/// What a customer said about one purpose. Of several the newest counts, whatever the order of arrival; of two at the
/// same instant, the one that withdraws.
/// </summary>
public sealed record Consent
{
    /// <summary>What for, lower case: "marketing", for example.</summary>
    public required string Purpose { get; init; }

    /// <summary>True if it was given, false if it was withdrawn.</summary>
    public required bool Granted { get; init; }

    /// <summary>When the customer said so, UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>Where the customer said so, such as "checkout"; null if unknown.</summary>
    public string? Source { get; init; }
}
