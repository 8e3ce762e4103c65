namespace Ecom.Algorithms.Forecasting;

/// <summary>Moves the forecasts of products so that their sum approaches the forecast of the shop.</summary>
/// <remarks>
/// A shop's total is known far better than a slow seller's demand, so the fewer orders a forecast rests on, the further
/// it moves. Each day is compared through the four weeks around it.
/// </remarks>
public sealed class Reconciliation
{
    private const int Month = 28;
    private const int RecentDays = 84;

    // A forecast with this many recent orders moves half as far as one without any.
    private const double HalfWeightOrders = 30;

    // Steady sales, such as standing orders, count as up to ten times as many orders.
    private const double MinDispersion = 0.1;

    // The shop's forecast is uncertain too, so a smaller difference is left as it is.
    private const double Tolerance = 0.05;

    // No forecast falls to nothing, or is more than doubled.
    private const double MinChange = -0.9;
    private const double MaxChange = 1;

    private readonly double[] _changes;

    /// <param name="totals">
    /// The units that the products should sell together on each day of at least a year. If there are several
    /// forecasts of that, any sum between them is accepted.
    /// </param>
    /// <param name="products">Their histories, and their forecasts of the same days.</param>
    public Reconciliation(double[][] totals, IEnumerable<(DemandHistory History, float[] Units)> products)
    {
        ArgumentNullException.ThrowIfNull(totals);
        ArgumentNullException.ThrowIfNull(products);
        var length = totals[0].Length;
        var (sum, movable) = (new double[length], new double[length]);
        foreach (var (history, units) in products)
        {
            var weight = GetWeight(history);
            for (var day = 0; day < length; day++)
            {
                sum[day] += units[day];
                movable[day] += weight * units[day];
            }
        }

        _changes = [.. Enumerable.Range(0, length).Select(ComputeChange)];

        double ComputeChange(int day)
        {
            var first = Math.Clamp(day - (Month / 2), 0, length - Month);
            double Around(double[] days) => days.Skip(first).Take(Month).Sum();
            var (min, max) = ((1 - Tolerance) * totals.Min(Around), (1 + Tolerance) * totals.Max(Around));
            var target = Math.Clamp(Around(sum), min, max);
            return Around(movable) > 0 ? Math.Clamp((target - Around(sum)) / Around(movable), MinChange, MaxChange) : 0;
        }
    }

    /// <summary>Returns the multipliers of a product's coming days. Beyond the total, its last year repeats.</summary>
    public double[] GetFactors(DemandHistory product, int days)
    {
        ArgumentNullException.ThrowIfNull(product);
        var weight = GetWeight(product);
        return [.. Enumerable.Range(0, days).Select(day => 1 + (weight * GetChange(day)))];
    }

    private double GetChange(int day) => day < _changes.Length ? _changes[day] : GetChange(day - 364);

    private static double GetWeight(DemandHistory product)
    {
        var units = product.Units.Select((sold, day) => sold * product.FactorOn(day)).TakeLast(RecentDays).Sum();
        var orders = units / Math.Max(MinDispersion, new DemandUncertainty(product, product.Units.Length).Dispersion);
        return HalfWeightOrders / (HalfWeightOrders + orders);
    }
}
