using Ecom.Algorithms.Customers;

namespace Ecom.Profiling.Predictions;

/// <summary>Presents a customer's predictions and their reasons.</summary>
internal static class PredictionResponses
{
    public static PredictionResponse From(
        ScoredCustomer scored, CustomerCurve curve, IReadOnlyList<PredictionReason> reasons)
    {
        CurvePoint[] months =
        [
            .. Enumerable.Range(1, 11).Select(month => 30 * month).Append(CustomerCurve.Days).Select(days =>
                new CurvePoint(
                    days,
                    Math.Round(curve.ExpectedOrders(days), 4),
                    Math.Round(curve.PurchaseProbability(days), 4),
                    (long)Math.Round(curve.ExpectedSpend(days)))),
        ];
        var (month, quarter, year) = (months[0], months[2], months[^1]);
        return new PredictionResponse
        {
            CustomerId = scored.CustomerId,
            ModelVersion = scored.ModelVersion ?? 0,
            At = scored.MadeAt,
            BuysWithin30Days = month.Buys,
            BuysWithin90Days = quarter.Buys,
            Leaves = Math.Round(1 - quarter.Buys, 4),
            NextOrder = scored.NextOrderAt is { } next ? DateOnly.FromDateTime(next.UtcDateTime) : null,
            ExpectedSpend = quarter.Spend,
            TypicalSpend = (long)Math.Round(curve.MedianSpend(quarter.Days)),
            Reasons = reasons,
            Active = year.Buys,
            ExpectedOrders = year.Orders,
            LifetimeValue = year.Spend,
            LifetimeValueLow = scored.LifetimeValueLow.GetValueOrDefault(),
            LifetimeValueHigh = scored.LifetimeValueHigh.GetValueOrDefault(),
            LifetimeMargin = scored.LifetimeMargin,
            Curve = months,
        };
    }

    public static PredictionReason From(ReasonSentence sentence) => new(
        sentence.Reason.Name,
        Math.Round(sentence.Reason.Value, 1),
        sentence.Reason.Weight > 0 ? "more likely" : "less likely",
        sentence.Text);
}
