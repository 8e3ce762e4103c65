using Ecom.Forecasting.Algorithms.Pricing;

namespace Ecom.Forecasting.Prices.History;

/// <summary>What order lines show of a shop's prices.</summary>
/// <param name="Products">The products that sold, with their observed periods and the range of prices tried.</param>
/// <param name="Sales">The price as a share of the list price, on the days of a category's sales.</param>
internal sealed record ObservedPrices(
    IReadOnlyList<ProductPrices> Products, IReadOnlyDictionary<(string Category, DateOnly Day), double> Sales);

/// <summary>Learns the prices that neither the catalogue nor the promotions state from order lines.</summary>
/// <param name="promotions">The promotions that planners entered.</param>
/// <param name="first">The first day of the lines.</param>
/// <param name="last">The last day of the lines.</param>
internal sealed class PriceHistory(IReadOnlyList<Promotion> promotions, DateOnly first, DateOnly last)
{
    private const int TriedDays = 365;
    private const int MinLines = 30;
    private const int MinWholesaleProducts = 10;

    // A price that customers have paid for this long is expected to stay, whatever the catalogue said before.
    private const int LastingDays = 28;

    // The share of the products whose orders must differ from the catalogue by the same ratio to make it a tax rate.
    private const double MinTaxShare = 0.1;

    private readonly SalesCalendar _entered = new(promotions, new Dictionary<(string, DateOnly), double>());
    private readonly Dictionary<string, CategorySales> _categories = [];
    private readonly List<(ProductPrices[] Variants, DateOnly FirstSale, SeenPrice[] Prices)> _offers = [];
    private readonly CategorySales _shop = new(first, last);
    private int _judged;
    private int _individual;

    /// <summary>Adds whole groups of products. Add them in random order, because categories are sampled.</summary>
    public void Add(IEnumerable<ProductPrices> products, Func<string, IEnumerable<PricedLine>> getLines)
    {
        foreach (var offer in products.Where(product => product.Price > 0).GroupBy(product =>
            (product.Offer, string.Concat(product.Changes.Select(change => (change.Day.DayNumber, change.Price))))))
        {
            PricedLine[] lines =
            [
                .. offer.SelectMany(variant =>
                    getLines(variant.ProductId).Where(line => _entered.PlannedOn(line.Day, variant) is null)),
            ];
            if (lines.Length == 0)
            {
                continue;
            }

            Array.Sort(Array.ConvertAll(lines, line => ((long)line.Day.DayNumber << 32) + line.Order), lines);
            var prices = OfferHistory.Find(offer.First(), lines);
            _offers.Add(([.. offer], lines[0].Day, prices));
            _individual += prices.Length == 0 && lines.Length >= MinLines ? 1 : 0;
            _judged += lines.Length >= MinLines ? 1 : 0;
            _shop.Add(lines, prices);
            var name = offer.First().Category ?? "";
            (_categories.GetValueOrDefault(name) ?? (_categories[name] = new(first, last))).Add(lines, prices);
        }
    }

    public ObservedPrices Fit()
    {
        // Where customers mostly have prices of their own, a run of equal prices shows only who happened to order.
        var isWholesale = _individual > Math.Max(MinWholesaleProducts, _judged / 2);
        PriceRun[] ofShop = [.. _shop.Find()];
        var sales = _categories.Where(_ => !isWholesale)
            .SelectMany(one => one.Value.GetDays(ofShop).Select(sale => ((one.Key, sale.Day), sale.Ratio)))
            .ToDictionary();
        var (calendar, taxes) = (new SalesCalendar(promotions, sales), FindTaxLevels());
        var products = new List<ProductPrices>();
        foreach (var (variants, firstSale, prices) in _offers)
        {
            var periods = isWholesale ? [] : GetPeriods(variants[0], prices, taxes, sales);
            var count = Math.Min(TriedDays, last.DayNumber - firstSale.DayNumber + 1);
            var tried = calendar.PricesOn(
                [.. Enumerable.Range(1 - count, count).Select(last.AddDays)], variants[0] with { Observed = periods });
            var (min, max) = (tried.Min(price => price.Ratio), tried.Max(price => price.Ratio));
            products.AddRange(variants.Select(variant => variant with
            {
                Observed = periods,
                MinTried = Round(variant.Price!.Value * min),
                MaxTried = Round(variant.Price.Value * max),
            }));
        }

        return new ObservedPrices(products, sales);
    }

    // Orders may be net and the catalogue gross, or the reverse. Then many products never sell at the catalogue's
    // price, and their latest prices differ from it by the same ratio.
    private int[] FindTaxLevels() =>
    [
        .. _offers.Where(offer => offer.Prices.Length > 0 && !offer.Prices.Any(price => price.MatchesCatalogue))
            .CountBy(offer => PricePath.GetLevel(GetListRatio(offer.Prices[^1])))
            .Where(level => level.Value >= MinTaxShare * _offers.Count)
            .Select(level => level.Key),
    ];

    private static PricePeriod[] GetPeriods(
        ProductPrices product, SeenPrice[] prices, int[] taxes, Dictionary<(string, DateOnly), double> sales)
    {
        if (prices.All(one => one.Period.Price == prices[0].Period.Price))
        {
            return [];
        }

        var tax = prices.Select(GetListRatio).LastOrDefault(
            ratio => taxes.Append(0).Any(level => PricePath.IsNear(level, PricePath.GetLevel(ratio))), 1);
        tax = PricePath.IsNear(PricePath.GetLevel(tax), 0) ? 1 : tax;
        var periods = new List<PricePeriod>();
        foreach (var seen in prices.Where(one => !PricePath.IsNear(PricePath.GetLevel(one.Ratio / tax), 0)))
        {
            var (price, list) = (seen.Period.Price / tax, seen.Period.List / tax);

            // The category shows the days of its sale more exactly, and the reduction must not count twice.
            var category = product.Category ?? "";
            if (sales.TryGetValue((category, seen.FirstSale), out var share)
                && Enumerable.Range(0, seen.LastSale.DayNumber - seen.FirstSale.DayNumber + 1)
                    .All(day => sales.ContainsKey((category, seen.FirstSale.AddDays(day)))))
            {
                price = list = list > price ? list : price / share;
            }

            // The last list price holds until the shop states another.
            var stated = product.GetStated(seen.LastSale).Until;
            var holds = seen == prices[^1] && price == list && (stated < DateOnly.MaxValue || seen.Days >= LastingDays);
            periods.Add(new(seen.Period.From, holds ? stated : seen.Period.Until, Round(price), Round(list)));
        }

        return [.. periods];
    }

    private static double GetListRatio(SeenPrice seen) => seen.Ratio * seen.Period.List / seen.Period.Price;

    private static long Round(double price) => Math.Max(1, (long)Math.Round(price));
}
