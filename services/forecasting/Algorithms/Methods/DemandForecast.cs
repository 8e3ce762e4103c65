namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>A forecast with its uncertainty; all arrays have one entry per period ahead.</summary>
public sealed record DemandForecast
{
    /// <summary>Name of the method.</summary>
    public required string Method { get; init; }

    /// <summary>Expected values, at least 0.</summary>
    public required double[] Point { get; init; }

    /// <summary>Lower ends of the 80 % intervals, at least 0.</summary>
    public required double[] Low80 { get; init; }

    /// <summary>Upper ends of the 80 % intervals.</summary>
    public required double[] High80 { get; init; }

    /// <summary>Lower ends of the 95 % intervals, at least 0.</summary>
    public required double[] Low95 { get; init; }

    /// <summary>Upper ends of the 95 % intervals.</summary>
    public required double[] High95 { get; init; }

    /// <summary>Returns the forecast scaled by a factor per period, such as the effect of a known event.</summary>
    /// <param name="factors">One factor per period.</param>
    /// <param name="outlook">The variances, which determine how the intervals grow with the units.</param>
    internal DemandForecast Times(double[] factors, DemandOutlook outlook)
    {
        double Widening(int day) => outlook.GetVariance(Point[day], day, 1) is > 0 and var before
            ? Math.Sqrt(outlook.GetVariance(Point[day] * factors[day], day, 1) / before)
            : factors[day];
        double[] Scaled(double[] values) =>
        [
            .. values.Select((value, day) => value == 0 ? 0
                : Math.Max(0, (Point[day] * factors[day]) + ((value - Point[day]) * Widening(day)))),
        ];
        return this with
        {
            Point = Scaled(Point),
            Low80 = Scaled(Low80),
            High80 = Scaled(High80),
            Low95 = Scaled(Low95),
            High95 = Scaled(High95),
        };
    }

    /// <summary>Returns a forecast whose intervals come from an outlook's variances.</summary>
    internal static DemandForecast From(string method, double[] point, DemandOutlook outlook)
    {
        TotalForecast[] days = [.. point.Select((units, day) => outlook.GetTotal(units, day, 1))];
        return new DemandForecast
        {
            Method = method,
            Point = point,
            Low80 = Array.ConvertAll(days, day => day.Low80),
            High80 = Array.ConvertAll(days, day => day.High80),
            Low95 = Array.ConvertAll(days, day => day.Low95),
            High95 = Array.ConvertAll(days, day => day.High95),
        };
    }
}
