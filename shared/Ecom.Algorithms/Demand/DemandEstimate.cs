using Ecom.Algorithms.Seasons;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Demand;

/// <summary>The recent rate of a product or shop, and the causes that may move it.</summary>
/// <remarks>Without trust in any cause, it expects the plain rule's rate on every day.</remarks>
public sealed class DemandEstimate
{
    // A product with this many orders in eight weeks is half a slow seller.
    private const double SlowOrders = 4;

    // The shop's return to its usual level is worth as much as that of a product with these sales.
    private const double ShopUnitsADay = 1;

    // A season whose years were nearly the same needs no trust from the rest of the shop.
    private const double AgreementPower = 4;

    private readonly SalesLevels _flat;
    private readonly SalesLevels _once;
    private readonly ShopWeeks _shop;
    private readonly DateOnly _first;
    private readonly int _start;
    private readonly double _plainRule;
    private readonly double _slowness;
    private readonly double _newness;
    private readonly double _maturity;
    private readonly double _randomness;
    private readonly (double Repeated, double SeenOnce) _certainty;

    internal DemandEstimate(KnownSales sales, SeasonEvidence season, ShopWeeks shop)
    {
        (Season, Dispersion) = (season, sales.Dispersion);
        (_first, _start) = (sales.First, sales.First.DayNumber + sales.Days.Length);
        (_plainRule, _flat) = (RecentRate.GetPlain(sales.Days), new(sales, null, shop));
        Repeated = season.Repeated is null ? _flat : new(sales, season.Repeated, shop);
        _once = season.SeenOnce is null ? Repeated : new(sales, season.SeenOnce, shop);

        // A product moves with the shop only as far as it has done so before.
        var own = (Repeated.YearMean + (ShopUnitsADay * shop.Usual.Far)) / (Repeated.Level + ShopUnitsADay);
        double Confirm(double ratio) => Math.Clamp(own, Math.Min(1, ratio), Math.Max(1, ratio));
        _shop = shop.IsOwn ? shop
            : shop with
                { Growth = sales.Confirm(shop.Growth), Usual = (Confirm(shop.Usual.Near), Confirm(shop.Usual.Far)) };
        _certainty = (
            Math.Pow(season.Repeated?.Agreement ?? 0, AgreementPower),
            Math.Pow(season.SeenOnce?.Agreement ?? 0, AgreementPower));
        _randomness = sales.GetRandomness();

        // The shop as a whole is neither slow nor new. Out of season, a product is as slow as its level.
        var (firstDay, isProduct) = (Array.FindIndex(sales.Days, day => day.IsObserved), !shop.IsOwn);
        var units = Math.Max(
            sales.Weeks.Total(0, 8).Units,
            _once.IndexNow > SalesLevels.MinIndex ? 0 : RecentRate.PlainDays * _once.Level);
        _slowness = isProduct ? SlowOrders / (SlowOrders + (units / Dispersion)) : 0;
        _newness = isProduct && firstDay > Week ? RecentRate.GetWeight(sales.Days.Length - firstDay) : 0;
        _maturity = _newness > 0 ? Math.Min(1, (sales.Days.Length - firstDay) / RecentRate.PlainDays) : 1;
    }

    /// <summary>What the past years say about the season.</summary>
    public SeasonEvidence Season { get; }

    internal double Dispersion { get; }

    internal SalesLevels Repeated { get; }

    private Cause OnceCause => Season.SeenOnce is { IsAssumed: true } ? Cause.Comeback : Cause.SeasonSeenOnce;

    /// <summary>Returns the expected units of each coming day, without weekdays, prices and events.</summary>
    public double[] GetRates(int days, Trust trust)
    {
        var rates = new double[days];
        Span<double> shares = stackalloc double[Trust.Causes];
        var last = default(ComingDays?);
        for (var ahead = 0; ahead < days; ahead++)
        {
            var period = GetPeriod(ahead, 1, Trust.GetDistance(ahead));
            if (period.Distance != last?.Distance)
            {
                trust.Fill(shares, period.Distance);
            }

            (rates[ahead], last) = (period == last ? rates[ahead - 1] : GetRate(period, shares), period);
        }

        return rates;
    }

    /// <summary>Returns the index of any day in the part of the season that is trusted.</summary>
    public double GetIndex(DateOnly day, Trust trust)
    {
        var repeated = Season.Repeated?.On(day) ?? 1;
        return Blend(
            1, repeated, Season.SeenOnce?.On(day) ?? repeated, trust[Cause.Season], trust[OnceCause]);
    }

    /// <summary>Returns the share of the repeated season that counts.</summary>
    public double GetSeasonShare(Trust trust)
    {
        return Blend(0, 1, 1, trust[Cause.Season], trust[OnceCause]);
    }

    /// <summary>Returns the share of a pattern that was seen once that counts.</summary>
    public double GetOnceShare(Trust trust)
    {
        return Raise(trust[OnceCause], _certainty.SeenOnce);
    }

    /// <summary>Returns the recent changes that a planner should know about.</summary>
    /// <param name="demand">The sales that this estimate was made from.</param>
    /// <param name="rate">The daily units of the forecast's first week.</param>
    public IReadOnlyList<DemandChange> GetChanges(DailyDemand demand, double rate)
    {
        List<DemandChange> gaps = [.. demand.GetRecentGaps()];
        return (gaps, Repeated.Shift?.Describe(_first, rate / Repeated.IndexNow)) switch
        {
            (_, null) => gaps,

            // Sales that have stopped have also fallen, which needs no second mention.
            ([.. var earlier, { Kind: DemandChangeKind.Stopped } stop], { } shift) =>
                [.. earlier, stop with { IsFollowed = shift.IsFollowed }],
            (_, { } shift) => [.. gaps, shift],
        };
    }

    /// <summary>Returns the doubt about a daily rate, or null if the level has not shifted.</summary>
    public Doubt? GetDoubt(double rate) =>
        Repeated.Shift is { } shift ? new(shift.Days, shift.GetDoubt(rate / Repeated.IndexNow)) : null;

    internal ComingDays GetPeriod(int ahead, int days, double distance)
    {
        var (repeated, once) = (0.0, 0.0);
        for (var day = _start + ahead; day < _start + ahead + days; day++)
        {
            var index = Season.Repeated?.On(day) ?? 1;
            (repeated, once) = (repeated + index, once + (Season.SeenOnce?.On(day) ?? index));
        }

        return new(distance, repeated / days, once / days, _shop.GetGrowth(ahead + (days / 2)));
    }

    /// <summary>Returns whether a past forecast says anything about a cause.</summary>
    internal bool Has(Cause cause) => cause switch
    {
        Cause.Season => Season.Repeated is not null,
        Cause.SeasonSeenOnce or Cause.Comeback => Season.SeenOnce is not null && cause == OnceCause,
        Cause.Rise or Cause.Fall => (_flat.Shift ?? Repeated.Shift ?? _once.Shift) is not null,
        Cause.Fading or Cause.SlowFading => !_shop.IsOwn,
        _ => true,
    };

    internal double GetRate(in ComingDays period, ReadOnlySpan<double> trust)
    {
        // Nothing recovers into a time of year in which it has never sold.
        var limit = _once.GetUsual(period.Distance) * period.SeenOnce;
        var flat = GetRate(_flat, 1, period.Distance, limit, trust);
        var repeated = Repeated == _flat ? flat : GetRate(Repeated, period.Repeated, period.Distance, limit, trust);
        var once = _once == Repeated ? repeated : GetRate(_once, period.SeenOnce, period.Distance, limit, trust);

        // A product whose own years were alike is not fading.
        var fading = _shop.IsOwn ? 0
            : double.Lerp(trust[(int)Cause.Fading], trust[(int)Cause.SlowFading], _slowness)
                * (Season is ({ Pool: null }, null) ? 1 - _certainty.Repeated : 1);
        var factor = double.Lerp(1, _shop.GetReturn(period.Distance), trust[(int)Cause.ShopLevel])
            * double.Lerp(1, period.Growth, trust[(int)Cause.Growth])
            * (1 - fading)
            * (1 - (trust[(int)Cause.NewProduct] * _newness));

        // Sales that are steadier than chance, such as standing orders, do not follow the rest of the shop.
        var moved = Blend(flat, repeated, once, trust[(int)Cause.Season], trust[(int)OnceCause])
            * double.Lerp(1, factor, _shop.IsOwn ? 1 : _randomness);
        // The plain rule keeps what is not trusted, as far as it has its eight weeks.
        var certainty = trust[(int)Cause.Season] > 0 ? Math.Max(_certainty.Repeated, _certainty.SeenOnce) : 0;
        var rest = 1 - Raise(trust[(int)Cause.LatestWeeks], certainty);
        return double.Lerp(moved, _plainRule * _flat.GetRemainder(trust), rest < 1 ? rest * _maturity : 1);
    }

    private double GetRate(SalesLevels levels, double index, double distance, double limit, ReadOnlySpan<double> trust)
    {
        var rate = levels.GetRate(index, trust);
        var usual = levels.GetUsual(distance) * index;
        var (fast, slow) = usual > rate ? (Cause.Recovery, Cause.SlowRecovery) : (Cause.Relapse, Cause.SlowRelapse);
        var share = double.Lerp(trust[(int)fast], trust[(int)slow], _slowness);
        return double.Lerp(rate, Math.Min(usual, Math.Max(rate, limit)), share * _randomness);
    }

    // What has repeated was also seen once, so it gets at least that trust.
    private double Blend(double flat, double repeated, double once, double ofRepeated, double ofOnce) =>
        double.Lerp(
            double.Lerp(flat, repeated, Raise(ofRepeated, _certainty.Repeated)),
            once, Raise(ofOnce, _certainty.SeenOnce));

    private static double Raise(double share, double certainty) => share > 0 ? double.Lerp(share, 1, certainty) : 0;
}

/// <summary>One or more coming days.</summary>
/// <param name="Distance">How far ahead they are, from 0 to 2.</param>
/// <param name="Repeated">Their index in the season that has repeated.</param>
/// <param name="SeenOnce">Their index in the pattern of the only year, or else in the repeated season.</param>
/// <param name="Growth">The factor by which the shop has grown by then, if its growth lasts.</param>
internal readonly record struct ComingDays(double Distance, double Repeated, double SeenOnce, double Growth);
