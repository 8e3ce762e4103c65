namespace Ecom.Algorithms.Demand;

/// <summary>
/// A product's demand without its yearly season, on which methods are tested and errors are measured.
/// </summary>
public sealed class AdjustedDemand
{
    // Dividing by a smaller index would magnify chance.
    private const double OffSeasonIndex = 0.2;
    private const double MinIndex = 0.05;
    private const int RecentDays = 56;

    private readonly Func<DateOnly, double> _index;
    private readonly double _scale;

    /// <param name="history">The demand of at least one day, with its offers.</param>
    /// <param name="demand">The same demand, which knows the days that are left out.</param>
    /// <param name="index">Returns the season's index on a day.</param>
    public AdjustedDemand(DemandHistory history, DailyDemand demand, Func<DateOnly, double> index)
    {
        var missing = Array.ConvertAll(
            history.Offers, offer => demand.IsLeftOut(offer.Day) || index(offer.Day) < OffSeasonIndex);
        history = missing.Contains(true) && missing.Contains(false) ? history.WithoutDays(missing) : history;
        Days = Array.ConvertAll(history.Offers, offer => offer.Day);
        var indexes = Array.ConvertAll(Days, day => Math.Max(OffSeasonIndex, index(day)));
        (_index, _scale) = (index, indexes.TakeLast(RecentDays).Average());
        History = history.Without(Array.ConvertAll(indexes, one => one / _scale));
    }

    /// <summary>The demand at the height of its latest weeks, without gaps and off-seasons.</summary>
    public DemandHistory History { get; }

    /// <summary>The days of the history.</summary>
    public DateOnly[] Days { get; }

    /// <summary>Returns the multiplier that puts the season back into a forecast of the history.</summary>
    public double FactorOn(DateOnly day) => Math.Max(MinIndex, _index(day)) / _scale;
}
