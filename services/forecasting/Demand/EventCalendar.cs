using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults.Cleaning;

namespace Ecom.Forecasting.Demand;

/// <summary>On which days products sell otherwise than usual.</summary>
internal sealed class EventCalendar(IReadOnlyList<SalesEvent> events)
{
    private const int Week = 7;
    private const int WeeksAround = 4;

    private readonly ILookup<DateOnly, SalesEvent> _days = events
        .SelectMany(one => Enumerable.Range(0, one.LastDay.DayNumber - one.FirstDay.DayNumber + 1)
            .Select(day => (Day: one.FirstDay.AddDays(day), Event: one)))
        .ToLookup(day => day.Day, day => day.Event);

    /// <summary>No events.</summary>
    public static EventCalendar None { get; } = new([]);

    /// <summary>Another one when an event was entered, changed or deleted.</summary>
    public (int Count, DateTimeOffset? ChangedAt) Version { get; } =
        (events.Count, events.Max(one => (DateTimeOffset?)one.UpdatedAt));

    /// <summary>
    /// What concerns a category on a day: that the shop is closed, else the event that began last; null if nothing.
    /// </summary>
    public SalesEvent? On(DateOnly day, string? category) => !_days.Contains(day) ? null : _days[day]
        .Where(one => one.Category is null || CategoryPath.IsWithin(category, one.Category))
        .MaxBy(one => (one.Kind == SalesEvent.Closed, one.FirstDay));

    /// <summary>The same demand without events: their days get what their weekday sold around them.</summary>
    /// <param name="units">Demand of each day.</param>
    /// <param name="days">The days.</param>
    /// <param name="category">Category of the product; null if unknown.</param>
    public double[] Without(double[] units, DateOnly[] days, string? category)
    {
        if (_days.Count == 0)
        {
            return units;
        }

        var on = Array.ConvertAll(days, day => On(day, category));
        return [.. units.Select((sold, day) => on[day] is null ? sold : UsualOn(day, units, on) ?? sold)];
    }

    /// <summary>What a weekday sold in the weeks before and after without events; null if there are none.</summary>
    public static double? UsualOn(int day, double[] units, SalesEvent?[] events)
    {
        var (sum, count) = (0.0, 0);
        for (var week = -WeeksAround; week <= WeeksAround; week++)
        {
            var other = day + (week * Week);
            if (week != 0 && other >= 0 && other < units.Length && events[other] is null)
            {
                sum += units[other];
                count++;
            }
        }

        return count > 0 ? sum / count : null;
    }
}
