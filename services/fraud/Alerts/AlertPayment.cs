using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Alerts;

/// <summary>A payment that belongs to an alert.</summary>
internal sealed record AlertPayment
{
    public required string PaymentId { get; init; }

    /// <summary>The payment's order, or null if it is not known.</summary>
    public required string? OrderId { get; init; }

    /// <summary>The amount in minor units of the base currency.</summary>
    public required long BaseAmount { get; init; }

    public required DateTimeOffset OccurredAt { get; init; }
}

/// <summary>The filter for listing alerts. Null properties are ignored.</summary>
internal sealed record AlertFilter
{
    public string? State { get; init; }

    public FraudSeverity? Severity { get; init; }

    public FraudDecision? Decision { get; init; }

    public string? Customer { get; init; }

    public string? Device { get; init; }

    /// <summary>The order id of any of the alert's payments.</summary>
    public string? Order { get; init; }

    /// <summary>The id of any of the alert's payments.</summary>
    public string? Payment { get; init; }

    /// <summary>Hashes or device ids, separated by commas, of which any payment has one.</summary>
    public string? Identifier { get; init; }

    public bool? Assigned { get; init; }

    public string? Reason { get; init; }

    public string? Assignee { get; init; }

    public Guid? CaseId { get; init; }

    public DateTimeOffset? Since { get; init; }

    public DateTimeOffset? Until { get; init; }
}
