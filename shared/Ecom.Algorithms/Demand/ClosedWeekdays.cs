namespace Ecom.Algorithms.Demand;

/// <summary>Finds the weekdays on which a product or its shop never sells.</summary>
public static class ClosedWeekdays
{
    private const int Week = 7;
    private const int MinWeeks = 3;
    private const int MaxWeeks = 26;

    // The negative logarithm of the probability that chance explains the zeros.
    private const double MinEvidence = 9;

    /// <summary>Returns seven flags. A day of the history has the flag at its index modulo 7.</summary>
    public static bool[] Find(DemandHistory product)
    {
        bool[] closed =
            [.. Enumerable.Range(0, Week).Select(day => IsClosed(product.Units, day) || IsClosed(product.Shop, day))];
        return closed.Contains(false) ? closed : new bool[Week];
    }

    /// <summary>Returns factors that move the units of closed weekdays to the open ones.</summary>
    public static double[] GetFactors(bool[] closed, double[] point, int historyDays)
    {
        bool IsOpen(int day) => !closed[(historyDays + day) % Week];
        var weeks = point[..(point.Length / Week * Week)];
        var factor = weeks.Where((_, day) => IsOpen(day)).Sum() is > 0 and var open ? weeks.Sum() / open : 1;
        return [.. point.Select((_, day) => IsOpen(day) ? factor : 0)];
    }

    // Compares the weeks since the weekday's last sale with the weekdays that did sell in those weeks.
    private static bool IsClosed(double[] sales, int weekday)
    {
        var (sellingDays, days) = (new int[Week], 0);
        for (var day = sales.Length - 1; day >= 0 && days < MaxWeeks * Week; day--, days++)
        {
            if (sales[day] > 0 && day % Week == weekday)
            {
                break;
            }

            sellingDays[day % Week] += sales[day] > 0 ? 1 : 0;
        }

        var share = sellingDays.Where(count => count > 0).DefaultIfEmpty().Average() / ((days / (double)Week) + 0.5);
        return days / Week is >= MinWeeks and var weeks && -weeks * Math.Log(1 - Math.Min(0.95, share)) >= MinEvidence;
    }
}
