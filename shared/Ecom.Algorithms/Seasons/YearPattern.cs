using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Seasons;

/// <summary>How sales moved around their level in one past year, laid onto the coming days.</summary>
/// <remarks>
/// It begins with the weeks that lead up to today's date. So it says how sales went on from here, and has no seam
/// between the last known day and the first coming one.
/// </remarks>
internal sealed class YearPattern
{
    /// <summary>The days before the first coming one that a pattern has.</summary>
    public const int LeadDays = Month;

    /// <summary>The days that a year may lack at its start.</summary>
    public const int MissingDays = 21;

    private const int Length = LeadDays + Year;
    private const int MinObservedDays = 120;
    private const int LaunchDays = 35;
    private const int MinSellingDays = 7;

    // A product is out of season if its other days have less than this share of its sales.
    private const double StrayShare = 0.02;

    // Chance exceeds these squared deviations, of all months together and of one week, once in a hundred years.
    private const double MaxChanceOfMonths = 26;
    private const double MaxChanceOfWeek = 20;

    private readonly Tally[] _days = new Tally[Length];
    private readonly double[] _inherited;
    private readonly double _dispersion;

    private YearPattern(History history, Tally[] days, int begin, double[] levels)
    {
        var (start, end) = (history.First.DayNumber + days.Length, Math.Min(days.Length, begin + Year));
        var (observed, shift) = (Array.FindIndex(days, day => day.IsObserved), begin - days.Length);
        (_inherited, _dispersion) =
            (GetValues(history.First.AddDays(days.Length), history.Inherited), history.Dispersion);
        var (units, expected, weekdays) = (0.0, 0.0, days.GetWeekdays(begin, end));
        for (var at = 0; at < Length; at++)
        {
            // Where the history is too short or too old for a date, the same date of the year beside it stands in.
            int Find(int years) =>
                MovingDate.Match(
                    history.Dates, start + at - LeadDays, shift + (years * Year)) - history.First.DayNumber;
            var day = Find(0);
            day = day < observed ? Find(1) : day >= days.Length ? Find(-1) : day;
            if (day >= 0 && day < days.Length)
            {
                var level = levels[Math.Clamp((end - 1 - day) / Week, 0, levels.Length - 1)];
                _days[at] = days[day] with { Exposure = days[day].Exposure * level * weekdays[day % Week] };
                (units, expected) = (units + _days[at].Units, expected + (_days[at].Exposure * _inherited[at]));
            }
        }

        for (var at = 0; at < Length; at++)
        {
            _days[at] = _days[at] with { Exposure = _days[at].Exposure * units / expected };
        }
    }

    /// <summary>Whether the product began to sell in this year, and had stopped again by its end.</summary>
    public bool IsFirstSeason { get; private init; }

    /// <summary>Whether it differs from the inherited season by more than chance.</summary>
    public bool Differs =>
        GetDeviations(Month).Sum() > MaxChanceOfMonths || GetDeviations(Week).Max() > MaxChanceOfWeek;

    /// <summary>Returns the pattern of a year, or null if the sales do not cover it.</summary>
    /// <param name="history">The sales.</param>
    /// <param name="ago">The number of the year, which is 1 for the last.</param>
    public static YearPattern? Find(History history, int ago)
    {
        var days = history.Days;
        var begin = history.First.AddDays(days.Length).AddYears(-ago).DayNumber - history.First.DayNumber;
        var (end, observed) = (begin + Year, Array.FindIndex(days, day => day.IsObserved));
        if (begin < -MissingDays || days.Total(begin, end).Units <= 0)
        {
            return null;
        }

        // A launch is no season. A product that came and went may have one.
        var isFirstSeason = observed >= begin - LeadDays && CameAndWent(days, observed, end);
        if (observed > begin + MissingDays && !isFirstSeason)
        {
            return null;
        }

        if (isFirstSeason)
        {
            days = [.. days];
            days.AsSpan(0, observed).Fill(new(0, 1));
        }
        else if (observed > MissingDays && observed + LaunchDays > begin - LeadDays)
        {
            days = [.. days];
            days.AsSpan(observed, LaunchDays).Clear();
        }

        if (days.Total(begin, end) is not { Units: > 0, Exposure: >= MinObservedDays })
        {
            return null;
        }

        var isOnly = ago == 1 && observed > begin - Year + MissingDays;
        var ordinary = GetWeeks(days, begin, day => !IsFestive(history.First.AddDays(day)));

        // The two ends can be compared as they are only if both have the same dates.
        var ends = days.Total(begin - LeadDays, begin).Exposure >= LeadDays / 2
            ? GetWeeks(days, begin, _ => true) : ordinary;
        var levels = isFirstSeason ? [1] : LevelPath.Find(ends, isOnly ? ordinary : null, history.Dispersion);
        return new YearPattern(history, days, begin, levels) { IsFirstSeason = isFirstSeason };
    }

    /// <summary>Returns a season's index on the days of a pattern, or 1 on each if there is no season.</summary>
    public static double[] GetValues(DateOnly start, YearlySeason? season)
    {
        var values = new double[Length];
        for (var at = 0; at < Length; at++)
        {
            values[at] = season?.On(start.DayNumber + at - LeadDays) ?? 1;
        }

        return values;
    }

    /// <summary>Returns whether a day lies between the week of Black Friday and the end of the year.</summary>
    public static bool IsFestive(DateOnly day) => day is { Month: 11, Day: >= 20 } or { Month: 12 };

    /// <summary>Returns the index of each day. The more was sold, the sharper it is.</summary>
    public double[] Smooth() => PatternSmoothing.Fit(_days, _inherited, _dispersion);

    /// <summary>Returns the share of their movement that two years have in common, month by month.</summary>
    public double Compare(YearPattern other)
    {
        var (apart, moved) = (0.0, 0.0);
        for (var at = 0; at + Month <= Length; at += Week)
        {
            var (own, theirs) = (_days.Total(at, at + Month), other._days.Total(at, at + Month));
            if (own.IsObserved && theirs.IsObserved)
            {
                apart += Math.Pow(own.Rate - theirs.Rate, 2);
                moved += Math.Pow(own.Rate - 1, 2) + Math.Pow(theirs.Rate - 1, 2);
            }
        }

        return moved > apart ? 1 - (apart / moved) : 0;
    }

    // What sold when the history began may have sold for years, unless it soon stopped.
    private static bool CameAndWent(Tally[] days, int first, int end)
    {
        var stray = StrayShare * days.Total(first, end).Units;
        var quietFrom = first > MissingDays ? Math.Min(first + (Year / 2), end - Month) : first + (Year / 4);
        return days.Total(quietFrom, Math.Min(end, first + Year - Month)) is { IsObserved: true } rest
            && rest.Units <= stray
            && days[first..Math.Min(days.Length, end)].Count(day => day.Units > 0) >= MinSellingDays;
    }

    // The latest week comes first.
    private static Tally[] GetWeeks(Tally[] days, int begin, Func<int, bool> counts)
    {
        var (from, end) = (Math.Max(0, begin - LeadDays), Math.Min(days.Length, begin + Year));
        var weeks = new Tally[(end - from + Week - 1) / Week];
        for (var day = from; day < end; day++)
        {
            ref var week = ref weeks[(end - 1 - day) / Week];
            week = counts(day) ? week.Plus(days[day]) : week;
        }

        return weeks;
    }

    private IEnumerable<double> GetDeviations(int days)
    {
        for (var end = Length; end >= days; end -= days)
        {
            var (units, expected) = (0.0, 0.0);
            for (var at = end - days; at < end; at++)
            {
                (units, expected) = (units + _days[at].Units, expected + (_days[at].Exposure * _inherited[at]));
            }

            yield return new Tally(units, expected).Deviation / _dispersion;
        }
    }

    /// <summary>The sales whose years are examined.</summary>
    /// <param name="First">The shop's first day.</param>
    /// <param name="Days">The sales of each day since then.</param>
    /// <param name="Dispersion">Their variance per unit.</param>
    /// <param name="Dates">The moving dates that they follow.</param>
    /// <param name="Inherited">The season that is expected of them, or null.</param>
    internal sealed record History(
        DateOnly First, Tally[] Days, double Dispersion, MovingDate[] Dates, YearlySeason? Inherited);
}
