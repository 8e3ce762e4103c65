using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Forecasting;

namespace Ecom.Algorithms.Trees;

/// <summary>What <see cref="ShopShare"/> expects of a product, times what trees say usually comes of that.</summary>
/// <param name="product">The product.</param>
/// <param name="sizes">Units per order in the shop.</param>
/// <param name="all">Trees that know all there is.</param>
/// <param name="before">
/// Trees that know nothing of the days that back-tests forecast. Whoever asks about the past gets these.
/// </param>
internal sealed class BoostedMean(DemandHistory product, ShopOrderSize sizes, TreeEnsemble all, TreeEnsemble before)
    : IForecaster
{
    private readonly DemandRow _rows = new(product, sizes);

    public string Name => "boosted-mean";

    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        Span<float> row = stackalloc float[DemandRow.Width];
        var unit = _rows.Fill(row, history.Length);
        var trees = history.Length < product.Units.Length ? before : all;
        return DemandRecipe.Mean.InShape(unit > 0 ? unit * Math.Max(0, trees.Margin(row)) : 0, history, horizon);
    }
}
