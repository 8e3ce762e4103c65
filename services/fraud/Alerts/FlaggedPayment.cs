using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rings;

namespace Ecom.Fraud.Alerts;

/// <summary>A suspicious payment that raises or joins an alert.</summary>
internal sealed record FlaggedPayment
{
    public required PaymentAttempted Payment { get; init; }

    public required Decision Decision { get; init; }

    /// <summary>The ring campaign whose alert it raises, or null if it raises its own alert.</summary>
    public required Campaign? Campaign { get; init; }

    /// <summary>The key shared by all payments of one alert. See <see cref="AlertKey"/>.</summary>
    public required string DedupBase { get; init; }

    /// <summary>The payment's changes to the rings, or null if it has no links.</summary>
    public required RingPlan? Ring { get; init; }

    /// <summary>The trace in which the alert is published, or null for no trace.</summary>
    public required string? TraceParent { get; init; }

    /// <summary>The rings whose alerts belong to the same campaign. Empty if there is no campaign.</summary>
    public Guid[] Rings => Campaign is null ? [] : [Campaign.RingId, .. Ring!.Absorbed];

    /// <summary>The reasons to show, each sentence once.</summary>
    public IReadOnlyList<FraudReason> Reasons => [.. Decision.Reasons.DistinctBy(one => one.Text)];

    /// <summary>Returns the alert that the payment raises, without its case.</summary>
    public FraudAlertRaised ToAlert(AlertOptions options) => new()
    {
        AlertId = PaymentIds.Alert(Decision.PaymentId),
        PaymentId = Decision.PaymentId,
        OrderId = Decision.OrderId,
        CustomerId = Decision.CustomerId,
        Decision = Decision.Action,
        Score = Decision.Score,
        Amount = Decision.Amount,
        Reasons = Reasons,
        Risk = Decision.Risk,
        RaisedAt = Decision.DecidedAt,
        TraceId = Decision.TraceId,
        DedupKey = AlertKey.Create(DedupBase, Payment.AttemptedAt),
        Severity = Severity.Compute(
            Decision.Action, Decision.Score, 1, Payment.Amount.BaseAmount, Payment.Amount.BaseCurrency, options),
        Entities = new FraudEntities
        {
            CustomerId = Payment.CustomerId,
            CardHash = Payment.CardHash,
            DeviceId = Payment.Source.DeviceId,
            IpHash = Payment.Source.IpHash,
        },
        AmountAtRisk = BaseMoney.From(Payment.Amount.BaseAmount, Payment.Amount.BaseCurrency),
        OccurredAt = Payment.AttemptedAt,
        DecidedBy = Decision.DecidedBy,
        ModelVersion = Decision.Prediction?.Version,
        Fallback = Decision.Fallback,
        Degraded = Decision.Degraded,
        RingId = Campaign?.RingId,
        RingCustomers = Campaign?.Customers.Count,
    };
}
