using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Forecasts;

/// <summary>A product's stored demand for the coming year, with the prices that it assumes.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Origin">The last day of sales that it uses, which can be weeks ago. Day 0 is the day after it.</param>
/// <param name="Demand">The expected units.</param>
internal sealed record ProductOutlook(string ProductId, DateOnly Origin, DemandOutlook Demand)
{
    /// <summary>The economic order quantity in days of demand, or null if it cannot be computed.</summary>
    public int? EconomicDays { get; init; }

    /// <summary>The planned selling price on each day.</summary>
    public DailyRatios PriceRatios { get; init; }

    /// <summary>The planned list price on each day.</summary>
    public DailyRatios ListRatios { get; init; }

    /// <summary>Returns the position of a day in the outlook. It is negative up to the origin.</summary>
    public int IndexOf(DateOnly day) => day.DayNumber - Origin.DayNumber - 1;
}

/// <summary>Daily prices relative to today's list price. The last value also applies to all later days.</summary>
/// <param name="Values">The values from day 0, or null if all are 1.</param>
internal readonly record struct DailyRatios(double[]? Values)
{
    public double this[int day] => Values is { Length: > 0 } ? Values[Math.Clamp(day, 0, Values.Length - 1)] : 1;

    /// <summary>Returns the values without the repetitions of the last one.</summary>
    public double[]? Trim(int minDays) => Values is { Length: > 0 }
        ? [.. Values.Take(Math.Max(minDays, Values.AsSpan().LastIndexOfAnyExcept(Values[^1]) + 2))]
        : Values;
}
