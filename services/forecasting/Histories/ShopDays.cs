using Ecom.Forecasting.Events;
using Ecom.Forecasting.Prices;

namespace Ecom.Forecasting.Histories;

/// <summary>The daily data of the shop as a whole.</summary>
/// <param name="Lines">Order lines by day.</param>
/// <param name="Calendar">The past and planned discounts.</param>
internal sealed record ShopDays(IReadOnlyDictionary<DateOnly, long> Lines, SalesCalendar Calendar)
{
    /// <summary>The first day with a sale, or the last possible day if there is none.</summary>
    public DateOnly FirstDay { get; } = Lines.Keys.DefaultIfEmpty(DateOnly.MaxValue).Min();

    private double[] DailyLines { get; } = Lines.Count == 0 ? [] :
    [
        .. Enumerable.Range(Lines.Keys.Min().DayNumber, Lines.Keys.Max().DayNumber - Lines.Keys.Min().DayNumber + 1)
            .Select(day => (double)Lines.GetValueOrDefault(DateOnly.FromDayNumber(day))),
    ];

    /// <summary>The days on which the shop's sales differ from usual.</summary>
    public EventCalendar Events { get; init; } = EventCalendar.None;

    /// <summary>The 80th percentile of the units in an order line.</summary>
    public int UsualUnits { get; init; } = 1;

    /// <summary>The growth that a planner has entered, or null.</summary>
    public PlannedGrowth? PlannedGrowth { get; init; }

    /// <summary>What planners have chosen to base forecasts on.</summary>
    public ForecastBases Bases { get; init; } = new([]);

    /// <summary>Keeps the sales between the passes of learning. Without it, every read is fresh.</summary>
    public SalesCache? Cache { get; init; }

    /// <summary>Returns the order lines of a number of days from the first.</summary>
    public double[] GetLines(int days) =>
        [.. DailyLines.Take(days), .. new double[Math.Max(0, days - DailyLines.Length)]];
}
