using System.Globalization;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Seasons;

/// <summary>An occasion that falls on another date each year. Days are given by their day numbers.</summary>
internal sealed class MovingDate
{
    // The log-likelihood by which a peak must differ from the week after it.
    private const double MinEvidence = 4;
    private const double MinRatio = 1.5;

    // One peak can fall on an occasion by chance.
    private const double MinSingleRatio = 2.5;

    private static readonly ChineseLunisolarCalendar _chinese = new();
    private static readonly UmAlQuraCalendar _islamic = new();

    // Ramadan is dated by Eid al-Fitr, which ends the month.
    private static readonly MovingDate[] _all =
    [
        new("Black Friday", (-7, 7), (-1, 4), GetBlackFriday),
        new("Easter", (-42, 8), (-6, 1), GetEaster) { IsWidelyKept = true },
        new("Chinese New Year", (-21, 8), (-7, 0), year => new DateOnly(year, 1, 1, _chinese)),
        new("Ramadan", (-35, 8), (-7, 0), year => new DateOnly(year - 579, 10, 1, _islamic)),
    ];

    private readonly (int From, int To) _moved;
    private readonly (int From, int To) _peak;
    private readonly int[] _days;

    private MovingDate(string name, (int From, int To) moved, (int From, int To) peak, Func<int, DateOnly> getDate)
    {
        (Name, _moved, _peak) = (name, moved, peak);

        // All calendars cover these years.
        _days = [.. Enumerable.Range(1970, 105).Select(year => getDate(year).DayNumber)];
    }

    public string Name { get; }

    // Few shops feel the other occasions, so a single peak at one of them may be chance.
    private bool IsWidelyKept { get; init; }

    /// <summary>Returns whether a day lies around an occasion whose peak is sure to come again.</summary>
    public static bool IsNear(MovingDate[] dates, int day) =>
        Array.Exists(dates, date => date.IsWidelyKept && date.Moves(day - date.GetNearest(day)));

    /// <summary>Returns the occasions at which sales had a peak each time, and fell right after.</summary>
    public static MovingDate[] Find(DateOnly first, Tally[] days, double dispersion) =>
        Array.FindAll(_all, date => date.IsFollowedBy(first.DayNumber, days, dispersion));

    /// <summary>Returns the day of another year that stands for a day.</summary>
    /// <param name="dates">The occasions that move the days around them.</param>
    /// <param name="day">The day.</param>
    /// <param name="shift">The days to the same date in the other year.</param>
    public static int Match(MovingDate[] dates, int day, int shift)
    {
        var other = day + shift;
        foreach (var date in dates)
        {
            var own = date.GetNearest(day);
            var theirs = date.GetNearest(own + shift);
            if (date.Moves(day - own))
            {
                return theirs + day - own;
            }

            // An ordinary day gets an ordinary one, from the same side of the occasion.
            other = !date.Moves(other - theirs) ? other
                : theirs + (day > own ? date._moved.To + (day % Week) : date._moved.From - 1 - (day % Week));
        }

        return other;
    }

    private static DateOnly GetBlackFriday(int year) => Enumerable.Range(23, 7)
        .Select(day => new DateOnly(year, 11, day)).Single(day => day.DayOfWeek == DayOfWeek.Friday);

    // The Gregorian computus (Meeus, "Astronomical algorithms", chapter 8).
    private static DateOnly GetEaster(int year)
    {
        var (golden, century, rest) = (year % 19, year / 100, year % 100);
        var moon = ((19 * golden) + century - (century / 4) - ((century - ((century + 8) / 25) + 1) / 3) + 15) % 30;
        var sunday = (32 + (2 * (century % 4)) + (2 * (rest / 4)) - moon - (rest % 4)) % 7;
        return new DateOnly(year, 3, 22).AddDays(moon + sunday - (7 * ((golden + (11 * moon) + (22 * sunday)) / 451)));
    }

    private bool Moves(int offset) => offset >= _moved.From && offset < _moved.To;

    private int GetNearest(int day)
    {
        var next = Math.Clamp(Array.BinarySearch(_days, day) is var at && at < 0 ? ~at : at, 1, _days.Length - 1);
        return day - _days[next - 1] < _days[next] - day ? _days[next - 1] : _days[next];
    }

    private bool IsFollowedBy(int first, Tally[] days, double dispersion)
    {
        var (seen, ratio) = (0, double.MaxValue);
        foreach (var day in _days.Where(day => day >= first && day < first + days.Length).Select(day => day - first))
        {
            var peak = days.Total(day + _peak.From, day + _peak.To);
            var after = days.Total(day + _peak.To + 1, day + _peak.To + 1 + Week);
            var before = days.Total(day + _moved.From - (2 * Week), day + _moved.From);
            if (peak.IsObserved && after.IsObserved)
            {
                var isSure = peak.Contrast(after) >= MinEvidence * dispersion;
                (seen, ratio) = (seen + 1, Math.Min(ratio, isSure ? peak.Rate / Math.Max(after.Rate, before.Rate) : 0));
            }
        }

        return seen > 0 && ratio >= (seen > 1 ? MinRatio : MinSingleRatio);
    }
}
