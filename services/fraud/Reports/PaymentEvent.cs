using Ecom.Contracts.Fraud;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Fraud.Reports;

/// <summary>The decision on a payment, or something that followed it.</summary>
internal sealed record PaymentEvent
{
    /// <summary>One of payment, case, verdict and dispute.</summary>
    public required string Kind { get; init; }

    public required DateTimeOffset At { get; init; }

    public required string PaymentId { get; init; }

    public string? OrderId { get; init; }

    public string? CustomerId { get; init; }

    public string? AnonymousId { get; init; }

    /// <summary>The amount of the payment, in minor units of the base currency.</summary>
    public required long Amount { get; init; }

    /// <summary>Allow, Review or Block.</summary>
    public required string Decision { get; init; }

    /// <summary>Whether the checkout was asked for 3-D Secure and has not reported a result.</summary>
    public required bool StepUp { get; init; }

    /// <summary>The risk in a word: low, elevated or high.</summary>
    public string RiskLevel => Ecom.Api.Fraud.RiskLevel.From(Probability ?? Score, Enum.Parse<FraudDecision>(Decision));

    /// <summary>Whether the probability was fitted to the shop's own frauds. If not, show the level.</summary>
    public bool Calibrated { get; init; }

    /// <summary>The probability of fraud, from 0 to 1. Null if the decision was stored without it.</summary>
    public double? Probability { get; init; }

    /// <summary>The risk score, from 0 to 1.</summary>
    public required double Score { get; init; }

    /// <summary>The version of the model, or null if rules decided alone.</summary>
    public int? ModelVersion { get; init; }

    /// <summary>Whether the bank accepted the payment. Null if the shop has not reported it.</summary>
    public bool? Succeeded { get; init; }

    /// <summary>Whether the payment was imported, so that the decision had no effect.</summary>
    public required bool Imported { get; init; }

    public Guid? CaseId { get; init; }

    /// <summary>The number that the console shows for the case.</summary>
    public long? CaseNumber { get; init; }

    /// <summary>The current state of a case, the outcome of a verdict, or the reason of a dispute.</summary>
    public string? Outcome { get; init; }

    /// <summary>The reasons for the decision. Only events of the kind payment have them.</summary>
    public IReadOnlyList<WeightedReason> Reasons { get; init; } = [];

    /// <summary>What was known at the time of the decision. Only events of the kind payment have it.</summary>
    public IReadOnlyList<FeatureSentence> Features { get; init; } = [];
}

/// <summary>The query parameters that select payments. A payment must match one of the ids.</summary>
internal sealed record PaymentEventFilter
{
    /// <summary>The id of an order.</summary>
    [FromQuery(Name = "order")]
    public string? Order { get; init; }

    /// <summary>The id of a payment. The parameter can be repeated.</summary>
    [FromQuery(Name = "payment")]
    public string[]? Payments { get; init; }

    /// <summary>Any id of a customer.</summary>
    [FromQuery(Name = "customer")]
    public string? Customer { get; init; }

    /// <summary>The latest time of an event, inclusive.</summary>
    [FromQuery(Name = "to")]
    public DateTimeOffset? To { get; init => field = value?.ToUniversalTime(); }
}
