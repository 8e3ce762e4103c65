namespace Ecom.Algorithms.Seasons;

/// <summary>The sales of a period, and its opportunity to sell.</summary>
/// <param name="Units">The units sold.</param>
/// <param name="Exposure">The ordinary days that the period is worth. It is 0 if demand was not observed.</param>
public readonly record struct Tally(double Units, double Exposure)
{
    internal bool IsObserved => Exposure > 0;

    /// <summary>The units per exposure, or 0 without any.</summary>
    public double Rate => IsObserved ? Units / Exposure : 0;

    /// <summary>The squared standard deviations by which the units differ from as many as the exposure.</summary>
    internal double Deviation => 4 * Math.Pow(Math.Sqrt(Units + 0.25) - Math.Sqrt(Exposure + 0.25), 2);

    /// <summary>Adds another tally with a weight.</summary>
    public Tally Plus(Tally other, double weight = 1) =>
        new(Units + (weight * other.Units), Exposure + (weight * other.Exposure));

    /// <summary>Returns the log-likelihood that is gained by giving two periods separate rates.</summary>
    internal double Contrast(Tally other) => Score + other.Score - Plus(other).Score;

    // The Poisson log-likelihood at the period's own rate, up to a constant.
    private double Score => Units > 1e-9 && IsObserved ? Units * Math.Log(Units / Exposure) : 0;
}

/// <summary>Arithmetic on consecutive periods.</summary>
internal static class Tallies
{
    public const int Week = 7;
    public const int Month = 28;
    public const int Year = 365;

    /// <summary>Adds up a range, which may reach beyond both ends.</summary>
    public static Tally Total(this Tally[] days, int from = 0, int to = int.MaxValue)
    {
        var (units, exposure) = (0.0, 0.0);
        from = Math.Clamp(from, 0, days.Length);
        foreach (var day in days.AsSpan(from..Math.Clamp(to, from, days.Length)))
        {
            (units, exposure) = (units + day.Units, exposure + day.Exposure);
        }

        return new(units, exposure);
    }

    /// <summary>Returns the last 52 weeks, the latest first.</summary>
    public static Tally[] GetWeeks(this Tally[] days)
    {
        var weeks = new Tally[Math.Min(Year / Week, (days.Length + Week - 1) / Week)];
        for (var ago = 0; ago < weeks.Length; ago++)
        {
            weeks[ago] = days.Total(days.Length - ((ago + 1) * Week), days.Length - (ago * Week));
        }

        return weeks;
    }

    /// <summary>
    /// Returns the relative rate of each weekday in a range. A day has the one at its index modulo 7.
    /// </summary>
    public static double[] GetWeekdays(this Tally[] days, int from, int to)
    {
        // Each starts from an even share, which is worth this many units.
        const double PriorUnits = 10;
        var weekdays = new Tally[Week];
        for (var day = Math.Max(0, from); day < to; day++)
        {
            weekdays[day % Week] = weekdays[day % Week].Plus(days[day]);
        }

        var rate = weekdays.Total().Rate;
        return Array.ConvertAll(weekdays, one => (one.Units + PriorUnits) / ((one.Exposure * rate) + PriorUnits));
    }

    /// <summary>Returns the median rate of the weeks in stock. Those before the start of the sale count as 0.</summary>
    public static double GetMedianRate(this Tally[] weeks)
    {
        Span<double> rates = stackalloc double[weeks.Length];
        var (oldest, count) = (Array.FindLastIndex(weeks, week => week.IsObserved), 0);
        for (var ago = 0; ago < weeks.Length; ago++)
        {
            rates[count] = weeks[ago].Rate;
            count += weeks[ago].IsObserved || ago > oldest ? 1 : 0;
        }

        rates[..count].Sort();
        return count == 0 ? 0 : (rates[(count - 1) / 2] + rates[count / 2]) / 2;
    }

    /// <summary>
    /// Estimates the variance per unit from the differences between the last weeks. It is at least 1.
    /// </summary>
    public static double EstimateDispersion(this Tally[] days)
    {
        // In a short season, most differences between weeks are its start and its end.
        const int MinWeeks = 13;
        var weeks = days.GetWeeks();
        var weekly = Compare(weeks);
        return weekly > 1 && weeks.Count(week => week.Units > 0) < MinWeeks
            ? Math.Min(weekly, Compare(days[Math.Max(0, days.Length - Year)..]))
            : weekly;
    }

    private static double Compare(Tally[] periods)
    {
        // Larger differences are changes, such as the start of a season, rather than noise.
        const double MaxRatio = 6;
        const int MinPairs = 4;
        var deviances = new List<double>();
        for (var at = 1; at < periods.Length; at++)
        {
            var (one, other) = (periods[at - 1], periods[at]);
            if (one.IsObserved && other.IsObserved && one.Units + other.Units > 0)
            {
                deviances.Add(2 * one.Contrast(other));
            }
        }

        if (deviances.Count < MinPairs)
        {
            return 1;
        }

        deviances.Sort();
        var rough = Math.Max(1, 2 * deviances[(deviances.Count - 1) / 2]);
        return Math.Max(1, deviances.Where(one => one <= MaxRatio * rough).Average());
    }
}
