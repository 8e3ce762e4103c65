using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Forecasting;

namespace Ecom.Algorithms.Trees;

/// <summary>
/// The <see cref="ShopShare"/> forecast of a product, multiplied by a correction predicted by boosted trees.
/// </summary>
/// <param name="product">The product.</param>
/// <param name="rows">The product's feature rows.</param>
/// <param name="all">The trees trained on all data.</param>
/// <param name="before">The trees trained without the back-test period, used for forecasts from past origins.</param>
internal sealed class BoostedMean(DemandHistory product, DemandRow rows, TreeEnsemble all, TreeEnsemble before)
    : IForecaster
{
    public string Name => "boosted-mean";

    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        var trees = history.Length < product.Units.Length ? before : all;
        Span<float> row = stackalloc float[trees.Features];
        var unit = rows.Fill(row, history.Length);
        return DemandPlanner.Mean.ApplySeason(unit > 0 ? unit * Math.Max(0, trees.Margin(row)) : 0, history, horizon);
    }
}
