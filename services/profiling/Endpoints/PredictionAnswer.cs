using Ecom.Algorithms.Customers;

namespace Ecom.Profiling.Endpoints;

/// <summary>What a customer will do. Money is in minor units of the base currency.</summary>
internal sealed record PredictionAnswer
{
    public required string CustomerId { get; init; }

    /// <summary>The version of the model.</summary>
    public required int ModelVersion { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>Probability of an order within 30 days.</summary>
    public required double BuysWithin30Days { get; init; }

    /// <summary>Probability of an order within 90 days.</summary>
    public required double BuysWithin90Days { get; init; }

    /// <summary>Probability that no order comes within 90 days.</summary>
    public required double Leaves { get; init; }

    /// <summary>As likely sooner as later comes the next order; null if that is beyond two years.</summary>
    public required DateOnly? NextOrder { get; init; }

    /// <summary>What customers like this one spend in 90 days on average: for sums over many.</summary>
    public required long ExpectedSpend { get; init; }

    /// <summary>This customer spends as likely more as less in 90 days; 0 if probably nothing.</summary>
    public required long TypicalSpend { get; init; }

    /// <summary>What weighs most in whether an order comes, the heaviest first.</summary>
    public required IReadOnlyList<PredictionReason> Reasons { get; init; }

    public static PredictionAnswer From(
        string customerId, int version, DateTimeOffset now, PurchaseOutlook outlook) => new()
        {
            CustomerId = customerId,
            ModelVersion = version,
            At = now,
            BuysWithin30Days = Math.Round(outlook.Soon.Buys, 4),
            BuysWithin90Days = Math.Round(outlook.Later.Buys, 4),
            Leaves = Math.Round(1 - outlook.Later.Buys, 4),
            NextOrder = outlook.DaysUntilNext is { } days ? DateOnly.FromDateTime(now.UtcDateTime.AddDays(days)) : null,
            ExpectedSpend = (long)Math.Round(outlook.Later.MeanSpend),
            TypicalSpend = (long)Math.Round(outlook.Later.MedianSpend),
            Reasons = [.. outlook.Later.WhyBuys.Select(reason => new PredictionReason(
                reason.Name, Math.Round(reason.Value, 1), reason.Weight > 0 ? "more likely" : "less likely"))],
        };
}
