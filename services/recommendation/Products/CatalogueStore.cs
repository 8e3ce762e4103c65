using System.Text;
using Dapper;
using Ecom.Contracts.Catalogue;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Products;

/// <summary>
/// Stores the product data that recommendations need in the table <c>products</c>. The highest version wins.
/// </summary>
internal sealed class CatalogueStore(NpgsqlDataSource database)
{
    private const string IsNewStock = """
        (excluded.stock is distinct from products.stock or excluded.told_at > products.told_at
            and excluded.product_id in (select product_id from sent where is_counted))
        """;

    // Locks the rows first, so that concurrent orders are taken into account.
    private const string Upsert = $"""
        select {Planner.LookUps};
        select count(*) from (select from products where product_id = any(@ids) order by product_id for update) held;
        with sent as (
            select * from json_to_recordset(@rows::json) as sent (
                product_id text, version bigint, name text, brand text, category text, price bigint, currency text,
                stock int, active boolean, group_name text, details text, available_from timestamptz,
                available_until timestamptz, attributes text[], group_id text, other_categories text[], image_url text,
                url text, told_at timestamptz, is_counted boolean, description_terms int[], changed_at timestamptz,
                received_at timestamptz, listed boolean, backorders_allowed boolean, display_price bigint)
        )
        insert into products (
            product_id, version, name, brand, category, price, currency, stock, active, group_name, details,
            available_from, available_until, attributes, group_id, other_categories, image_url, url, told_at, left_over,
            description_terms, added_at, received_at, listed, backorders_allowed, display_price, listing_version)
        select product_id, version, name, brand, category, price, currency, stock, active, group_name, details::json,
            available_from, available_until, attributes, group_id, other_categories, image_url, url, told_at,
            stock - (
                select coalesce(sum(units), 0)::int from sold_units
                where product_id = sent.product_id and placed_at > sent.told_at),
            description_terms, case when active then changed_at end, case when active then received_at end,
            listed, backorders_allowed, display_price, version
        from sent
        order by product_id
        on conflict (product_id) do update
        set version = excluded.version, name = excluded.name, brand = excluded.brand, category = excluded.category,
            price = excluded.price, currency = excluded.currency, stock = excluded.stock, active = excluded.active,
            available_from = excluded.available_from, available_until = excluded.available_until,
            attributes = excluded.attributes, group_id = excluded.group_id, image_url = excluded.image_url,
            url = excluded.url, other_categories = excluded.other_categories, updated_at = clock_timestamp(),
            group_name = excluded.group_name, details = excluded.details,
            description_terms = excluded.description_terms, listed = excluded.listed,
            backorders_allowed = excluded.backorders_allowed, display_price = excluded.display_price,
            listing_version = excluded.version,
            told_at = case when {IsNewStock} then excluded.told_at else products.told_at end,
            left_over = case when {IsNewStock} then excluded.left_over else products.left_over end
        where products.version < excluded.version;
        update products p
        set added_at = least(added_at, sent.changed_at), received_at = least(p.received_at, sent.received_at),
            updated_at = clock_timestamp()
        from unnest(@activeIds, @changedAt, @receivedAt) as sent (product_id, changed_at, received_at)
        where p.product_id = sent.product_id
            and (added_at <= sent.changed_at and p.received_at <= sent.received_at) is not true;
        delete from sold_units s
        where product_id = any(@ids) and placed_at <= (select told_at from products where product_id = s.product_id);
        """;

    private readonly MessageBatcher<ProductChanged> _batches = UpsertBatches.Create<ProductChanged>(
        product => product.ProductId, (products, cancellation) => WriteAsync(database, products, cancellation));

    /// <summary>Stores a product together with others that arrive at the same time.</summary>
    public Task UpsertAsync(ProductChanged product, CancellationToken cancellation) =>
        _batches.WriteAsync(product, cancellation);

    /// <summary>Returns the products changed since the given database time, and the current database time.</summary>
    public async Task<(List<(string ProductId, DateTime UpdatedAt)> Changed, DateTimeOffset Now)> ReadChangedAsync(
        DateTimeOffset since, CancellationToken cancellation)
    {
        const string Sql = """
            select clock_timestamp();
            select product_id, updated_at from products where updated_at >= @since
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var results = await connection.QueryMultipleAsync(Sql, new { since }, cancellation);
        var now = await results.ReadSingleAsync<DateTime>();
        return ((await results.ReadAsync<(string, DateTime)>()).AsList(), new DateTimeOffset(now));
    }

    public Task<List<CatalogueProduct>> ReadAsync(string[] ids, CancellationToken cancellation)
    {
        const string Sql = """
            select product_id, version, name, brand, category, price, currency, stock, active,
                   available_from, available_until, attributes, group_id, other_categories, image_url, url,
                   group_name, convert_to(details::text, 'UTF8') as details, description_terms,
                   listed, backorders_allowed, display_price,
                   coalesce(left_over <= 0, false) as sold_out, added_at, received_at
            from products
            where product_id = any(@ids)
            """;

        return database.QueryAsync<CatalogueProduct>(Sql, new { ids }, cancellation);
    }

    private static Task WriteAsync(
        NpgsqlDataSource database, IReadOnlyList<ProductChanged> products, CancellationToken cancellation)
    {
        ProductChanged[] active = [.. products.Where(product => product.Active)];
        var arguments = new
        {
            ids = products.Select(product => product.ProductId).ToArray(),
            rows = JsonRows.Serialize(products.Select(ToRow)),
            activeIds = Array.ConvertAll(active, product => product.ProductId),
            changedAt = Array.ConvertAll(active, product => product.ChangedAt.UtcDateTime),
            receivedAt = Array.ConvertAll(active, product => product.ReceivedAt.UtcDateTime),
        };
        return database.ExecuteAsync(Upsert, arguments, cancellation);
    }

    private static object ToRow(ProductChanged product)
    {
        var entry = CatalogueProduct.From(product);
        return new
        {
            product.ProductId,
            product.Version,
            product.Name,
            product.Brand,
            product.Category,
            entry.Price,
            entry.Currency,
            product.Stock,
            product.Active,
            product.Listed,
            product.BackordersAllowed,
            DisplayPrice = product.DisplayPrice?.BaseAmount,
            product.AvailableFrom,
            product.AvailableUntil,
            ToldAt = product.StockReportedAt ?? product.ChangedAt,
            IsCounted = product.StockReportedAt is not null,
            product.ChangedAt,
            product.ReceivedAt,
            entry.GroupId,
            product.GroupName,
            Details = Encoding.UTF8.GetString(entry.Details!),
            entry.DescriptionTerms,
            entry.OtherCategories,
            product.ImageUrl,
            product.Url,
            entry.Attributes,
        };
    }
}
