namespace Ecom.Algorithms.Repurchase;

/// <summary>How someone buys a product. It decides when the product is due, for lists and audiences alike.</summary>
/// <param name="LastDay">The day of the last purchase, counted from 1970.</param>
/// <param name="Days">How long that purchase lasts by their own intervals, or 0 if it was their first.</param>
/// <param name="Weight">The evidence for it, up to 63: the number of intervals, squared if they are regular.</param>
public readonly record struct Habit(int LastDay, int Days, int Weight)
{
    /// <summary>The longest own interval.</summary>
    public const int MaxDays = 1_023;

    // Three regular purchases, or any five, need no confirmation by other customers.
    private const int MinWeightAlone = 4;

    // It takes four regular purchases to contradict them.
    private const int MinWeightForDurable = 9;

    // These are multiples of the interval.
    private const double DueFrom = 0.75;
    private const double LapsesAfter = 3;

    // A holiday does not end a habit with a short interval.
    private const double MinLapseDays = 30;

    /// <summary>Returns a score below 1 if the product is due, and otherwise 0.</summary>
    /// <param name="today">The day, counted from 1970.</param>
    /// <param name="typicalDays">See <see cref="RepurchaseCounts.GetTypicalDays"/>.</param>
    public float GetScore(int today, double typicalDays)
    {
        if (GetDueDays(typicalDays) is not var (first, last) || today < first || today > last)
        {
            return 0;
        }

        var usedShare = (today - LastDay) / GetInterval(typicalDays);
        var confidence = (Weight + 1.0) / (Weight + 3);
        return (float)(confidence * Math.Min(usedShare, 1 / usedShare));
    }

    /// <summary>Returns the first and the last day on which the product is due, or null if it never is.</summary>
    /// <param name="typicalDays">See <see cref="RepurchaseCounts.GetTypicalDays"/>.</param>
    public (int First, int Last)? GetDueDays(double typicalDays)
    {
        if (typicalDays <= 0 && Weight < (typicalDays == 0 ? MinWeightAlone : MinWeightForDurable))
        {
            return null;
        }

        var interval = GetInterval(typicalDays);
        var untilDue = (int)Math.Ceiling(DueFrom * interval);
        var untilLapse = (int)Math.Max(LapsesAfter * interval, MinLapseDays);
        return (LastDay + untilDue, LastDay + untilLapse);
    }

    // This is the geometric mean of the own and the typical interval, in which the latter has the weight 1.
    private double GetInterval(double typicalDays) =>
        typicalDays <= 0 ? Days : typicalDays * Math.Pow(Days / typicalDays, Weight / (Weight + 1.0));
}
