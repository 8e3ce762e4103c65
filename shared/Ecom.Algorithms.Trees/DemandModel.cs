using Ecom.Algorithms.Forecasting;

namespace Ecom.Algorithms.Trees;

/// <summary>
/// What the products of a shop will sell, learnt from all of them: new ones as their likes did, the others by their
/// share of the shop, corrected by trees where there is enough to learn from.
/// </summary>
/// <remarks>Immutable and thread-safe. Made by <see cref="DemandLearning"/>.</remarks>
public sealed class DemandModel
{
    private readonly NewProducts _newProducts;
    private readonly Func<DemandHistory, IForecaster?> _established;

    /// <param name="newProducts">Knows how products start.</param>
    /// <param name="established">The method for any other product.</param>
    internal DemandModel(NewProducts newProducts, Func<DemandHistory, IForecaster?> established) =>
        (_newProducts, _established) = (newProducts, established);

    /// <summary>The method for one product; null if nothing was learnt for such a product.</summary>
    public IForecaster? For(DemandHistory product)
    {
        ArgumentNullException.ThrowIfNull(product);
        return product.Units.Length < DemandExample.ShortestSeries
            ? _newProducts.For(product.Kind)
            : _established(product);
    }
}
