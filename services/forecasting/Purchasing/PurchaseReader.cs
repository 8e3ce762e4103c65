using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Forecasting.Purchasing;

/// <summary>Reads purchase orders, and the defaults for new ones.</summary>
internal sealed class PurchaseReader(
    NpgsqlDataSource database, Shop shop, IOptions<ForecastingOptions> options, TimeProvider clock)
{
    /// <summary>A line's expected day in <c>@zone</c>. A date without a time is stored as midnight in UTC.</summary>
    public const string ExpectedOn = """
        (expected_at at time zone
            case when expected_at = date_trunc('day', expected_at, 'UTC') then 'UTC' else @zone end)::date
        """;

    public const string LastAddress = """
        select delivery_address from purchase_order_headers where delivery_address is not null
        order by placed_at desc, number desc limit 1
        """;

    private const string IsOpen = "cancelled_at is null and received_quantity < quantity";
    private const string IsLate = $"{IsOpen} and {ExpectedOn} < @today";
    private const string Lines = "from purchase_order_lines as line join purchase_orders using (order_id)";
    private const string OwnLines = $"{Lines} where header_id = header.header_id";

    public static SortFields<string> SortFields { get; } = new(
        ("placedAt", "placed_at"),
        ("number", "lower(number)"),
        ("expectedOn", $"(select min(expected_at) {OwnLines} and {IsOpen})"),
        ("baseValue", $"""
            minor_rate * (select sum(coalesce(unit_price, unit_cost)::numeric
                * case when cancelled_at is null then quantity else received_quantity end) {OwnLines})
            """));

    /// <summary>Returns the ID of the order with this number or ID, or with a line of this ID.</summary>
    public static Task<Guid?> FindIdAsync(NpgsqlConnection connection, string key, CancellationToken cancellation) =>
        connection.ExecuteScalarAsync<Guid?>(
            """
            select coalesce(
                (select header_id from purchase_order_headers where header_id = @id),
                (select header_id from purchase_order_lines where order_id = @id),
                (select header_id from purchase_order_headers where lower(number) = lower(@key)))
            """,
            new { key, id = Guid.TryParse(key, out var id) ? id : (Guid?)null },
            cancellation);

    public async Task<Purchase?> FindAsync(string key, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await FindIdAsync(connection, key, cancellation) is { } id
            ? (await ReadAsync(connection, [id], cancellation))[0]
            : null;
    }

    /// <summary>Returns a page of orders, by default newest first.</summary>
    public async Task<IReadOnlyList<Purchase>> ReadAsync(
        StockFilter filter, int skip, int count, CancellationToken cancellation)
    {
        var sort = filter.Sort is null or "-placedAt" ? "placed_at desc" : SortFields.ToSql(filter.Sort);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var ids = await connection.QueryAsync<Guid>(
            $"select header_id {ToSql(filter)} order by {sort}, number desc offset @skip limit @count",
            GetArguments(filter, skip, count),
            cancellation);
        return await ReadAsync(connection, [.. ids], cancellation);
    }

    public async Task<List<Purchase>> ReadAsync(NpgsqlConnection connection, Guid[] ids, CancellationToken cancellation)
    {
        const string Headers = $"""
            select header_id as order_id, number, supplier, coalesce(name, supplier) as supplier_name,
                   address as supplier_address, placed_at, placed_by, minor_rate, delivery_address, note, is_imported,
                   coalesce(header.currency, @BaseCurrency) as currency,
                   case when code = header.currency then minimum_order_value
                        else round(minimum_order_value * rate / minor_rate)::bigint end as minimum_order_value
            from unnest(@ids) with ordinality as wanted (header_id, place)
            join purchase_order_headers as header using (header_id)
            left join lateral (
                select name, address, currency, minimum_order_value
                from suppliers left join supplier_details using (supplier_id)
                where supplier_id = supplier limit 1) as details on true
            left join {ExchangeRate.Table} on code = coalesce(details.currency, @BaseCurrency)
            order by place
            """;
        const string AllLines = $"""
            select header_id, order_id as line_id, position, product_id, name, quantity, received_quantity, unit_cost,
                   coalesce(line.article_number, article.article_number) as article_number,
                   coalesce(unit_price, unit_cost) as unit_price, {ExpectedOn} as expected_on, {IsLate} as late,
                   cancelled_at is not null as cancelled,
                   (select string_agg(key || ': ' || value, ', ' order by key)
                    from jsonb_each_text(nullif(options, 'null'))) as variant
            {Lines}
            left join products using (product_id)
            left join supplier_articles as article using (product_id, supplier)
            where header_id = any(@ids)
            order by position
            """;

        var now = clock.GetUtcNow();
        var (currencies, rates) = ExchangeRate.ToArrays(shop, now);
        var orders = await connection.QueryAsync<Purchase>(
            Headers, new { ids, shop.BaseCurrency, currencies, rates }, cancellation);
        var lines = await connection.QueryAsync<PurchaseLine>(
            AllLines, new { ids, zone = shop.TimeZone.Id, today = shop.GetDay(now) }, cancellation);
        var byOrder = lines.ToLookup(line => line.HeaderId);
        return orders.ConvertAll(order => order with { Lines = [.. byOrder[order.OrderId]] });
    }

    public Task<long> CountAsync(StockFilter filter, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<long>($"select count(*) {ToSql(filter)}", GetArguments(filter), cancellation);

    public Task<string?> FindLastAddressAsync(CancellationToken cancellation) =>
        database.ExecuteScalarAsync<string>(LastAddress, null, cancellation);

    /// <summary>Returns the terms of those products that are in the catalogue or were sold.</summary>
    public async Task<Dictionary<string, PurchaseTerms>> ReadTermsAsync(
        IEnumerable<string> productIds, CancellationToken cancellation)
    {
        const string Sql = $"""
            select product_id, name, supplier, article_number, supplier_price, supplier_currency,
                   coalesce(unit_cost, cost) as unit_cost, coalesce(lead_time_days, @LeadTimeDays) as lead_time_days
            from unnest(@ids) as wanted (product_id)
            left join products using (product_id)
            left join ({SupplyStore.Terms}) as terms using (product_id)
            where version is not null
               or (select true from order_lines where product_id = wanted.product_id limit 1)
            """;

        var rows = await database.QueryAsync<PurchaseTerms>(
            Sql, new { ids = productIds.Distinct().ToArray(), options.Value.LeadTimeDays }, cancellation);
        return rows.ToDictionary(row => row.ProductId);
    }

    private static string ToSql(StockFilter filter)
    {
        const string Search = $"""
            (search_form(number) {TextSearch.HasAllWords} or header_id in (
                select header_id {Lines} left join products using (product_id)
                where search_form(concat_ws(' ', {SearchQuery.Text}, article_number)) {TextSearch.HasAllWords}))
            """;

        string[] conditions =
        [
            filter.Supplier is null ? "true" : "supplier = @Supplier",
            filter.Search is null ? "true" : Search,
            Has("product_id = @ProductId", filter.ProductId is null ? null : true),
            Has(IsLate, filter.Late),
            Has(IsOpen, filter.Open),
            filter.State switch
            {
                null => "true",
                "placed" or "partly_received" => Has(IsOpen, true)
                    + $" and (select bool_or(received_quantity > 0) {OwnLines}) = (@State <> 'placed')",
                _ => Has(IsOpen, false)
                    + $" and (select bool_or(cancelled_at is null) {OwnLines}) = (@State = 'received')",
            },
        ];
        return $"from purchase_order_headers as header where {string.Join(" and ", conditions)}";

        // PostgreSQL overestimates the open lines, and would scan all orders for a join.
        static string Has(string line, bool? isWanted) => isWanted switch
        {
            null => "true",
            true => $"""
                header_id = any(array(
                    select (select header_id from purchase_order_lines where order_id = found.order_id)
                    from purchase_orders as found where {line}))
                """,
            false => $"not exists (select {OwnLines} and {line})",
        };
    }

    private object GetArguments(StockFilter filter, int skip = 0, int count = 0) => new
    {
        filter.State,
        filter.Supplier,
        filter.Search,
        filter.ProductId,
        skip,
        count,
        zone = shop.TimeZone.Id,
        today = shop.GetDay(clock.GetUtcNow()),
    };
}
