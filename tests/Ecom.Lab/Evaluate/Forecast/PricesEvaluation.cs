using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Lab.Simulations;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Compares the forecasting service's price estimates with a simulated shop's ground truth: price elasticity, promotion
/// uplift and the most profitable list price.
/// </summary>
internal sealed class PricesEvaluation(PricedHistory shop, string name)
{
    // The z-values of two-sided 90 % and 95 % intervals.
    private const double Inner = 1.6449;
    private const double Outer = 1.96;

    // The unit cost as a share of the current list price, and the maximum price change (the service's default).
    private const double Cost = 0.6;
    private const double MaxChange = 0.2;

    private const string Margin = "of best margin";

    private static readonly double[] _discounts = [0.15, 0.2, 0.25, 0.3, 0.35, 0.4];

    public EvaluationResult Run()
    {
        var learnt = Evaluate("learnt", knowsPromotions: true);
        var today = shop.Products.Sum(one => Earned(one, 1)) / shop.Products.Sum(BestEarned);
        return new EvaluationResult(
            $"{name}, {shop.Products.Count} products, {_discounts.Length} promotions of each",
            learnt.Model,
            [
                learnt,
                Evaluate("promotions as list prices", knowsPromotions: false),
                new EvaluatedModel("prices of today", new Dictionary<string, double> { [Margin] = today }, 0, 0, 0),
            ]);
    }

    private EvaluatedModel Evaluate(string model, bool knowsPromotions)
    {
        var meter = new Meter();
        var responses = Learn(knowsPromotions);
        var (wall, cpu) = (meter.WallSeconds, meter.CpuSeconds);
        var pairs = shop.Products
            .Select(one => (Truth: one, Learnt: responses.Find(one.Product.ProductId, one.Product.Category)))
            .Where(pair => pair.Learnt is not null)
            .Select(pair => (pair.Truth, Learnt: pair.Learnt!)).ToArray();
        return new EvaluatedModel(
            model,
            new Dictionary<string, double>
            {
                ["products"] = pairs.Length,
                ["in 90 %"] = Within(pairs, Inner),
                ["in 95 %"] = Within(pairs, Outer),
                ["error"] = Median.Compute(pairs.Select(
                    pair => Math.Abs(pair.Learnt.Elasticity - pair.Truth.Elasticity))),
                ["promotions off by"] = Median.Compute(pairs.SelectMany(pair => _discounts.Select(
                    discount => UpliftError(pair.Truth, pair.Learnt, discount)))),
                [Margin] = pairs.Sum(pair => Earned(pair.Truth, BestRatio(pair.Learnt.Elasticity)))
                    / pairs.Sum(pair => BestEarned(pair.Truth)),
            },
            wall,
            cpu,
            0);
    }

    private PriceResponses Learn(bool knowsPromotions)
    {
        var days = shop.Products[0].Units.Length;
        var plan = new PromotionPlan(
            shop.Products.ToDictionary(one => one.Product.ProductId, one => one.Product.Category), shop.Promotions);
        var learning = new PriceResponseTrainer();
        foreach (var one in shop.Products)
        {
            var promoted = plan.GetRatios(one.Product.ProductId, shop.FirstDay, days);
            learning.Add(
                one.Product.ProductId,
                one.Product.Category,
                one.Units,
                [.. one.ListPrices.Zip(promoted, (list, ratio) => list * ratio)],
                knowsPromotions ? [.. promoted.Select(ratio => ratio < 1)] : []);
        }

        return learning.Fit();
    }

    private static double Within((PricedProduct Truth, PriceResponse Learnt)[] pairs, double deviations) =>
        pairs.Average(pair => Math.Abs(pair.Learnt.Elasticity - pair.Truth.Elasticity)
            <= deviations * pair.Learnt.Deviation ? 1.0 : 0.0);

    // Returns the relative error of the estimated promotion uplift.
    private double UpliftError(PricedProduct truth, PriceResponse estimate, double discount)
    {
        var really = (shop.Advertising * Math.Pow(1 - discount, truth.Elasticity)) - 1;
        return Math.Abs((estimate.FactorAt(1 - discount, isPromoted: true) - 1 - really) / really);
    }

    private static double BestEarned(PricedProduct truth) => Earned(truth, BestRatio(truth.Elasticity));

    private static double Earned(PricedProduct truth, double ratio) =>
        truth.Product.Popularity * (double)truth.Product.Price * MarginAt(ratio, truth.Elasticity);

    private static double MarginAt(double ratio, double elasticity) => (ratio - Cost) * Math.Pow(ratio, elasticity);

    // In steps of a thousandth of today's price.
    private static double BestRatio(double elasticity) =>
        Enumerable.Range(0, 401).Select(step => 1 - MaxChange + (step / 1_000.0))
            .MaxBy(ratio => MarginAt(ratio, elasticity));
}
