namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>A product's demand forecast.</summary>
/// <param name="Selected">The forecast, with the back-tests of all methods.</param>
/// <param name="Outlook">The expected demand of all days, with the uncertainty of totals.</param>
public sealed record DemandPlan(SelectedForecast Selected, DemandOutlook Outlook)
{
    /// <summary>The expected units of all days before their factors.</summary>
    public required double[] Usual { get; init; }

    /// <summary>The share of each of the first seven days in a week, with a mean of 1.</summary>
    public required double[] Weekdays { get; init; }

    /// <summary>Whether sales on the current, incomplete day raised the forecast.</summary>
    public bool IsRaised { get; init; }
}

/// <summary>The expected total demand over several days, with its 80% and 95% intervals.</summary>
public sealed record TotalForecast(double Expected, double Low80, double High80, double Low95, double High95)
{
    /// <summary>Returns a multiple of the total. Its intervals stay whole units.</summary>
    public TotalForecast Times(double factor) => factor == 1 ? this : new(
        factor * Expected,
        Math.Floor(factor * Low80),
        Math.Ceiling(factor * High80),
        Math.Floor(factor * Low95),
        Math.Ceiling(factor * High95));
}
