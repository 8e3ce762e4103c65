namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Computes order-up-to levels when future prices and promotions are known: the forecast for the next two periods,
/// raised by the service-level quantile of all products' forecast errors in the last year.
/// </summary>
internal sealed class PlannedOrders
{
    private const int Year = 52;
    private const int MinHistory = 8;

    private readonly IReadOnlyList<PlannedSeries> _series;
    private readonly double _level;
    private readonly (double Value, double Variance)[][] _next;
    private readonly (double Value, double Variance)[][] _second;
    private readonly ILookup<int, double> _errors;
    private readonly Dictionary<int, double> _errorQuantiles = [];

    /// <param name="series">The products.</param>
    /// <param name="known">The last period known at the start.</param>
    /// <param name="level">The target share of periods without a stock-out.</param>
    public PlannedOrders(IReadOnlyList<PlannedSeries> series, int known, double level)
    {
        (_series, _level) = (series, level);
        var expectations = new PlannedExpectations(series, known);
        _next = [.. series.Select(one => expectations.Predict(one))];
        _second = [.. series.Select(one => expectations.Predict(one, ahead: 2))];
        _errors = series.Index().SelectMany(one => Enumerable.Range(0, one.Item.Units.Length - 1).Skip(MinHistory)
            .Select(at =>
            {
                var (expected, deviation) = Expected(one.Index, at);
                var sold = one.Item.Units[at] + one.Item.Units[at + 1];
                return (Period: one.Item.Periods[at + 1], Miss: Math.Log(sold / expected) / deviation);
            })).ToLookup(one => one.Period, one => one.Miss);
    }

    /// <summary>Returns the order-up-to level of a product, based on the data before a period.</summary>
    /// <param name="product">Number of the product, from 0.</param>
    /// <param name="now">Number of the period in its series, from 0.</param>
    public double GetLevel(int product, int now)
    {
        var (expected, deviation) = Expected(product, now);
        return expected * Math.Exp(ErrorQuantile(_series[product].Periods[now]) * deviation);
    }

    // Returns the expected units of a period and the next, and the standard deviation of their logarithm. The last
    // period counts twice.
    private (double Units, double Deviation) Expected(int product, int at)
    {
        var (next, second) = (_next[product][at], _second[product][Math.Min(at + 1, _next[product].Length - 1)]);
        return (Math.Exp(next.Value) + Math.Exp(second.Value), Math.Sqrt((next.Variance + second.Variance) / 2));
    }

    private double ErrorQuantile(int period)
    {
        if (!_errorQuantiles.TryGetValue(period, out var miss))
        {
            double[] known = [.. Enumerable.Range(period - Year, Year).SelectMany(before => _errors[before]).Order()];
            miss = known.Length == 0 ? 0 : known[(int)(_level * known.Length)];
            _errorQuantiles.Add(period, miss);
        }

        return miss;
    }
}
