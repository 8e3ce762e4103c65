using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Seasons;

/// <summary>The demand on each day, relative to the mean of the coming year.</summary>
public sealed class YearlySeason
{
    private const double MinIndex = 0.001;

    // The past year, followed by the coming one.
    private readonly float[] _index = new float[2 * Year];
    private readonly int _start;

    /// <param name="start">The first coming day.</param>
    /// <param name="pattern">The values of the days of a <see cref="YearPattern"/>.</param>
    /// <param name="dates">The moving dates that it follows.</param>
    internal YearlySeason(DateOnly start, double[] pattern, MovingDate[] dates)
    {
        const int Lead = YearPattern.LeadDays;
        (_start, Dates) = (start.DayNumber, dates);
        var mean = pattern.Skip(Lead).Average();
        for (var ahead = -Year; ahead < Year; ahead++)
        {
            var match = ahead >= -Lead ? ahead : MovingDate.Match(dates, _start + ahead, Year) - _start;
            _index[Year + ahead] =
                (float)Math.Max(MinIndex, pattern[Math.Clamp(Lead + match, 0, Lead + Year - 1)] / mean);
        }

        Peak = pattern.Max() / mean;
    }

    /// <summary>The category that it was learnt from, which is empty for the shop. It is null for a product.</summary>
    public string? Pool { get; internal init; }

    /// <summary>The days of history that it was learnt from.</summary>
    public int HistoryDays { get; internal init; }

    /// <summary>The names of the moving dates that it follows.</summary>
    public IEnumerable<string> MovingDates => Dates.Select(date => date.Name);

    /// <summary>Whether the product sold in one period only, so that its return is an assumption.</summary>
    public bool IsAssumed { get; internal init; }

    /// <summary>How nearly its years were alike, from 0 to 1.</summary>
    internal double Agreement { get; init; }

    /// <summary>The highest index.</summary>
    internal double Peak { get; }

    internal MovingDate[] Dates { get; }

    /// <summary>Returns the index of a day, which is above 0.</summary>
    public double On(DateOnly day) => On(day.DayNumber);

    internal double On(int dayNumber) => (dayNumber - _start) switch
    {
        >= Year and var ahead => _index[Year + (ahead % Year)],
        < -Year and var ahead => _index[Year - 1 + ((ahead + 1) % Year)],
        var ahead => _index[Year + ahead],
    };
}
