using Ecom.Algorithms.Seasons;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Demand;

/// <summary>The levels that sales have if one season is true, or none. A level is the rate at an index of 1.</summary>
internal sealed class SalesLevels
{
    /// <summary>Dividing by a smaller index would magnify stray sales.</summary>
    public const double MinIndex = 0.2;

    // A product that has sold only out of season is not expected to sell more than this many times as much in it.
    private const double MaxPeakFactor = 12;

    // Below this index, time passes more slowly, so that a dormant product keeps the level of its last season.
    private const double LowIndex = 0.5;

    // The usual level of the next month has this memory. Tastes change sooner than a shop's trade.
    private const double ShareHalfLifeDays = 28;
    private const double ShopHalfLifeDays = 112;

    // The logarithm of the distance from a shop's usual level at which the pull towards it is strongest.
    private const double MaxGap = 0.6;

    // A season multiplies a rise by no more than this.
    private const double MaxRiseFactor = 2;

    private readonly double _unexplained;
    private readonly double _rise;
    private readonly double _fall;

    // The part of a fall that only leads back to the sales of an ordinary week.
    private readonly double _endedPeak;

    /// <param name="sales">The sales.</param>
    /// <param name="season">The season, or null for none.</param>
    /// <param name="shop">The weeks of the shop.</param>
    public SalesLevels(KnownSales sales, YearlySeason? season, ShopWeeks shop)
    {
        var weeks = GetWeeks(sales, season, shop);
        var (recent, level, explained, age, seasonAge) = (default(Tally), default(Tally), 0.0, 0.0, 0.0);
        foreach (var week in weeks)
        {
            var weight = week.Weight * RecentRate.GetWeight(age);
            (recent, explained) = (recent.Plus(week.Sales, weight), explained + (weight * week.InSeason.Exposure));
            level = level.Plus(week.InSeason, week.Weight * RecentRate.GetWeight(seasonAge));
            (age, seasonAge) = (age + Math.Min(Week, week.Sales.Exposure), seasonAge + week.SeasonDays);
        }

        // Only the total of a finished season predicts the next.
        var seenIndex = weeks.Sum(week => week.InSeason.Exposure) / weeks.Sum(week => week.Sales.Exposure);
        var scale = seenIndex > 0 ? Math.Min(1, seenIndex / Math.Min(1, season?.Peak / MaxPeakFactor ?? 0)) : 1;
        var dormancy = recent.IsObserved ? Math.Max(0, 1 - (explained / recent.Exposure / MinIndex)) : 0;
        var lastYear = weeks.Aggregate(default(Tally), (sum, week) => sum.Plus(week.InSeason, week.Weight));
        Level = scale * double.Lerp(level.Rate, lastYear.Rate, dormancy);

        // The season adds to the recent rate what it adds to the level. So sales that it does not explain go on.
        _unexplained = recent.IsObserved ? recent.Rate - (Level * explained / recent.Exposure) : 0;

        double GetIndex(int day) => season?.On(sales.First.DayNumber + day) ?? 1;
        var index = Enumerable.Range(sales.Days.Length - Week, Week).Average(GetIndex);
        (IndexNow, var now) = (Math.Max(MinIndex, index), Math.Max(0, _unexplained + (Level * index)));
        var shift = LevelShiftSearch.Find(sales.Days, day => Math.Max(MinIndex, GetIndex(day)), sales.Dispersion);
        Shift = index < MinIndex && (shift is { IsRise: false } || weeks[0].Sales.Units <= 0) ? null : shift;
        _endedPeak = Shift is { IsRise: false } fall
            ? Math.Clamp((fall.Before - GetMedian(weeks)) / (fall.Before - fall.After), 0, 1)
            : 0;
        var after = Shift?.Follow(now / IndexNow, endsPeak: _endedPeak > 0.5) * IndexNow ?? now;
        (_rise, _fall) = (Math.Max(0, after - now), now > 0 ? Math.Max(0, 1 - (after / now)) : 0);
        var (near, far) = (GetUsual(shop.IsOwn ? ShopHalfLifeDays : ShareHalfLifeDays), GetUsual(Year));
        (Near, Far, YearMean) = (double.Lerp(near.Usual, after / IndexNow, _endedPeak), far.Usual, far.Sold);

        // The usual sales and the usual share of the shop must both point the same way.
        (double Usual, double Sold) GetUsual(double halfLifeDays)
        {
            var (sum, ofShop, fade, fading) = (default(Tally), default(Tally), 1.0, double.Exp2(-Week / halfLifeDays));
            foreach (var (ago, week) in weeks.Index())
            {
                var weight = fade * week.Weight;
                sum = sum.Plus(week.InSeason, weight);
                ofShop = ofShop.Plus(
                    week.InSeason with { Exposure = week.InSeason.Exposure * shop.GetSize(ago) }, weight);
                fade *= 2 * week.SeasonDays > Week ? fading : 1;
            }

            var (sold, share) = (scale * sum.Rate, scale * ofShop.Rate);
            return (shop.IsOwn ? Damp(sold) : Math.Clamp(Level, Math.Min(sold, share), Math.Max(sold, share)), sold);
        }
    }

    /// <summary>The level of the latest weeks.</summary>
    public double Level { get; }

    /// <summary>The usual level of the last months.</summary>
    public double Near { get; }

    /// <summary>The usual level of the last year.</summary>
    public double Far { get; }

    /// <summary>The mean level of the last year, whatever the shop sold.</summary>
    public double YearMean { get; }

    public LevelShift? Shift { get; }

    /// <summary>The index of the last week, by which the levels of <see cref="Shift"/> become units.</summary>
    public double IndexNow { get; }

    /// <summary>
    /// Returns the recent rate, plus what the season adds to it by a coming day and what a shift does.
    /// </summary>
    public double GetRate(double index, ReadOnlySpan<double> trust) =>
        (Math.Max(0, _unexplained + (Level * index)) * GetRemainder(trust))
        + (trust[(int)Cause.Rise] * _rise * Math.Min(MaxRiseFactor, Math.Max(MinIndex, index) / IndexNow));

    /// <summary>Returns the share of a rate that a recent fall leaves.</summary>
    public double GetRemainder(ReadOnlySpan<double> trust) =>
        trust[(int)Cause.Fall] is > 0 and var share ? 1 - (double.Lerp(share, 1, _endedPeak) * _fall) : 1;

    /// <summary>Returns the usual level for a day at a distance from 0 to 2.</summary>
    public double GetUsual(double distance) => double.Lerp(Near, Far, distance / 2);

    private static PastWeek[] GetWeeks(KnownSales sales, YearlySeason? season, ShopWeeks shop)
    {
        var (weeks, usual) = (new PastWeek[sales.Weeks.Length], shop.IsOwn ? 0 : sales.Weeks.GetMedianRate());
        for (var ago = 0; ago < weeks.Length; ago++)
        {
            var week = sales.Weeks[ago];
            var exposure = season is null ? week.Exposure : sales.GetExposure(ago, season);
            var excess = shop.GetExcess(ago, shop.IsOwn ? default : week, usual);

            // A peak is divided out unless the season explains it. That matters to what has sold in nothing else.
            excess = excess > 1 && exposure > week.Exposure ? Math.Max(1, excess * week.Exposure / exposure) : excess;
            var units = week.Units / Math.Max(1, excess);
            weeks[ago] = new(week with { Units = units }, new(units, exposure), ShopWeeks.GetWeight(excess));
        }

        return weeks;
    }

    private static double GetMedian(PastWeek[] weeks) => Array.ConvertAll(weeks, week => week.InSeason).GetMedianRate();

    // A shop that is far from its earlier level has changed, and will not return.
    private double Damp(double usual) => Level > 0 && usual > 0 && Math.Log(usual / Level) is var gap
        ? Level * Math.Exp(gap / (1 + (gap * gap / (MaxGap * MaxGap))))
        : Level;

    /// <param name="Sales">The units, and the days in stock.</param>
    /// <param name="InSeason">The same, with the season's index as a part of the exposure.</param>
    /// <param name="Weight">How much the week counts, whatever its age.</param>
    private readonly record struct PastWeek(Tally Sales, Tally InSeason, double Weight)
    {
        public double SeasonDays => Math.Min(Week, Math.Min(Sales.Exposure, InSeason.Exposure / LowIndex));
    }
}
