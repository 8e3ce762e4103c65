using Ecom.Algorithms.Numerics;

namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>Finds the discounts that sell the stock of one product, or of its variants together, by a date.</summary>
/// <remarks>
/// With a constant elasticity, a single price earns the most from a given stock. It usually lies between two levels of
/// discount, so all schedules with up to two steps are compared.
/// </remarks>
public sealed class MarkdownOptimizer
{
    private const int MaxPeriods = 13;
    private const double HalfUnit = 0.5;

    // The share of a group's stock that may remain, so that one odd size does not decide the price of all.
    private const double GroupTolerance = 0.05;

    // Two Fibonacci numbers spread the scenarios evenly over the errors of the forecast and of the elasticity.
    private const int Scenarios = 89;
    private const int Stride = 55;

    private static readonly double[] _errors =
        [.. Enumerable.Range(0, Scenarios).Select(at => NormalDistribution.Quantile((at + 0.5) / Scenarios))];

    private readonly MarkdownItem[] _items;
    private readonly int[] _stepDays;
    private readonly Period[][] _periods;

    /// <param name="items">The products that share the discounts. All have the same days and levels.</param>
    /// <param name="firstDay">The first day on which a price may change. Later changes are on the same weekday.</param>
    public MarkdownOptimizer(IEnumerable<MarkdownItem> items, int firstDay)
    {
        _items = [.. items];
        var days = _items[0].Demand.Units.Length - firstDay;
        var length = 7 * (int)Math.Ceiling(days / 7.0 / MaxPeriods);
        _stepDays = [.. Enumerable.Range(0, Math.Max(1, (days + 3) / length)).Select(at => firstDay + (at * length))];
        _periods = Array.ConvertAll(_items, GetPeriods);
    }

    /// <summary>
    /// Returns the schedule with the highest revenue among those at which the forecast demand takes all the stock. If
    /// there is none, it returns the best of those that leave the least.
    /// </summary>
    public (MarkdownSchedule Schedule, bool Clears) Optimize()
    {
        var factors = Array.ConvertAll(_items, item => GetFactors(item, item.Response.Elasticity));
        (double Left, double Revenue) SellAll(MarkdownSchedule schedule)
        {
            var total = (Left: 0.0, Revenue: 0.0);
            for (var item = 0; item < _items.Length; item++)
            {
                var (left, revenue) = Sell(item, schedule, factors[item], 1);
                total = (total.Left + left, total.Revenue + revenue);
            }

            return total;
        }

        var tolerance = Math.Max(HalfUnit, _items.Length > 1 ? GroupTolerance * _items.Sum(item => item.Units) : 0);
        var regular = SellAll(default).Left;
        if (regular <= tolerance)
        {
            return (default, true);
        }

        var (start, levels) = (_stepDays[0], _items[0].Prices.Length);
        var deepest = new MarkdownSchedule(start, levels - 1, start, levels - 1);
        var least = SellAll(deepest).Left;
        var allowed = least <= tolerance ? tolerance : least + Math.Min(HalfUnit, Math.Abs(regular - least) / 100);
        var schedules =
            from second in Enumerable.Range(1, levels - 1)
            from first in Enumerable.Range(0, second + 1)
            from day in first == second ? _stepDays.Take(1) : _stepDays.Skip(1).Reverse()
            select new MarkdownSchedule(start, first, day, second);

        // Of equal schedules, the later step wins. Without any demand, the lowest price has the best chance.
        var best = schedules.Prepend(deepest)
            .MaxBy(one => SellAll(one) is var (left, revenue) && left <= allowed ? revenue : -1);
        return (best, least <= tolerance);
    }

    /// <summary>Returns one item's expected outcome, given the uncertainty of its demand and its elasticity.</summary>
    public (double Leftover, double Revenue, double ChanceOfClearing) Evaluate(int item, MarkdownSchedule schedule)
    {
        var (demand, _, _, response) = _items[item];
        var (leftover, revenue, cleared) = (0.0, 0.0, 0.0);
        for (var scenario = 0; scenario < Scenarios; scenario++)
        {
            var error = _errors[((scenario * Stride) + (Scenarios / 2)) % Scenarios];
            var factors = GetFactors(_items[item], response.Elasticity + (response.Deviation * error));
            var mean = Math.Max(1e-6, _periods[item].Sum(one => one.Demand * factors[schedule.GetLevel(one.Day)]));

            // The Wilson-Hilferty approximation of a gamma distribution with a mean of 1.
            var spread = Math.Min(0.5, demand.GetVariance(mean, 0, demand.Units.Length) / (9 * mean * mean));
            var scale = Math.Pow(Math.Max(0, 1 - spread + (_errors[scenario] * Math.Sqrt(spread))), 3);
            var sold = Sell(item, schedule, factors, scale);
            leftover += sold.Left;
            revenue += sold.Revenue;
            cleared += sold.Left <= HalfUnit ? 1 : 0;
        }

        return (leftover / Scenarios, revenue / Scenarios, cleared / Scenarios);
    }

    private static double[] GetFactors(MarkdownItem item, double elasticity) =>
        Array.ConvertAll(item.Prices, price => Math.Pow((double)price / item.Prices[0], Math.Min(0, elasticity)));

    private (double Left, double Revenue) Sell(int item, MarkdownSchedule schedule, double[] factors, double scale)
    {
        var (stock, revenue) = (_items[item].Stock, 0.0);
        foreach (var period in _periods[item])
        {
            var level = schedule.GetLevel(period.Day);
            var sold = Math.Clamp(stock + period.Arrivals, 0, period.Demand * factors[level] * scale);
            stock += period.Arrivals - sold;
            revenue += sold * period.PaidShare * _items[item].Prices[level];
        }

        return (Math.Max(0, stock), revenue);
    }

    // Within a period, nothing arrives and the price stays the same, so its days can be sold at once.
    private Period[] GetPeriods(MarkdownItem item)
    {
        var days = item.Demand.Units.Length;
        var arrivals = item.Deliveries.ToLookup(delivery => delivery.Day, delivery => delivery.Units);
        var starts = Enumerable.Range(0, days).Where(day => day == 0 || _stepDays.Contains(day)
            || arrivals.Contains(day) || item.PaidShares?[day] != item.PaidShares?[day - 1]).ToArray();
        return [.. starts.Zip(starts.Skip(1).Append(days), (day, end) =>
            new Period(day, arrivals[day].Sum(), item.Demand.Sum(day, end - day), item.PaidShares?[day] ?? 1))];
    }

    private readonly record struct Period(int Day, double Arrivals, double Demand, double PaidShare);
}
