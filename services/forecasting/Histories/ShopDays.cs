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

    /// <summary>The days on which the shop's sales differ from usual.</summary>
    public EventCalendar Events { get; init; } = EventCalendar.None;

    /// <summary>The 80th percentile of the units in an order line.</summary>
    public int UsualUnits { get; init; } = 1;

    /// <summary>The growth that a planner has entered, or null.</summary>
    public PlannedGrowth? PlannedGrowth { get; init; }

    /// <summary>Keeps the sales between the passes of learning. Without it, every read is fresh.</summary>
    public SalesCache? Cache { get; init; }
}
