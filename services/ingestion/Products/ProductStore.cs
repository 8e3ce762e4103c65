using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Catalogue;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Products;

/// <summary>
/// Stores the master catalogue in the table <c>products</c>. A product's version increases only when the product
/// changes.
/// </summary>
internal static class ProductStore
{
    // A sender of a complete product with a new price repeats the old stock, so an unchanged stock counts as a new
    // report only if nothing else changed.
    private const string IsDescribedAgain = """
        (p.name, p.brand, p.category, p.price_minor, p.price_currency, p.active, p.available_from, p.available_until,
            p.attributes, p.cost_minor, p.cost_currency)
        is distinct from (excluded.name, excluded.brand, excluded.category, excluded.price_minor,
            excluded.price_currency, excluded.active, excluded.available_from, excluded.available_until,
            excluded.attributes, excluded.cost_minor, excluded.cost_currency)
        """;

    // Writes the products that differ from their rows, and returns the versions of all products, changed or not.
    private const string Upsert = $"""
        with incoming as (
            select * from unnest(@Ids, @EventIds, @Names, @Brands, @Categories, @Prices, @Currencies, @Stocks,
                    @StocksToldAt, @Actives, @ChangedAt, @Froms, @Untils, @Attributes, @Costs, @CostCurrencies)
                as i (product_id, event_id, name, brand, category, price_minor, price_currency, stock,
                    stock_told_at, active, changed_at, available_from, available_until, attributes, cost_minor,
                    cost_currency)
        ),
        changed as (
            insert into products as p (product_id, version, event_id, name, brand, category, price_minor,
                price_currency, stock, stock_told_at, active, changed_at, available_from, available_until,
                attributes, cost_minor, cost_currency)
            select product_id, 1, event_id, name, brand, category, price_minor, price_currency, stock,
                stock_told_at, active, changed_at, available_from, available_until, attributes::jsonb, cost_minor,
                cost_currency
            from incoming order by product_id
            on conflict (product_id) do update
            set version = p.version + 1, event_id = excluded.event_id, name = excluded.name,
                brand = excluded.brand, category = excluded.category, price_minor = excluded.price_minor,
                price_currency = excluded.price_currency, stock = excluded.stock, active = excluded.active,
                stock_told_at = case
                    when p.stock is distinct from excluded.stock then excluded.changed_at
                    when {IsDescribedAgain} and p.product_id <> all(@restocked) then p.stock_told_at
                    else greatest(p.stock_told_at, excluded.stock_told_at) end,
                changed_at = excluded.changed_at, available_from = excluded.available_from,
                available_until = excluded.available_until, attributes = excluded.attributes,
                cost_minor = excluded.cost_minor, cost_currency = excluded.cost_currency
            where p.stock is distinct from excluded.stock or {IsDescribedAgain}
                or excluded.stock_told_at > coalesce(p.stock_told_at, p.changed_at)
            returning p.product_id, p.version, p.event_id, p.stock_told_at
        )
        select product_id, version, event_id, stock_told_at as stock_reported_at from changed
        union all
        select p.product_id, p.version, p.event_id, p.stock_told_at from products p join incoming using (product_id)
        where product_id not in (select product_id from changed)
        """;

    /// <summary>
    /// Completes partial changes (one per product id) with the stored values, and drops those that still have no name.
    /// The rows stay locked until the transaction ends.
    /// </summary>
    public static async Task<IReadOnlyList<ProductChanged>> CompleteAsync(
        NpgsqlConnection connection,
        IReadOnlyCollection<ReadEvent> changes,
        MoneyConverter money,
        CancellationToken cancellation)
    {
        const string Sql = """
            select product_id, name, brand, category, price_minor, price_currency, cost_minor, cost_currency, stock,
                active, available_from, available_until, attributes::text as attributes
            from products where product_id = any(@ids) order by product_id for update
            """;

        var ids = changes.Where(change => change.Stated is not null)
            .Select(change => ((ProductChanged)change.Message!).ProductId).ToArray();
        var stored = ids.Length == 0 ? [] : (await connection.QueryAsync<StoredProduct>(
            Sql, new { ids }, cancellation)).ToDictionary(product => product.ProductId);
        return
        [
            .. changes.Select(change => (Change: (ProductChanged)change.Message!, change.Stated))
                .Select(one => one.Stated is null
                    ? one.Change
                    : stored.GetValueOrDefault(one.Change.ProductId)?.With(one.Change, one.Stated, money)
                        ?? one.Change)
                .Where(change => change.Name.Length > 0),
        ];
    }

    /// <summary>Writes products, each id once, in the open transaction.</summary>
    /// <param name="connection">A connection with an open transaction.</param>
    /// <param name="products">The products as they are now.</param>
    /// <param name="restocked">The ids of the products whose partial update included the stock.</param>
    /// <param name="cancellation">The cancellation token.</param>
    /// <returns>
    /// The version and event of each product's last change, by product id. It is an earlier event if nothing changed.
    /// </returns>
    public static async Task<IReadOnlyDictionary<string, ProductVersion>> WriteAsync(
        NpgsqlConnection connection,
        IReadOnlyCollection<ProductChanged> products,
        string[] restocked,
        CancellationToken cancellation)
    {
        var rows = await connection.QueryAsync<ProductVersion>(
            Upsert,
            new
            {
                Ids = products.Select(p => p.ProductId).ToArray(),
                EventIds = products.Select(p => p.EventId).ToArray(),
                Names = products.Select(p => p.Name).ToArray(),
                Brands = products.Select(p => p.Brand).ToArray(),
                Categories = products.Select(p => p.Category).ToArray(),
                Prices = products.Select(p => p.Price?.Amount).ToArray(),
                Currencies = products.Select(p => p.Price?.Currency).ToArray(),
                Stocks = products.Select(p => p.Stock).ToArray(),
                StocksToldAt = products.Select(p => p.StockReportedAt).ToArray(),
                Actives = products.Select(p => p.Active).ToArray(),
                ChangedAt = products.Select(p => p.ChangedAt).ToArray(),
                Froms = products.Select(p => p.AvailableFrom).ToArray(),
                Untils = products.Select(p => p.AvailableUntil).ToArray(),
                Attributes = products
                    .Select(p => p.Attributes is null ? null : JsonSerializer.Serialize(p.Attributes)).ToArray(),
                Costs = products.Select(p => p.Cost?.Amount).ToArray(),
                CostCurrencies = products.Select(p => p.Cost?.Currency).ToArray(),
                restocked,
            },
            cancellation);
        return rows.ToDictionary(row => row.ProductId);
    }
}

/// <summary>A product's last change.</summary>
internal sealed record ProductVersion
{
    public required string ProductId { get; init; }

    public required long Version { get; init; }

    public required Guid EventId { get; init; }

    /// <summary>When its stock was last reported, or null if that is unknown.</summary>
    public required DateTimeOffset? StockReportedAt { get; init; }
}

/// <summary>A product as it was last sent.</summary>
internal sealed record StoredProduct
{
    public required string ProductId { get; init; }

    public required string Name { get; init; }

    public required string? Brand { get; init; }

    public required string? Category { get; init; }

    public required long? PriceMinor { get; init; }

    public required string? PriceCurrency { get; init; }

    public required long? CostMinor { get; init; }

    public required string? CostCurrency { get; init; }

    public required int? Stock { get; init; }

    public required bool Active { get; init; }

    public required DateTimeOffset? AvailableFrom { get; init; }

    public required DateTimeOffset? AvailableUntil { get; init; }

    public required string? Attributes { get; init; }

    /// <summary>Applies a partial change to the stored product.</summary>
    public ProductChanged With(ProductChanged change, IReadOnlySet<string> provided, MoneyConverter money)
    {
        T Pick<T>(string name, T changed, T stored) => provided.Contains(name) ? changed : stored;
        Money? Amount(long? minor, string? currency) =>
            minor is not null && currency is not null && money.Rate(currency, change.ChangedAt) is { } rate
                ? money.ToMoney(minor.Value, currency, rate)
                : null;
        return change with
        {
            Name = Pick("name", change.Name, Name),
            Brand = Pick("brand", change.Brand, Brand),
            Category = Pick("category", change.Category, Category),
            Price = Pick("price", change.Price, Amount(PriceMinor, PriceCurrency)),
            Cost = Pick("cost", change.Cost, Amount(CostMinor, CostCurrency)),
            Stock = Pick("stock", change.Stock, Stock),
            Active = Pick("active", change.Active, Active),
            AvailableFrom = Pick("available_from", change.AvailableFrom, AvailableFrom),
            AvailableUntil = Pick("available_until", change.AvailableUntil, AvailableUntil),
            Attributes = Pick(
                "attributes",
                change.Attributes,
                Attributes is null ? null : JsonSerializer.Deserialize<Dictionary<string, string>>(Attributes)),
        };
    }
}
