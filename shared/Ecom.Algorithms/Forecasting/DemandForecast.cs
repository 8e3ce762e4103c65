namespace Ecom.Algorithms.Forecasting;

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
    public DemandForecast Times(double[] factors)
    {
        double[] Scaled(double[] values) => [.. values.Zip(factors, (value, factor) => value * factor)];
        return this with
        {
            Point = Scaled(Point),
            Low80 = Scaled(Low80),
            High80 = Scaled(High80),
            Low95 = Scaled(Low95),
            High95 = Scaled(High95),
        };
    }
}
