using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Algorithms.Trees;

/// <summary>The daily totals of orders and list prices for a category or the whole shop.</summary>
/// <remarks>A query for a day uses no later data. Thread-safe once all products are added.</remarks>
internal sealed class CategoryDays
{
    private int _first;
    private double[] _orders = [];
    private (float Logarithms, int Products)[] _prices = [];

    /// <param name="product">A product with at least one day of offers.</param>
    public void Add(DemandHistory product)
    {
        EnsureRange(product.Offers[0].Day.DayNumber, product.Offers[^1].Day.DayNumber);
        for (var day = 0; day < product.Offers.Length; day++)
        {
            var offer = product.Offers[day];
            var at = offer.Day.DayNumber - _first;
            _orders[at] += product.Orders[day];
            if (offer.ListPrice > 0)
            {
                _prices[at].Logarithms += MathF.Log(offer.ListPrice);
                _prices[at].Products++;
            }
        }
    }

    /// <summary>Returns the exponentially decayed sum of orders up to a day; 0 for a day without data.</summary>
    public double OrdersUntil(DateOnly day, ExponentialDecay memory) =>
        IndexOf(day) is { } at ? memory.Sum(_orders.AsSpan(0, at + 1)) : 0;

    /// <summary>Geometric mean of the list prices of a day; 0 if none is known.</summary>
    public float MeanPriceOn(DateOnly day) => IndexOf(day) is { } at && _prices[at].Products > 0
        ? MathF.Exp(_prices[at].Logarithms / _prices[at].Products)
        : 0;

    private int? IndexOf(DateOnly day) => day.DayNumber - _first is >= 0 and var at && at < _orders.Length ? at : null;

    private void EnsureRange(int first, int last)
    {
        _first = _orders.Length == 0 ? first : _first;
        var (before, after) = (Math.Max(0, _first - first), Math.Max(0, last + 1 - _first - _orders.Length));
        if (before + after > 0)
        {
            _orders = [.. new double[before], .. _orders, .. new double[after]];
            _prices = [.. new (float, int)[before], .. _prices, .. new (float, int)[after]];
            _first -= before;
        }
    }
}
