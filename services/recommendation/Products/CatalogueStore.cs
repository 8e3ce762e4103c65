using System.Text.Json;
using Dapper;
using Ecom.Contracts.Catalogue;
using Ecom.Messaging.Catalogue;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Products;

/// <summary>
/// Stores the product data that recommendations need in the table <c>products</c>. The highest version wins.
/// </summary>
internal sealed class CatalogueStore(NpgsqlDataSource database) : CatalogueWriter
{
    private const string IsNewStock = """
        (excluded.stock is distinct from products.stock
            or excluded.told_at > products.told_at and excluded.product_id = any(@counted))
        """;

    private const string LeftOver = """
        stock - (
            select coalesce(sum(units), 0)::int from sold_units
            where product_id = sent.product_id and placed_at > sent.told_at)
        """;

    // Locks the rows first, so that concurrent orders are taken into account.
    private const string Lock = $"""
        select {Planner.LookUps};
        select count(*) from (select from products where product_id = any(@ids) order by product_id for update) held
        """;

    // An outdated version can still tell when the product was first on sale.
    private const string Tidy = """
        update products p
        set added_at = least(added_at, sent.changed_at), received_at = least(p.received_at, sent.received_at),
            updated_at = clock_timestamp()
        from unnest(@activeIds, @changedAt, @receivedAt) as sent (product_id, changed_at, received_at)
        where p.product_id = sent.product_id
            and (added_at <= sent.changed_at and p.received_at <= sent.received_at) is not true;
        delete from sold_units s
        where product_id = any(@ids) and placed_at <= (select told_at from products where product_id = s.product_id)
        """;

    private static readonly ProductColumn[] _rules =
    [
        new("told_at", Updated: $"case when {IsNewStock} then excluded.told_at else products.told_at end"),
        new("left_over", LeftOver, $"case when {IsNewStock} then excluded.left_over else products.left_over end"),
        new("added_at", Updated: "products.added_at"),
        new("received_at", Updated: "products.received_at"),
        new("updated_at", "clock_timestamp()", "clock_timestamp()"),
    ];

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

    protected override Task WriteAsync(IReadOnlyList<ProductChanged> products, CancellationToken cancellation)
    {
        var (upsert, rows) = ProductTable.Upsert(
            from product in products
            let entry = CatalogueProduct.From(product)
            select new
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
                AddedAt = product.Active ? product.ChangedAt : (DateTimeOffset?)null,
                ReceivedAt = product.Active ? product.ReceivedAt : (DateTimeOffset?)null,
                entry.GroupId,
                product.GroupName,
                Details = JsonElement.Parse(entry.Details),
                entry.DescriptionTerms,
                entry.OtherCategories,
                product.ImageUrl,
                product.Url,
                entry.Attributes,
            },
            rules: _rules);
        ProductChanged[] active = [.. products.Where(product => product.Active)];
        var arguments = new
        {
            rows,
            ids = products.Select(product => product.ProductId).ToArray(),
            counted = products.Where(one => one.StockReportedAt is not null).Select(one => one.ProductId).ToArray(),
            activeIds = Array.ConvertAll(active, product => product.ProductId),
            changedAt = Array.ConvertAll(active, product => product.ChangedAt.UtcDateTime),
            receivedAt = Array.ConvertAll(active, product => product.ReceivedAt.UtcDateTime),
        };
        return database.ExecuteAsync($"{Lock}; {upsert}; {Tidy}", arguments, cancellation);
    }
}
