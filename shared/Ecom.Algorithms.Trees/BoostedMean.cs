using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Forecasting;

namespace Ecom.Algorithms.Trees;

/// <summary>What <see cref="ShopShare"/> expects of a product, times what trees say usually comes of that.</summary>
/// <param name="product">The product.</param>
/// <param name="rows">What the trees see of it.</param>
/// <param name="all">Trees that know all there is.</param>
/// <param name="before">
/// Trees that know nothing of the days that back-tests forecast. Whoever asks about the past gets these.
/// </param>
internal sealed class BoostedMean(DemandHistory product, DemandRow rows, TreeEnsemble all, TreeEnsemble before)
    : IForecaster
{
    public string Name => "boosted-mean";

    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        var trees = history.Length < product.Units.Length ? before : all;
        Span<float> row = stackalloc float[trees.Features];
        var unit = rows.Fill(row, history.Length);
        return DemandRecipe.Mean.InShape(unit > 0 ? unit * Math.Max(0, trees.Margin(row)) : 0, history, horizon);
    }
}
