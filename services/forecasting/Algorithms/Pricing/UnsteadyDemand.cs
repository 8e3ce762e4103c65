namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>Finds the blocks of days around which a product's season or life begins or ends.</summary>
/// <remarks>
/// Shops mark goods down because demand is fading, so the sales of such a block say little about the price. A block is
/// unsteady if the product's share of the shop's sales in it and its two neighbours differs by more than chance and any
/// plausible elasticity explain.
/// </remarks>
internal static class UnsteadyDemand
{
    private const double MaxRatio = 2;
    private const double MaxElasticity = 4;
    private const int MinMarkdown = 20;
    private const int MinMarkdownDays = 14;

    // The allowance for chance, in the square root of the units.
    private const double Noise = 1;

    /// <returns>The offers and their unsteady blocks, counted back from the last day.</returns>
    public static HashSet<(string Offer, int Block)> Find(IReadOnlyList<PricedSales> all, int first, int last)
    {
        var shop = new double[last - first + 1];
        foreach (var product in all)
        {
            for (var at = 0; at < product.Days.Length; at++)
            {
                shop[last - product.FirstDay - at] += product.Days[at].Units;
            }
        }

        var offers = all.GroupBy(product => product.Offer)
            .Select(offer => (offer.Key, Lead: offer.MaxBy(one => one.Days.Length)!, Blocks: Sum(offer, shop, last)))
            .ToArray();
        var found = new HashSet<(string, int)>();
        for (var (at, count) = (0, offers[0].Blocks.Length); at < count; at++)
        {
            var near = Math.Max(0, at - 1)..Math.Min(count, at + 2);
            var unsteady = offers.Where(offer => IsUnsteady(offer.Blocks[near]));

            // Slow sellers show it only together with the others that were marked down.
            var reduced = Array.FindAll(offers, offer => HasMarkdown(offer.Lead, last - (at * ShopTraffic.Days)));
            var together = new Totals[near.End.Value - near.Start.Value];
            foreach (var (place, totals) in reduced.SelectMany(offer => offer.Blocks[near].Index()))
            {
                together[place] = together[place].Add(totals);
            }

            found.UnionWith(unsteady.Concat(IsUnsteady(together) ? reduced : []).Select(offer => (offer.Key, at)));
        }

        return found;
    }

    private static bool HasMarkdown(PricedSales product, int last) =>
        Enumerable.Range(last + 1 - ShopTraffic.Days, ShopTraffic.Days).Any(day => StartsOrEndsMarkdown(product, day));

    private static bool StartsOrEndsMarkdown(PricedSales product, int day)
    {
        var (before, after) = (product.On(day - 1), product.On(day));
        var isLargeStep = before.IsOnSale && after.IsOnSale && Math.Abs(before.Level - after.Level) >= MinMarkdown;
        if (!isLargeStep)
        {
            return false;
        }

        var cheapSide = product.On(after.Level < before.Level ? day + MinMarkdownDays : day - MinMarkdownDays);
        return !cheapSide.IsOnSale || cheapSide.Level <= Math.Min(before.Level, after.Level);
    }

    private static bool IsUnsteady(Totals[] near) => near.Any(high => near.Any(low => Exceeds(high, low)));

    // After its last day, a product counts as unsold at its last price.
    private static Totals[] Sum(IEnumerable<PricedSales> variants, double[] shop, int last)
    {
        var blocks = new Totals[((shop.Length - 1) / ShopTraffic.Days) + 1];
        foreach (var variant in variants)
        {
            for (var day = variant.FirstDay; day <= last; day++)
            {
                var sale = day > variant.LastDay ? variant.Days[^1] with { Units = 0 } : variant.On(day);
                var traffic = sale.IsOnSale ? shop[last - day] : 0;
                ref var block = ref blocks[(last - day) / ShopTraffic.Days];
                block = block.Add(new Totals(sale.Units, traffic, sale.Level * traffic));
            }
        }

        return blocks;
    }

    private static bool Exceeds(Totals high, Totals low) => high.Traffic > 0 && low.Traffic > 0
        && high.GetShare(-Noise)
            > MaxRatio * low.GetShare(Noise) * Math.Exp(MaxElasticity * Math.Max(0, low.LogPrice - high.LogPrice));

    private readonly record struct Totals(double Units, double Traffic, double Levels)
    {
        public double LogPrice => Levels / Traffic / 100;

        public Totals Add(Totals other) => new(Units + other.Units, Traffic + other.Traffic, Levels + other.Levels);

        public double GetShare(double error) => Math.Pow(Math.Max(0, Math.Sqrt(Units) + error), 2) / Traffic;
    }
}
