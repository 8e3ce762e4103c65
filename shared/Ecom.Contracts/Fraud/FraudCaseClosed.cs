namespace Ecom.Contracts.Fraud;

/// <summary>A case was closed. A conclusive outcome becomes a training label. Published by fraud.</summary>
public sealed record FraudCaseClosed
{
    /// <summary>The id of the case.</summary>
    public required Guid CaseId { get; init; }

    /// <summary>
    /// True if the case was fraud. False means legitimate only if the outcome is "false_positive" or null.
    /// </summary>
    public required bool Fraud { get; init; }

    /// <summary>The alerts of the case.</summary>
    public required IReadOnlyList<Guid> AlertIds { get; init; }

    /// <summary>When the case was closed, in UTC.</summary>
    public required DateTimeOffset ClosedAt { get; init; }

    /// <summary>
    /// One of "confirmed_fraud", "suspected", "false_positive" or "inconclusive". Null in messages from earlier
    /// versions.
    /// </summary>
    public string? Outcome { get; init; }

    /// <summary>The case's version. It is higher if the case was reopened and closed again.</summary>
    public int Version { get; init; } = 1;

    /// <summary>Client whose key closed it.</summary>
    public string? ClosedBy { get; init; }

    /// <summary>The note entered when the case was closed; null if there is none.</summary>
    public string? Note { get; init; }

    /// <summary>The payments of the case; null if it was not recorded.</summary>
    public IReadOnlyList<FraudPayment>? Payments { get; init; }
}
