using System.Numerics.Tensors;
using Ecom.Algorithms.Seasons;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Demand;

/// <summary>Learns a shop's trend and seasons in one pass, and checks each cause against its past.</summary>
/// <param name="first">The shop's first day.</param>
/// <param name="shop">The shop's order lines on each day since then.</param>
public sealed class ShopDemandTrainer(DateOnly first, double[] shop)
{
    // Products of further categories use the pools above them.
    private const int MaxPools = 500;

    // A larger shop is sampled evenly, and each past date is checked on a part of the sample.
    private const int MaxProducts = 2_000;
    private const int MaxChecked = 400;

    // A product is checked if it had sold in half a year, or enough in a year to have a season.
    private const int HalfYear = 182;
    private const double MinDormantUnits = 20;

    // New products never count for more than this multiple of the known ones.
    private const double MaxWholeShopFactor = 5;

    private readonly SalesPool _total = new(shop.Length);
    private readonly OrderedDictionary<string, (SalesPool Pool, string Parent)> _pools =
        new(StringComparer.OrdinalIgnoreCase);
    private List<Member> _sample = [];
    private int _seen;
    private int _every = 1;
    private double _recentUnits;

    /// <summary>Adds a product.</summary>
    /// <param name="product">Its sales on the shop's days.</param>
    /// <param name="categories">Its categories, the widest first.</param>
    /// <param name="isForecast">Whether it gets a forecast. Other products only add to the past.</param>
    public void Add(DailyDemand product, IReadOnlyList<string> categories, bool isForecast)
    {
        var (units, parent) = (SalesPool.GetUnits(product), "");
        var orders = units.Sum() / product.OrderSize;
        _total.Add(units, orders);
        foreach (var category in categories.TakeWhile(one => _pools.Count < MaxPools || _pools.ContainsKey(one)))
        {
            if (!_pools.TryGetValue(category, out var found))
            {
                _pools[category] = found = (new SalesPool(shop.Length), parent);
            }

            found.Pool.Add(units, orders);
            parent = category;
        }

        var member = new Member(product, parent, isForecast ? units.TakeLast(HalfYear).Sum() : null);
        _recentUnits += member.RecentUnits ?? 0;
        if (_seen++ % _every == 0)
        {
            _sample.Add(member);
        }

        if (_sample.Count > MaxProducts)
        {
            (_sample, _every) = ([.. _sample.Where((_, at) => at % 2 == 0)], 2 * _every);
        }
    }

    /// <summary>Fits the model.</summary>
    /// <param name="cancellation">Cancels the operation.</param>
    public ShopDemandModel Fit(CancellationToken cancellation)
    {
        var total = _total.ToDemand(first, shop);
        var (trend, pools) = (ShopTrend.Fit(total), new Dictionary<string, DailyDemand>());
        var trust = TrustCheck.Learn(
            Trust.ForProducts, [.. trend.Past.Select(past => (shop.Length - past.End, Replay(past.End, past.Trend)))]);
        var seasons = GetSeasons(shop.Length, trend);
        var model = new ShopDemandModel(
            trend, trust, _pools.Keys.ToDictionary(name => name, seasons, StringComparer.OrdinalIgnoreCase));
        DemandEstimate[] known =
        [
            .. _sample.Where(one => one.RecentUnits is not null)
                .Select(one => Estimate(one.Demand, shop.Length, seasons(one.Category), trend)),
        ];
        var scale = _sample.Sum(one => one.RecentUnits ?? 0) is > 0 and var sampled ? _recentUnits / sampled : 1;
        return model with
        {
            Total = Compare(trend.Trust, trust),
            RecentTotal = Compare(Trust.None, Trust.None),
        };

        List<TrustCheck.Outcome> Replay(int end, ShopTrend then)
        {
            cancellation.ThrowIfCancellationRequested();
            var (selling, inherited) =
                (_sample.FindAll(one => WasSelling(one.Demand.Days, end)), GetSeasons(end, then));
            return
            [
                .. selling.Where((_, at) => at % ((selling.Count / MaxChecked) + 1) == 0).SelectMany(one =>
                    TrustCheck.GetOutcomes(Estimate(one.Demand, end, inherited(one.Category), then), one.Demand, end)),
            ];
        }

        // Returns the season of any category, given a number of known days.
        Func<string, SeasonEvidence> GetSeasons(int end, ShopTrend then)
        {
            var found = new Dictionary<string, SeasonEvidence> { [""] = then.Estimate.Season };
            return Find;

            SeasonEvidence Find(string name)
            {
                if (!found.ContainsKey(name) && end >= SeasonEvidence.MinDays)
                {
                    var pool = pools.GetValueOrDefault(name) ?? (pools[name] = _pools[name].Pool.ToDemand(first, shop));
                    found[name] = pool.FindSeason(pool.GetKnown(end), Find(_pools[name].Parent), name);
                }

                return found.GetValueOrDefault(name, SeasonEvidence.None);
            }
        }

        ShopTotal Compare(Trust ofShop, Trust ofProducts)
        {
            const int Days = ShopTotal.Months * Month;
            var (whole, parts) = (trend.Estimate.GetRates(Days, ofShop), new double[Days]);
            Array.ForEach(known, one => TensorPrimitives.Add(parts, one.GetRates(Days, ofProducts), parts));
            var lastYear = total.Days.Total(shop.Length - Year);
            return new(
                [.. whole.Chunk(Month).Zip(parts.Chunk(Month), (all, some) =>
                    some.Sum() > 0 ? Math.Clamp(all.Sum() / (scale * some.Sum()), 1, MaxWholeShopFactor) : 1)],
                shop.Length >= SeasonEvidence.MinDays && lastYear.Units > 0
                    ? whole.Take(Year).Average() / lastYear.Rate : null);
        }
    }

    private static DemandEstimate Estimate(DailyDemand demand, int end, SeasonEvidence inherited, ShopTrend shop)
    {
        var sales = new KnownSales(demand, end);
        return new(sales, demand.FindSeason(sales.Days, inherited), shop.Weeks);
    }

    private static bool WasSelling(Tally[] days, int end) =>
        days.Total(end - HalfYear, end).Units > 0 || days.Total(end - Year, end).Units >= MinDormantUnits;

    // A product without a forecast has no recent units.
    private sealed record Member(DailyDemand Demand, string Category, double? RecentUnits);
}
