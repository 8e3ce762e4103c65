using Ecom.Algorithms.Customers;
using Ecom.Shops;
using Ecom.Shops.Tables;

namespace Ecom.Profiling.Predictions;

/// <summary>Computes one customer's predictions on request, from their latest orders and visits.</summary>
internal sealed class LivePredictions(
    PredictionStore store, MarginReader margins, CurrentPurchases purchases, CurrentScoring scorings, Shop shop,
    TimeProvider clock)
{
    public bool HasModel => purchases.Served is not null || scorings.Repeats.FitError is null;

    /// <summary>Returns the predictions, or null if there is no model or no usable data about the customer.</summary>
    public async Task<PredictionResponse?> PredictAsync(string customerId, CancellationToken cancellation)
    {
        var (served, now) = (purchases.Served, clock.GetUtcNow());
        var input = await store.FindInputAsync(customerId, scorings.Last?.Margin, now, cancellation);
        var predictor = new CustomerPredictor(scorings.Repeats, served?.Models);
        if (input?.Predict(predictor, scorings.FirstOrders, served?.Version, now) is not var (curve, scored))
        {
            return null;
        }

        var (past, nowMs) = (input.Past, now.ToUnixTimeMilliseconds());
        var sentences = new ReasonSentences(past, nowMs);
        var reasons = input.Prospect is { } prospect
            ? sentences.ExplainProspect(prospect, scorings.FirstOrders)
            : sentences.ExplainBuyer(
                predictor.Explain(past, nowMs),
                scorings.Repeats.MeanValue,
                amount => Locale.Default.Money(amount, shop.BaseCurrency));
        return PredictionResponses.From(scored, curve, [.. reasons.Select(PredictionResponses.From)]) with
        {
            NetShare = Math.Round(await margins.ReadNetShareAsync(customerId, cancellation), 6),
        };
    }
}
