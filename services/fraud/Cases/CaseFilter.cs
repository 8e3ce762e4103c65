using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Cases;

/// <summary>The filter for listing cases. Null properties are ignored.</summary>
internal sealed record CaseFilter
{
    public string? State { get; init; }

    /// <summary>Whether to return only cases that are open or being investigated.</summary>
    public bool IsActive { get; init; }

    public string? Assignee { get; init; }

    public string? Customer { get; init; }

    /// <summary>Hashes or device ids, separated by commas, of which any payment has one.</summary>
    public string? Identifier { get; init; }

    public bool? Assigned { get; init; }

    /// <summary>Whether to leave out the waiting cases that fit into today's review budget.</summary>
    public bool IsBeyondBudget { get; init; }

    public long? Position { get; init; }

    public string? Device { get; init; }

    public FraudSeverity? Severity { get; init; }

    public bool? Snoozed { get; init; }

    /// <summary>Whether the case is past its deadline. See <see cref="CaseOptions"/>.</summary>
    public bool? Overdue { get; init; }
}
