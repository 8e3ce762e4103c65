using System.Numerics.Tensors;

namespace Ecom.Algorithms.Customers;

/// <summary>What a customer's orders say about their habits. Orders on the same day in UTC count as one.</summary>
/// <param name="History">Their frequency, recency and age, in weeks.</param>
/// <param name="MeanValue">The mean value of a day with orders, in which one outsized day is capped.</param>
/// <param name="Rhythm">How regularly they order.</param>
internal sealed record OrderSummary(PurchaseHistory History, double MeanValue, OrderRhythm Rhythm)
{
    private const long Day = 86_400_000;
    private const double Week = 7;
    private const double MaxValueRatio = 3;

    public int Count => History.Repeats + 1;

    public double DaysSinceOrder => (History.Age - History.Last) * Week;

    /// <summary>Summarises the orders before a time. Returns null if there are none.</summary>
    public static OrderSummary? Create(ReadOnlySpan<CustomerOrder> orders, long nowMs)
    {
        if (orders.IsEmpty || orders[0].AtMs >= nowMs)
        {
            return null;
        }

        var (first, today) = (orders[0].AtMs / Day, (nowMs - 1) / Day);
        var (last, gaps, squares) = (first, 0, 0.0);
        var dayValues = new double[orders.Length];
        for (var at = 0; at < orders.Length && orders[at].AtMs < nowMs; at++)
        {
            var gap = (orders[at].AtMs / Day) - last;
            (last, gaps, squares) = (last + gap, gaps + Math.Sign(gap), squares + (gap * gap));
            dayValues[gaps] += orders[at].Value;
        }

        return new OrderSummary(
            new PurchaseHistory(gaps, (last - first) / Week, (today - first) / Week),
            GetCappedMean(dayValues.AsSpan(0, gaps + 1)),
            OrderRhythm.Create(gaps, last - first, squares, today - last));
    }

    // One purchase far above several others is a poor guide to the next.
    private static double GetCappedMean(Span<double> values)
    {
        values.Sort();
        if (values is [_, .., > 0 and var second, var largest])
        {
            values[^1] = Math.Min(largest, MaxValueRatio * second);
        }

        return TensorPrimitives.Sum<double>(values) / values.Length;
    }
}

/// <summary>How regularly a customer orders.</summary>
/// <param name="Regularity">0 for orders at random times, and close to 1 for many orders at equal intervals.</param>
/// <param name="DueInDays">The days until their usual interval has passed.</param>
internal sealed record OrderRhythm(double Regularity, double DueInDays)
{
    private const int MinGaps = 3;

    public static OrderRhythm None { get; } = new(0, 0);

    /// <param name="gaps">The number of intervals between orders.</param>
    /// <param name="sum">Their sum in days.</param>
    /// <param name="squares">The sum of their squares.</param>
    /// <param name="since">The days since the last order.</param>
    public static OrderRhythm Create(int gaps, double sum, double squares, double since)
    {
        if (gaps < MinGaps)
        {
            return None;
        }

        // Random intervals have a relative variance of 1. One such interval is added, because a few can agree by
        // chance. The rhythm fades while the customer is overdue.
        var mean = sum / gaps;
        var variance = ((squares / (mean * mean)) - gaps + 1) / gaps;
        return new OrderRhythm(
            Math.Max(0, 1 - (2 * variance)) * Math.Clamp(2 - (since / mean), 0, 1),
            Math.Max(mean - since, mean * Math.Sqrt(variance) / 2));
    }
}
