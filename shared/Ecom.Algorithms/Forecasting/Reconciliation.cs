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

    /// <param name="total">The units that the products should sell together on each day of at least a year.</param>
    /// <param name="products">Their histories, and their forecasts of the same days.</param>
    public Reconciliation(double[] total, IEnumerable<(DemandHistory History, float[] Units)> products)
    {
        ArgumentNullException.ThrowIfNull(total);
        ArgumentNullException.ThrowIfNull(products);
        var (sum, movable) = (new double[total.Length], new double[total.Length]);
        foreach (var (history, units) in products)
        {
            var weight = GetWeight(history);
            for (var day = 0; day < total.Length; day++)
            {
                sum[day] += units[day];
                movable[day] += weight * units[day];
            }
        }

        _changes = [.. Enumerable.Range(0, total.Length).Select(ComputeChange)];

        double ComputeChange(int day)
        {
            var first = Math.Clamp(day - (Month / 2), 0, total.Length - Month);
            double Around(double[] days) => days.Skip(first).Take(Month).Sum();
            var target = Math.Clamp(Around(sum), (1 - Tolerance) * Around(total), (1 + Tolerance) * Around(total));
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
