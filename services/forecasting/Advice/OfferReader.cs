using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.PricePlans;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Reorders;
using Ecom.Forecasting.Sales;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Advice;

/// <summary>Reads what price advice needs to know about the products that are on sale and have a price.</summary>
internal sealed class OfferReader(
    NpgsqlDataSource database, PriceStore prices, PriceRuleStore rules, Shop shop, TimeProvider clock)
{
    private const int MarketDays = 60;
    private const int MaxPeers = 200;

    private const string InGroup =
        "(product_id = @productId or group_id = (select group_id from products where product_id = @productId))";

    // What decides a category's test: the products that had one, and the best sellers that had only one price.
    private static readonly string _withPeers = $"""
        product_id in (
            select product_id from products where {InGroup}
            union
            select product_id from price_plans join price_plan_products using (plan_id) join products using (product_id)
            where kind = '{PricePlan.Test}' and category is not distinct from @category
            union
            (select product_id
             from forecasts join products using (product_id) left join observed_prices using (product_id)
             where category is not distinct from @category and (max_tried < @MinTriedRatio * min_tried) is not false
             order by next28_days desc
             limit {MaxPeers}))
        """;

    public async Task<Offer[]> ReadAsync(string? category, CancellationToken cancellation) => CategoryTests.Assign(
        await ReadAsync(category is null ? "true" : StockStore.InCategory, category, null, cancellation));

    public async Task<Offer?> FindAsync(string productId, CancellationToken cancellation)
    {
        var offer = Find(await ReadAsync(InGroup, null, productId, cancellation));
        return offer is { IsUntried: true, Cost: not null, Variants: [{ Category: var category }, ..] }
            ? Find(CategoryTests.Assign(await ReadAsync(_withPeers, category, productId, cancellation)))
            : offer;

        Offer? Find(Offer[] all) => Array.Find(all, one => one.Variants.Any(variant => variant.ProductId == productId));
    }

    private async Task<Offer[]> ReadAsync(
        string filter, string? category, string? productId, CancellationToken cancellation)
    {
        var sql = $"""
            select product_id, group_name, coalesce(cost, unit_cost) as cost, stock, forecasts.lead_time_days,
                   point[:{Offer.Days}], price_ratios[:{Offer.Days}], list_ratios[:{Offer.Days}],
                   elasticity, elasticity_deviation, elasticity_own_share, advertising,
                   {PricePlanStore.CurrentKind} as plan_kind, {PricePlanStore.WasTested} as was_tested,
                   (select dispersion from outlooks where outlooks.product_id = products.product_id),
                   (select daily_units[{Offer.Days + 1}:{2 * Offer.Days}] from outlooks
                    where outlooks.product_id = products.product_id) as later_units,
                   (select percentile_cont(0.5) within group (order by price)
                    from (
                        select distinct on (competitor) price from market_prices
                        where product_id = products.product_id and currency = @BaseCurrency and day >= @since
                        order by competitor, day desc) as latest) as market_price
            from products
            left join forecasts using (product_id)
            left join supply using (product_id)
            where {filter} and price > 0 and not is_bundle and {StockStore.OnSale}
            order by product_id
            """;

        var now = clock.GetUtcNow();
        var since = shop.GetDay(now).AddDays(-MarketDays);
        var rows = await database.QueryAsync<Variant>(
            sql,
            new { category, productId, shop.BaseCurrency, since, now, today = shop.GetDay(now), Offer.MinTriedRatio },
            cancellation);
        rows = await MarkSoldOutAsync(rows, now, cancellation);
        var known = await prices.ReadAsync([.. rows.Select(row => row.ProductId)], cancellation);
        var all = await rules.ReadAsync(cancellation);
        return
        [
            .. rows.Where(row => known[row.ProductId].Price > 0).GroupBy(row => known[row.ProductId].Offer)
                .Select(offer => Combine([.. offer], [.. offer.Select(row => known[row.ProductId])], all)),
        ];
    }

    private async Task<List<Variant>> MarkSoldOutAsync(
        List<Variant> rows, DateTimeOffset now, CancellationToken cancellation)
    {
        string[] empty = [.. rows.Where(row => row.Stock == 0).Select(row => row.ProductId)];
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var coming = await DeliveryReader.ReadAsync(connection, empty, shop, now, cancellation);
        return rows.ConvertAll(row => row with { IsSoldOut = row.Stock == 0 && !coming.Contains(row.ProductId) });
    }

    private Offer Combine(Variant[] rows, ProductPrices[] variants, IReadOnlyList<PriceRules> all)
    {
        var units = Array.ConvertAll(rows, row => row.IsSoldOut ? 0 : row.GetUnits());
        var main = rows[Array.IndexOf(units, units.Max())];
        var costs = rows.Zip(units, (row, sold) => (row.Cost, Weight: sold + 1e-6)).Where(one => one.Cost is not null)
            .ToArray();
        return new Offer
        {
            Variants = variants,
            Name = (rows.Length > 1 ? main.GroupName : null) ?? variants[0].Name,
            Cost = costs.Length == 0
                ? null
                : (long)Math.Round(costs.Sum(one => one.Cost!.Value * one.Weight) / costs.Sum(one => one.Weight)),
            Units = units.Sum(),
            LaterUnits = main.LaterUnits is null ? null : rows.Sum(row => row.IsSoldOut ? 0 : row.LaterUnits?.Sum()),
            Elasticity = main.Elasticity,
            Deviation = main.ElasticityDeviation ?? 0,
            OwnShare = main.ElasticityOwnShare ?? 0,
            MarketPrice = (long?)rows.Min(row => row.MarketPrice),
            IsShort = rows.All(row => row.Stock is not null)
                && rows.Sum(row => row.Stock) < units.Sum() * Math.Min(1, (double)main.LeadTimeDays / Offer.Days),
            IsSoldOut = rows.All(row => row.IsSoldOut),
            Rules = AllowedPrices.FindRules(all, variants[0].Category),
            PlanKind = rows.Max(row => row.PlanKind),
            WasTested = rows.Any(row => row.WasTested),
            Dispersion = main.Dispersion,
            Currency = shop.BaseCurrency,
        };
    }

    private sealed record Variant
    {
        public required string ProductId { get; init; }

        public string? GroupName { get; init; }

        public string? PlanKind { get; init; }

        public bool WasTested { get; init; }

        public double? Dispersion { get; init; }

        public long? Cost { get; init; }

        public long? Stock { get; init; }

        public bool IsSoldOut { get; init; }

        public int LeadTimeDays { get; init; }

        public double[] Point { get; init; } = [0];

        public float[]? LaterUnits { get; init; }

        public double[] PriceRatios { get; init; } = [];

        public double[] ListRatios { get; init; } = [];

        public double? Elasticity { get; init; }

        public double? ElasticityDeviation { get; init; }

        public double? ElasticityOwnShare { get; init; }

        public double? Advertising { get; init; }

        public double? MarketPrice { get; init; }

        // The forecast includes planned prices and promotions.
        public double GetUnits()
        {
            var response = new PriceResponse(Elasticity ?? 0, 0, 0) { Advertising = Advertising ?? 1 };
            return Offer.Days * Point.Select((units, day) => day >= PriceRatios.Length ? units : units
                / response.FactorAt(PriceRatios[day], PriceRatios[day] < ListRatios.ElementAtOrDefault(day))).Average();
        }
    }
}
