using System.Numerics.Tensors;
using Ecom.Algorithms.Seasons;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Demand;

/// <summary>Adds up the demand of a category or shop at list prices, including products that are gone.</summary>
internal sealed class SalesPool(int days)
{
    // Nothing is known of a longer stock-out.
    private const int MaxFilledDays = 35;

    private readonly double[] _units = new double[days];

    public double Orders { get; private set; }

    /// <summary>Returns a product's units. Short stock-outs, events and promotions get the rate around them.</summary>
    public static double[] GetUnits(DailyDemand product)
    {
        var days = product.Days;
        var units = Array.ConvertAll(days, day => day.Rate);
        bool IsHidden(int day) => !days[day].IsObserved || product.Promoted.Contains(product.First.AddDays(day));
        for (var from = Array.FindIndex(days, day => day.IsObserved) + 1; from > 0 && from < days.Length; from++)
        {
            var to = from;
            while (to < days.Length && IsHidden(to))
            {
                to++;
            }

            if (to - from is > 0 and <= MaxFilledDays and var length && !(product.IsRetired && to == days.Length))
            {
                var reach = Week * (1 + (length / Week));
                units.AsSpan(from..to).Fill(days.Total(from - reach, from).Plus(days.Total(to, to + reach)).Rate);
            }

            from = to;
        }

        return units;
    }

    public void Add(double[] units, double orders)
    {
        TensorPrimitives.Add(_units, units, _units);
        Orders += orders;
    }

    /// <param name="first">The shop's first day.</param>
    /// <param name="shop">The shop's order lines on each day.</param>
    public DailyDemand ToDemand(DateOnly first, double[] shop) =>
        new(first, Array.ConvertAll(_units, units => new Tally(units, 1)), shop, Orders) { OnSaleFrom = first };
}
