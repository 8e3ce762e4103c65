using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.Bundles;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Sales;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Advice;

/// <summary>Estimates a promotion's effect by scaling the stored forecasts of its products.</summary>
internal sealed class PromotionEffectReader(
    NpgsqlDataSource database, BundleStore bundles, Shop shop, TimeProvider clock)
{
    public async Task<PromotionEffect> ReadAsync(Promotion promotion, CancellationToken cancellation)
    {
        var sql = $"""
            select origin, coalesce(daily_units, point::real[]) as units, price_ratios, list_ratios, elasticity,
                   advertising, price * {DiscountQuery.PaidShare} as price, coalesce(cost, unit_cost) as cost,
                   {shop.SelectTaxFactor("products")} as tax_factor
            from forecasts
            left join outlooks using (product_id, forecasted_at)
            join products using (product_id)
            left join supply using (product_id)
            where {StockStore.OnSale} and price is not null
              and (@Products::text[] is null or product_id = any(@Products))
              and (@category::text is null or {StockStore.InCategory})
            """;

        var products = await database.QueryAsync<PromotedProduct>(
            sql, new { promotion.Products, promotion.Category, now = clock.GetUtcNow() }, cancellation);
        return new PromotionEffect(
            products.Count,
            products.Count(product => product.Elasticity is null),
            products.Max(product => (int?)product.GetDays(promotion).Count()) ?? 0,
            Sum(products, promotion with { Discount = 0 }),
            Sum(products, promotion))
        {
            Warning = await bundles.FindWarningAsync(promotion.Products, cancellation),
        };
    }

    private static PromotionSales Sum(List<PromotedProduct> products, Promotion promotion)
    {
        var (units, revenue, net, cost) = (0.0, 0.0, 0.0, (double?)0);
        foreach (var product in products)
        {
            var response = new PriceResponse(product.Elasticity ?? 0, 0, 0) { Advertising = product.Advertising ?? 1 };
            foreach (var day in product.GetDays(promotion))
            {
                // The stored forecast includes the promotions that are already planned.
                var planned = new DailyRatios(product.PriceRatios)[day];
                var list = new DailyRatios(product.ListRatios)[day];
                var ratio = list * (1 - promotion.Discount);
                var demand = product.Units[day] * response.FactorAt(ratio, promotion.Discount > 0)
                    / response.FactorAt(planned, planned < list);
                units += demand;
                revenue += demand * ratio * product.Price;
                net += demand * ratio * product.Price / (double)product.TaxFactor;
                cost += demand * product.Cost;
            }
        }

        long? margin = cost is { } known ? (long)Math.Round(net - known) : null;
        return new PromotionSales(units, (long)Math.Round(revenue), margin, (long)Math.Round(net));
    }

    private sealed record PromotedProduct
    {
        public required DateOnly Origin { get; init; }

        public required float[] Units { get; init; }

        public double[]? PriceRatios { get; init; }

        public double[]? ListRatios { get; init; }

        public double? Elasticity { get; init; }

        public double? Advertising { get; init; }

        /// <summary>The list price less the usual discounts.</summary>
        public required double Price { get; init; }

        public decimal TaxFactor { get; init; }

        public long? Cost { get; init; }

        /// <summary>Returns the positions of a promotion's days in the forecast.</summary>
        public IEnumerable<int> GetDays(Promotion promotion) => Enumerable.Range(0, Units.Length).Where(index =>
            Origin.AddDays(index + 1) is var day && day >= promotion.FirstDay && day <= promotion.LastDay);
    }
}
