using Ecom.Algorithms.Customers;

namespace Ecom.Profiling.Predictions;

/// <summary>The data from which a customer's predictions are made.</summary>
/// <param name="CustomerId">The customer id.</param>
/// <param name="Past">Their orders and visits.</param>
/// <param name="Prospect">What is known of them before a first order, or null if they have ordered.</param>
/// <param name="MarginRate">The margin as a share of what they pay, or null if costs are unknown.</param>
internal sealed record ScoringInput(string CustomerId, CustomerActivity Past, Prospect? Prospect, double? MarginRate)
{
    /// <summary>Returns the customer's curve and its figures, or null if there is no model for them.</summary>
    public (CustomerCurve Curve, ScoredCustomer Scored)? Predict(
        CustomerPredictor predictor, FirstOrderModel firstOrders, int? version, DateTimeOffset now)
    {
        var nowMs = now.ToUnixTimeMilliseconds();
        var curve = Prospect is not null && firstOrders.Predict(Prospect, nowMs) is var (within30, within90)
            ? predictor.PredictFirstOrder(within30, within90)
            : predictor.Predict(Past, nowMs);
        if (curve is null)
        {
            return null;
        }

        var scored = CustomerScores.From(CustomerId, Prospect is null ? version : null, Past, curve, now);
        var margin = MarginRate * scored.LifetimeValue is { } exact ? (long?)Math.Round(exact) : null;
        return (curve, scored with { LifetimeMargin = margin });
    }
}
