using System.Runtime.CompilerServices;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.PricePlans;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Returns;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;
using Ecom.Shops;
using Ecom.Shops.Tables;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>Reads the stock, demand, open orders and terms of products, in batches.</summary>
internal sealed class ProductStockReader(
    NpgsqlDataSource database, Shop shop, IOptions<ForecastingOptions> options, TimeProvider clock)
{
    public const int BatchSize = 500;

    /// <summary>
    /// An SQL condition on <c>products</c>: it is on sale at <c>@now</c> or later, and is goods but no bundle.
    /// </summary>
    public const string IsStocked = $"""
        (active is not false and coalesce(available_until > @now, true) and is_bundle is not true
            and {StockStore.IsGoods})
        """;

    /// <returns>Null if the product has neither a catalogue entry nor a forecast.</returns>
    public async Task<ProductStock?> FindAsync(string productId, CancellationToken cancellation) =>
        (await ReadAsync([productId], cancellation)).FirstOrDefault();

    /// <summary>Reads all stocked products that have a forecast, with one batch in memory at a time.</summary>
    /// <param name="supplier">Selects one supplier's products; null selects all.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async IAsyncEnumerable<ProductStock> StreamAsync(
        string? supplier, [EnumeratorCancellation] CancellationToken cancellation)
    {
        const string Sql = $"""
            select product_id from forecasts
            left join products using (product_id)
            left join supply using (product_id)
            where {IsStocked} and (@supplier::text is null or supplier = @supplier)
            order by product_id
            """;

        var all = await database.QueryAsync<string>(Sql, new { supplier, now = clock.GetUtcNow() }, cancellation);
        foreach (var batch in all.Chunk(BatchSize))
        {
            foreach (var product in await ReadAsync(batch, cancellation))
            {
                yield return product;
            }
        }
    }

    /// <summary>Reads one batch. Products with neither a catalogue entry nor a forecast are left out.</summary>
    public async Task<List<ProductStock>> ReadAsync(string[] productIds, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await ReadAsync(connection, productIds, clock.GetUtcNow(), cancellation);
    }

    /// <summary>Reads one batch in the connection's open transaction.</summary>
    public async Task<List<ProductStock>> ReadAsync(
        NpgsqlConnection connection, string[] productIds, DateTimeOffset now, CancellationToken cancellation)
    {
        var sql = $"""
            select product_id, name, category,
                   coalesce(expected_price, price, {PriceStore.SelectPaidPrice("wanted")}) as price,
                   coalesce(unit_cost, cost) as unit_cost, stock, coalesce(back_orders, 0) as back_orders,
                   coalesce(cost, unit_cost) as cost, {shop.SelectTaxFactor("wanted")} as tax_factor,
                   {DiscountQuery.PaidShare} as paid_share, {IsStocked} as is_stocked,
                   backorders_allowed is true as allows_back_orders,
                   {StockStore.FirstDay} as sold_from,
                   {StockStore.LastDay} as sold_until,
                   supply.last_day is not null and exists (
                       select from purchase_orders
                       where product_id = supply.product_id and cancelled_at is null and placed_at >= last_day_since)
                       as is_bought,
                   group_id is not null and coalesce(stock, 1) = 0 and exists (
                       select from demand_lines line
                       where product_id = wanted.product_id and day > @today::date - {ProductStock.RecentDays}
                         and not exists (select from cancelled_orders where order_id = line.order_id offset 0)
                       offset 0) as is_selling_variant,
                   {PricePlanStore.IsCleared} as is_cleared, {RestockingStore.IsRestocked} as is_restocked
            from unnest(@productIds) as wanted (product_id)
            left join products using (product_id)
            left join forecasts using (product_id)
            left join supply using (product_id)
            where version is not null or origin is not null
            order by product_id
            """;

        // In this order, goods that are received meanwhile are never missing from both the deliveries and the stock.
        var deliveries = await DeliveryReader.ReadAsync(connection, productIds, shop, now, cancellation);
        var products = await connection.QueryAsync<ProductStock>(
            sql, new { productIds, now, today = shop.GetDay(now), zone = shop.TimeZone.Id }, cancellation);
        var outlooks = await OutlookReader.ReadAsync(connection, productIds, cancellation);
        var terms = await connection.QueryAsync<ProductSupply>(
            $"{SupplyStore.Terms} where product_id = any(@productIds)", new { productIds }, cancellation);
        var supplies = terms.ToDictionary(supply => supply.ProductId);
        var returns = await ReturnEstimateStore.ReadAsync(connection, productIds, shop, now, cancellation);
        var calendars = await SupplierStore.ReadCalendarsAsync(connection, terms, shop.GetDay(now), cancellation);
        return products.ConvertAll(product => (product with
        {
            Today = shop.GetDay(now),
            MinorUnitsPerEuro = Currencies.MinorUnitsPerEuro(shop.BaseCurrency),
            Outlook = outlooks.GetValueOrDefault(product.ProductId),
            Supply = supplies.GetValueOrDefault(product.ProductId),
            Returns = returns.GetValueOrDefault(product.ProductId),
            Calendar = calendars.GetValueOrDefault(product.ProductId, OrderCalendar.Always),
            Deliveries = [.. deliveries[product.ProductId]],
        }).WithProjection(options.Value));
    }
}
