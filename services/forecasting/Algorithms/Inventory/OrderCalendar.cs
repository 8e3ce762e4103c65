namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>The days on which a supplier takes orders and works on them. Day 0 is today.</summary>
/// <param name="Today">The weekday of day 0.</param>
/// <param name="OrderDays">The weekdays on which it takes orders. An empty list means all.</param>
/// <param name="Closed">The periods in which it is closed, ordered by their first day. They may overlap.</param>
public sealed record OrderCalendar(DayOfWeek Today, DayOfWeek[] OrderDays, (int First, int Last)[] Closed)
{
    /// <summary>The calendar of a supplier that takes orders on every day.</summary>
    public static OrderCalendar Always { get; } = new(default, [], []);

    /// <summary>Returns whether the supplier takes orders on a day.</summary>
    public bool TakesOrders(int day) =>
        (OrderDays is [] || OrderDays.Contains((DayOfWeek)(((int)Today + (day % 7) + 7) % 7)))
        && !Array.Exists(Closed, period => day >= period.First && day <= period.Last);

    /// <summary>Returns the first day, from the given one, on which the supplier takes orders.</summary>
    public int GetOrderDay(int day)
    {
        while (!TakesOrders(day))
        {
            day++;
        }

        return day;
    }

    /// <summary>Returns when an order arrives. It waits for an order day, and closed days do not count.</summary>
    public int GetArrival(int day, int leadTime)
    {
        var countedUntil = GetOrderDay(day);
        var arrival = countedUntil + leadTime;
        foreach (var (first, last) in Closed)
        {
            if (last > countedUntil && first <= arrival)
            {
                arrival += last - Math.Max(first - 1, countedUntil);
                countedUntil = last;
            }
        }

        return arrival;
    }

    /// <summary>Returns the last day whose order arrives by a deadline. It can be negative.</summary>
    public int GetLastOrderDay(int deadline, int leadTime)
    {
        var day = deadline - leadTime;
        while (!TakesOrders(day) || GetArrival(day, leadTime) > deadline)
        {
            day--;
        }

        return day;
    }
}
