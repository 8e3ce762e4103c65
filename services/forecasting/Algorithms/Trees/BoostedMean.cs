using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Algorithms.Trees;

/// <summary>
/// The <see cref="ShopShare"/> forecast of a product, multiplied by a correction predicted by boosted trees.
/// </summary>
/// <param name="product">The product.</param>
/// <param name="rows">The product's feature rows.</param>
/// <param name="all">The trees trained on all data.</param>
/// <param name="before">The trees trained without the back-test period, used for forecasts from past origins.</param>
internal sealed class BoostedMean(DemandHistory product, DemandRow rows, DemandTrees all, DemandTrees before)
    : IForecaster
{
    public const string Method = "boosted-mean";

    public string Name => Method;

    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        var (trees, scale) = history.Length < product.Units.Length ? before : all;
        Span<float> row = stackalloc float[trees.Features];
        var unit = rows.Fill(row, history.Length);
        var level = unit > 0 ? scale * unit * Math.Max(0, trees.Margin(row)) : 0;
        return DemandPlanner.Mean.ApplySeason(level, history, horizon);
    }
}

/// <summary>Trees with a factor that makes up for the low weight of large outcomes in their training.</summary>
internal sealed record DemandTrees(TreeEnsemble Trees, double Scale)
{
    // A larger factor reduces the bias of totals further, but increases the error of single products.
    private const double MaxScale = 1.12;
    private const int MaxExamples = 10_000;

    public static DemandTrees Calibrate(TreeEnsemble trees, DemandExample[] examples)
    {
        var (sold, expected) = (0.0, 0.0);
        for (var at = 0; at < examples.Length; at += 1 + (examples.Length / MaxExamples))
        {
            var (_, unit, ratio, row) = examples[at];
            sold += unit * ratio;
            expected += unit * Math.Max(0, trees.Margin(row.AsSpan(0, trees.Features)));
        }

        return new DemandTrees(trees, expected > 0 ? Math.Clamp(sold / expected, 1, MaxScale) : 1);
    }
}
