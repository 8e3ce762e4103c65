using System.Runtime.InteropServices;

namespace Ecom.Algorithms.Customers;

/// <summary>
/// A customer's frequency, recency and age for lifetime models, in a consistent time unit such as weeks.
/// </summary>
/// <param name="Repeats">Days with a purchase after the first one.</param>
/// <param name="Last">From the first purchase to the last; 0 without repeats.</param>
/// <param name="Age">From the first purchase to now.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct PurchaseHistory(int Repeats, double Last, double Age)
{
    /// <summary>Creates a history from the days on which a customer bought.</summary>
    /// <param name="days">The days, in any order. Duplicates count once.</param>
    /// <param name="now">The last observed day, which must not precede any purchase.</param>
    /// <param name="unit">The days per time unit, such as 7 for weeks.</param>
    public static PurchaseHistory FromDays(IEnumerable<int> days, int now, double unit)
    {
        var bought = days.Distinct().Order().ToArray();
        ArgumentOutOfRangeException.ThrowIfZero(bought.Length, nameof(days));
        ArgumentOutOfRangeException.ThrowIfLessThan(now, bought[^1]);
        return new PurchaseHistory(bought.Length - 1, (bought[^1] - bought[0]) / unit, (now - bought[0]) / unit);
    }

    /// <summary>Returns the distinct histories with their customer counts, ordered by repeats.</summary>
    /// <exception cref="ArgumentException">A history is invalid.</exception>
    internal static (PurchaseHistory History, int Customers)[] Group(IReadOnlyList<PurchaseHistory> histories)
    {
        var counts = new Dictionary<PurchaseHistory, int>();
        foreach (var history in histories)
        {
            if (!(history is { Repeats: >= 0, Last: >= 0, Age: < double.PositiveInfinity }
                && history.Age >= history.Last))
            {
                throw new ArgumentException($"{history} is invalid.", nameof(histories));
            }

            CollectionsMarshal.GetValueRefOrAddDefault(counts, history, out _)++;
        }

        return [.. counts.Select(pair => (pair.Key, pair.Value))
            .OrderBy(pair => pair.Key.Repeats).ThenBy(pair => pair.Key.Age).ThenBy(pair => pair.Key.Last)];
    }
}
