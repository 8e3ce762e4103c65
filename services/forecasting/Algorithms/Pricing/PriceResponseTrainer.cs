namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>Estimates price elasticities jointly for all products of a shop.</summary>
/// <remarks>
/// Few products change price often enough to be estimated alone, and shop traffic must be corrected for price effects
/// to separate busy days from discounted ones. The two are therefore estimated alternately (<see cref="ShopTraffic"/>,
/// <see cref="ElasticityEstimator"/>).
/// </remarks>
public sealed class PriceResponseTrainer
{
    private const int Rounds = 3;

    private readonly List<PricedSales> _all = [];
    private readonly Dictionary<string, string> _offers = [];

    /// <summary>
    /// Whether an effect is used even if prices changed on too few occasions to rule out a coincidence. A planner who
    /// enters a promotion names it as the cause.
    /// </summary>
    public bool TrustsFewOccasions { get; init; }

    /// <summary>Adds a product.</summary>
    /// <param name="productId">The product.</param>
    /// <param name="category">Its category; null if unknown.</param>
    /// <param name="units">Units of each day.</param>
    /// <param name="prices">Price of the same days over the usual one, greater than 0.</param>
    /// <param name="promoted">
    /// Whether each day had an advertised promotion. If empty, the advertising effect is attributed to the price.
    /// </param>
    /// <param name="days">The days, ascending. If empty, all series have no gaps and end on the same day.</param>
    /// <param name="offer">A key for the variants that share one estimate, or null.</param>
    public void Add(
        string productId,
        string? category,
        ReadOnlySpan<double> units,
        ReadOnlySpan<double> prices,
        ReadOnlySpan<bool> promoted = default,
        ReadOnlySpan<DateOnly> days = default,
        string? offer = null)
    {
        var first = days.IsEmpty ? DateOnly.MaxValue.DayNumber - units.Length : days[0].DayNumber;
        var sales = new PricedDay[days.IsEmpty ? units.Length : days[^1].DayNumber - first + 1];
        for (var at = 0; at < units.Length; at++)
        {
            sales[days.IsEmpty ? at : days[at].DayNumber - first] = new PricedDay(
                (float)units[at], (short)PricePath.GetLevel(prices[at]), !promoted.IsEmpty && promoted[at], true);
        }

        _offers[productId] = offer ?? productId;
        if (sales.Length > 0)
        {
            _all.Add(new PricedSales(offer ?? productId, category, first, sales));
        }
    }

    /// <summary>The estimates for all products.</summary>
    public PriceResponses Fit()
    {
        var known = PriceResponses.None;
        if (_all.Count == 0)
        {
            return known;
        }

        var days = (First: _all.Min(one => one.FirstDay), Last: _all.Max(one => one.LastDay));
        var unsteady = UnsteadyDemand.Find(_all, days.First, days.Last);
        var cuts = new LastingCuts(_all);
        for (var round = 0; round < Rounds; round++)
        {
            var evidence = Collect(GetSteadyBlocks(known, days, cuts, unsteady).Concat(GetMarkdowns(known, cuts)));
            if (evidence.Count == 0)
            {
                break;
            }

            known = new ElasticityEstimator(evidence).Fit(_offers, TrustsFewOccasions);
        }

        return known;
    }

    private static List<PriceEvidence> Collect(IEnumerable<ProductBlock> all)
    {
        var blocks = all.Where(one => one.Block.IsEvidence).ToList();

        // Nothing measures the traffic during a sale of the whole shop, so it counts only if there is little else.
        var usesAll = blocks.Count(one => one.IsMeasured) < blocks.Count / 3.0;
        return
        [
            .. blocks.Where(one => usesAll || one.IsMeasured).GroupBy(one => one.Product.Offer).Select(offer =>
                new PriceEvidence(offer.Key, offer.First().Product.Category, [.. offer.Select(one => one.Block)])),
        ];
    }

    private IEnumerable<ProductBlock> GetSteadyBlocks(
        PriceResponses known, (int First, int Last) days, LastingCuts cuts, HashSet<(string, int)> unsteady) =>
        from block in Enumerable.Range(0, ((days.Last - days.First) / ShopTraffic.Days) + 1)
        let first = days.Last + 1 - ((block + 1) * ShopTraffic.Days)
        let traffic = new ShopTraffic(_all, first, known)
        from product in traffic.Repriced
        where !unsteady.Contains((product.Offer, block))
        from part in cuts.GetBlocksBetween(product, first, traffic.GetTraffic(product))
        select new ProductBlock(product, traffic.IsMeasured, part);

    // The periods of the traffic overlap, so that the days around each cut lie within one of them.
    private IEnumerable<ProductBlock> GetMarkdowns(PriceResponses known, LastingCuts cuts)
    {
        const int Stride = ShopTraffic.Days - (2 * LastingCuts.DaysAround);

        return
            from product in _all
            from day in cuts.Find(product, product.FirstDay, product.Days.Length)
            group (Product: product, Day: day) by day / Stride into period
            let first = (period.Key * Stride) - LastingCuts.DaysAround
            let traffic = new ShopTraffic(_all, first, known)
            from cut in period
            let block = LastingCuts.GetBlockAround(cut.Product, cut.Day, first, traffic.GetTraffic(cut.Product))
            where block.Units >= LastingCuts.MinUnits
            select new ProductBlock(cut.Product, traffic.IsMeasured, block);
    }

    private sealed record ProductBlock(PricedSales Product, bool IsMeasured, PriceBlock Block);
}
