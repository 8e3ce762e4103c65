using Ecom.Forecasting.Api;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Suppliers;

/// <summary>
/// Stores products' supply terms in the table <c>supply</c> and combines them with their suppliers' terms.
/// </summary>
internal sealed class SupplyStore(NpgsqlDataSource database, Shop shop)
{
    /// <summary>
    /// A SQL query for the effective terms of each product that has any. A product's own terms override its supplier's.
    /// The order cost determines the cover, so it is omitted if cover days or a policy already do.
    /// </summary>
    public const string Terms = $"""
        select product_id, supplier, policy, order_quantity, last_day, last_day_since, unit_cost, shortage_cost,
               holding_cost, case when policy <> 'order_up_to' then 0 else cover_days end as cover_days,
               case when policy <> 'order_up_to' or cover_days is not null then null
                    else coalesce(supply.order_cost, suppliers.order_cost) end as order_cost,
               coalesce(service_level, shortage_cost::float8 / (shortage_cost + holding_cost)) as service_level,
               coalesce(supply.lead_time_days, suppliers.lead_time_days) as lead_time_days,
               coalesce(supply.lead_time_deviation, suppliers.lead_time_deviation) as lead_time_deviation,
               coalesce(supply.minimum_quantity, suppliers.minimum_quantity) as minimum_quantity,
               coalesce(supply.pack_size, suppliers.pack_size) as pack_size,
               article_number, supplier_price, supplier_currency, supply.updated_at, supply.updated_by
        {Own}
        left join suppliers on supplier_id = supplier
        """;

    private const string Own = "from supply left join supplier_articles using (product_id, supplier)";

    private const string Matching = $"""
        {Own}
        where (@supplier is null or supplier = @supplier) and (@productId is null or product_id = @productId)
        """;

    /// <summary>Returns a page of products' own terms, ordered by product ID. A null filter selects all.</summary>
    public Task<List<ProductSupply>> ReadOwnAsync(
        string? supplier, string? productId, int skip, int count, CancellationToken cancellation) =>
        database.QueryAsync<ProductSupply>(
            $"select * {Matching} order by product_id offset @skip limit @count",
            new { supplier, productId, skip, count },
            cancellation);

    public Task<long> CountAsync(string? supplier, string? productId, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<long>($"select count(*) {Matching}", new { supplier, productId }, cancellation);

    /// <summary>Returns a product's terms combined with its supplier's, or null if none are set.</summary>
    public async Task<ProductSupply?> FindAsync(string productId, CancellationToken cancellation) =>
        (await ReadAsync([productId], cancellation)).GetValueOrDefault(productId);

    /// <summary>Returns a product's own terms without its supplier's, or null if none are set.</summary>
    public Task<ProductSupply?> FindOwnAsync(string productId, CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<ProductSupply>(
            $"select * {Own} where product_id = @productId", new { productId }, cancellation);

    /// <summary>Returns the combined terms of the given products by ID. Products without terms are omitted.</summary>
    public async Task<IReadOnlyDictionary<string, ProductSupply>> ReadAsync(
        string[] productIds, CancellationToken cancellation)
    {
        var rows = await database.QueryAsync<ProductSupply>(
            $"{Terms} where product_id = any(@productIds)", new { productIds }, cancellation);
        return rows.ToDictionary(supply => supply.ProductId);
    }

    /// <summary>Replaces a product's supply terms. An unknown supplier is created without terms.</summary>
    public async Task SaveAsync(ProductSupply supply, CancellationToken cancellation)
    {
        const string Sql = """
            insert into suppliers (supplier_id, name, updated_at, updated_by)
            select @Supplier, @Supplier, @UpdatedAt, @UpdatedBy where @Supplier is not null
            on conflict do nothing;

            insert into supply (product_id, supplier, lead_time_days, lead_time_deviation, cover_days, service_level,
                minimum_quantity, pack_size, unit_cost, policy, order_quantity, last_day, last_day_since,
                shortage_cost, holding_cost, order_cost, updated_at, updated_by)
            values (@ProductId, @Supplier, @LeadTimeDays, @LeadTimeDeviation, @CoverDays, @ServiceLevel,
                @MinimumQuantity, @PackSize, @UnitCost, @Policy, @OrderQuantity, @LastDay, @UpdatedAt, @ShortageCost,
                @HoldingCost, @OrderCost, @UpdatedAt, @UpdatedBy)
            on conflict (product_id) do update
            set supplier = excluded.supplier, lead_time_days = excluded.lead_time_days,
                lead_time_deviation = excluded.lead_time_deviation, unit_cost = excluded.unit_cost,
                policy = excluded.policy, order_quantity = excluded.order_quantity, last_day = excluded.last_day,
                last_day_since = case when supply.last_day = excluded.last_day then supply.last_day_since
                    else excluded.last_day_since end,
                shortage_cost = excluded.shortage_cost, holding_cost = excluded.holding_cost,
                order_cost = excluded.order_cost,
                cover_days = excluded.cover_days, service_level = excluded.service_level,
                minimum_quantity = excluded.minimum_quantity, pack_size = excluded.pack_size,
                updated_at = excluded.updated_at, updated_by = excluded.updated_by;

            insert into supplier_articles (product_id, supplier, article_number, supplier_price, supplier_currency)
            select @ProductId, @Supplier, @ArticleNumber, @SupplierPrice, @SupplierCurrency where @Supplier is not null
            on conflict (product_id, supplier) do update
            set article_number = excluded.article_number, supplier_price = excluded.supplier_price,
                supplier_currency = excluded.supplier_currency
            """;

        await GetRow(supply.ProductId).ChangeAsync(database, Sql, supply, cancellation);
    }

    /// <summary>Sets the unit costs that follow from suppliers' prices and the current exchange rates.</summary>
    public Task ConvertPricesAsync(DateTimeOffset now, CancellationToken cancellation)
    {
        // A row that was saved after this statement began has another updated_at, and is skipped.
        const string Sql = $"""
            update supply set unit_cost = cost
            from (select product_id, updated_at, least(round(supplier_price * rate), 9e18) as cost
                  {Own} join {ExchangeRate.Table} on code = supplier_currency) as priced
            where (supply.product_id, supply.updated_at) = (priced.product_id, priced.updated_at)
              and unit_cost is distinct from cost
            """;

        var (currencies, rates) = ExchangeRate.ToArrays(shop, now);
        return database.ExecuteAsync(Sql, new { currencies, rates }, cancellation);
    }

    private static AuditedRow GetRow(string productId) => new(
        $"product:{productId}",
        $"""
        select supplier, lead_time_days, lead_time_deviation, cover_days, service_level, minimum_quantity, pack_size,
               unit_cost, policy, order_quantity, last_day, shortage_cost, holding_cost, order_cost, article_number,
               supplier_price as supplier_price_in_minor_units, supplier_currency
        {Own} where product_id = @productId
        """,
        "supply");
}
