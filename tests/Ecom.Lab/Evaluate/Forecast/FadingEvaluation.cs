using Ecom.Forecasting.Algorithms.Pricing;
using MathNet.Numerics.Distributions;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>Marks a real shop's products down as they fade, and compares the learnt elasticity with the true.</summary>
/// <remarks>
/// Sales are drawn from the smoothed demand of each product. Odd and even seeds mark down different products.
/// </remarks>
internal sealed class FadingEvaluation(ShopDemand shop, int seed)
{
    private const int Month = 28;
    private const double MinPeakUnits = 10;
    private const double MarkedDown = 0.7;

    // A product is marked down once its demand has fallen to this share of its peak.
    private const double Faded = 0.7;

    // The standard deviation of the smoothing kernel, in days.
    private const double Bandwidth = 14;

    // The estimator's prior is -1.5, so that value alone would prove little.
    private static readonly double[] _truths = [-0.8, -1.5, -2.5];

    public EvaluationResult Run()
    {
        Curve[] curves =
        [
            .. shop.WithoutBulk().Products.Select(product => Smooth(product.Demand))
                .Where(demand => demand.Max() >= MinPeakUnits)
                .Select((demand, at) => new Curve($"{at}", demand, (at + seed) % 2 == 0 ? FindCut(demand) : null)),
        ];
        var count = curves.Count(curve => curve.Cut is not null);
        return count == 0
            ? throw new SetupException($"{shop.Name} has no product that sold {MinPeakUnits} a day and then faded.")
            : new EvaluationResult(
                $"{shop.Name}: {count} of {curves.Length} products marked down",
                "learnt",
                [.. _truths.Select(truth => Evaluate(curves, truth))]);
    }

    private EvaluatedModel Evaluate(Curve[] curves, double truth)
    {
        var (random, trainer, before, after) = (new Random(seed), new PriceResponseTrainer(), 0.0, 0.0);
        foreach (var (id, demand, cut) in curves)
        {
            double[] prices = [.. demand.Select((_, day) => day >= cut ? MarkedDown : 1)];
            var means = demand.Zip(prices, (usual, price) => usual * Math.Pow(price, truth));
            double[] units = [.. means.Select(mean => Poisson.Sample(random, 1e-9 + mean))];
            trainer.Add(id, null, units, prices);
            if (cut is { } first)
            {
                before += units[(first - Month)..first].Sum();
                after += units[first..(first + Month)].Sum();
            }
        }

        var meter = new Meter();
        var responses = trainer.Fit();
        var learnt = curves.Where(curve => curve.Cut is not null).Select(curve => responses.Find(curve.Id, null))
            .OfType<PriceResponse>().ToArray();
        var figures = new Dictionary<string, double>
        {
            ["products"] = learnt.Length,
            ["month after over month before"] = Math.Log(after / before) / Math.Log(MarkedDown),
        };
        if (learnt.Length > 0)
        {
            figures["learnt"] = Median.Compute(learnt.Select(one => one.Elasticity));
            figures["in 95 %"] = learnt.Average(one => Math.Abs(one.Elasticity - truth) < 1.96 * one.Deviation ? 1 : 0);
        }

        return new EvaluatedModel($"true {truth}", figures, meter.WallSeconds, meter.CpuSeconds, 0);
    }

    private static int? FindCut(double[] demand)
    {
        var peak = demand.Max();
        var day = Array.FindIndex(demand, Array.IndexOf(demand, peak), units => units <= Faded * peak);
        return day >= Month && day + Month <= demand.Length ? day : null;
    }

    private static double[] Smooth(double[] units)
    {
        const int Reach = 3 * (int)Bandwidth;

        double[] kernel = [.. Enumerable.Range(0, Reach + 1).Select(distance => Normal.PDF(0, Bandwidth, distance))];
        return [.. units.Select((_, day) =>
        {
            var (sum, weights) = (0.0, 0.0);
            for (var near = Math.Max(0, day - Reach); near <= Math.Min(units.Length - 1, day + Reach); near++)
            {
                sum += kernel[Math.Abs(near - day)] * units[near];
                weights += kernel[Math.Abs(near - day)];
            }

            return sum / weights;
        })];
    }

    private sealed record Curve(string Id, double[] Demand, int? Cut);
}
