using Ecom.Algorithms.Pricing;
using Ecom.Simulator;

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
    private const double MostChange = 0.2;

    private const string Margin = "of best margin";

    private static readonly double[] _discounts = [0.15, 0.2, 0.25, 0.3, 0.35, 0.4];

    public EvaluationResult Run()
    {
        var learnt = Judge("learnt", knowsPromotions: true);
        var today = shop.Products.Sum(one => Earned(one, 1)) / shop.Products.Sum(BestEarned);
        return new EvaluationResult(
            $"{name}, {shop.Products.Count} products, {_discounts.Length} promotions of each",
            learnt.Model,
            [
                learnt,
                Judge("promotions not entered", knowsPromotions: false),
                new EvaluatedModel("prices of today", new Dictionary<string, double> { [Margin] = today }, 0, 0, 0),
            ]);
    }

    private EvaluatedModel Judge(string model, bool knowsPromotions)
    {
        var meter = new Meter();
        var responses = Learn(knowsPromotions);
        var (wall, cpu) = (meter.WallSeconds, meter.CpuSeconds);
        var answers = shop.Products
            .Select(one => (Truth: one, Learnt: responses.For(one.Product.ProductId, one.Product.Category)))
            .Where(answer => answer.Learnt is not null)
            .Select(answer => (answer.Truth, Learnt: answer.Learnt!)).ToArray();
        return new EvaluatedModel(
            model,
            new Dictionary<string, double>
            {
                ["products"] = answers.Length,
                ["in 90 %"] = Within(answers, Inner),
                ["in 95 %"] = Within(answers, Outer),
                ["error"] = Median.Of(answers.Select(
                    answer => Math.Abs(answer.Learnt.Elasticity - answer.Truth.Elasticity))),
                ["promotions off by"] = Median.Of(answers.SelectMany(answer => _discounts.Select(
                    discount => ErrorOf(answer.Truth, answer.Learnt, discount)))),
                [Margin] = answers.Sum(answer => Earned(answer.Truth, BestRatio(answer.Learnt.Elasticity)))
                    / answers.Sum(answer => BestEarned(answer.Truth)),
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
        var learning = new PriceLearning();
        foreach (var one in shop.Products)
        {
            var promoted = plan.RatiosOf(one.Product.ProductId, shop.FirstDay, days);
            learning.Add(
                one.Product.ProductId,
                one.Product.Category,
                one.Units,
                [.. one.ListPrices.Zip(promoted, (list, ratio) => list * ratio)],
                knowsPromotions ? [.. promoted.Select(ratio => ratio < 1)] : []);
        }

        return learning.Fit();
    }

    private static double Within((PricedProduct Truth, PriceResponse Learnt)[] answers, double deviations) =>
        answers.Average(answer => Math.Abs(answer.Learnt.Elasticity - answer.Truth.Elasticity)
            <= deviations * answer.Learnt.Deviation ? 1.0 : 0.0);

    // Returns the relative error of the estimated promotion uplift.
    private double ErrorOf(PricedProduct truth, PriceResponse estimate, double discount)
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
        Enumerable.Range(0, 401).Select(step => 1 - MostChange + (step / 1_000.0))
            .MaxBy(ratio => MarginAt(ratio, elasticity));
}
