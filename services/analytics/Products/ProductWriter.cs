using Ecom.Analytics.Tables;
using Ecom.Contracts.Catalogue;
using Ecom.Messaging.Catalogue;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Products;

/// <summary>Writes <c>products</c> and <c>product_history</c>, and corrects the costs of earlier sales.</summary>
internal static class ProductWriter
{
    /// <summary>Writes the messages in the open transaction.</summary>
    public static async Task WriteAsync(
        NpgsqlConnection connection, IEnumerable<ProductChanged> messages, CancellationToken cancellation)
    {
        ProductChanged[] products = [.. messages.OrderBy(product => product.Version)];
        if (products.Length == 0)
        {
            return;
        }

        var stored = await ReadAsync(connection, products, cancellation);
        var histories = stored.ToLookup(range => range.ProductId);
        var ranges = new List<VersionRange>();
        var costs = new List<(string Product, DateTime From)>();
        foreach (var versions in products.GroupBy(product => product.ProductId))
        {
            var history = new ProductHistory(histories[versions.Key]);
            foreach (var version in versions)
            {
                history.Add(version);
            }

            ranges.AddRange(history.Ranges);
            if (history.CostChangedFrom is { } from)
            {
                costs.Add((versions.Key, from));
            }
        }

        await using var batch = new NpgsqlBatch(connection) { Timeout = Timeouts.LongSeconds };
        AddProducts(batch, [.. products.GroupBy(product => product.ProductId, (_, versions) => versions.Last())]);
        AddHistory(batch, [.. stored.Except(ranges)], [.. ranges.Except(stored)]);
        AddCosts(batch, [.. costs]);
        await batch.ExecuteNonQueryAsync(cancellation);
    }

    private static Task<List<VersionRange>> ReadAsync(
        NpgsqlConnection connection, ProductChanged[] products, CancellationToken cancellation)
    {
        const string Sql = """
            select h.*
            from unnest(@ids, @versions) as sent (id, version), lateral (
                select product_id, version, coalesce(last_version, version) as last_version, changed_at, price, cost,
                    in_stock, active
                from product_history
                where product_id = sent.id and version >= (
                    select coalesce(max(version), 0) from product_history
                    where product_id = sent.id and version < sent.version)
                order by version) h
            """;

        ProductChanged[] oldest = [.. products.DistinctBy(product => product.ProductId)];
        var ids = Array.ConvertAll(oldest, product => product.ProductId);
        var versions = Array.ConvertAll(oldest, product => product.Version);
        return connection.QueryAsync<VersionRange>(Sql, new { ids, versions }, cancellation);
    }

    private static void AddProducts(NpgsqlBatch batch, ProductChanged[] products)
    {
        var (sql, rows) = ProductTable.Upsert(
            products.Select(product => new
            {
                product.ProductId,
                product.Version,
                product.Name,
                Category = product.Category ?? "",
                Brand = product.Brand ?? "",
                GroupId = product.Group ?? product.ProductId,
                GroupName = product.Group is null ? product.Name : product.GroupName ?? product.Group,
            }),
            parameter: "$1");
        batch.Add(sql, new NpgsqlParameter<string> { TypedValue = rows });
    }

    private static void AddHistory(NpgsqlBatch batch, VersionRange[] removed, VersionRange[] added)
    {
        batch.Add(
            "delete from product_history where (product_id, version) in (select * from unnest($1, $2))",
            removed.Column(range => range.ProductId),
            removed.Column(range => range.Version));
        batch.Add(
            """
            insert into product_history (product_id, version, last_version, changed_at, price, cost, in_stock, active)
            select * from unnest($1, $2, $3, $4, $5, $6, $7, $8)
            """,
            added.Column(range => range.ProductId),
            added.Column(range => range.Version),
            added.Column(range => range.LastVersion),
            added.Column(range => range.ChangedAt),
            added.Column(range => range.Price),
            added.Column(range => range.Cost),
            added.Column(range => range.InStock),
            added.Column(range => range.Active));
    }

    private static void AddCosts(NpgsqlBatch batch, (string Product, DateTime From)[] changes)
    {
        const string Sql = """
            with priced as materialized (
                select l.sale_id, l.product_id, l.cost as old, l.gross - l.discounts - l.refunds as net,
                    (coalesce(l.quantity, l.units)
                        * (select cost from catalogue_cost(l.product_id, l.costed_at)))::bigint as cost
                from unnest($1, $2) as changed (product_id, since)
                join sale_lines l on l.product_id = changed.product_id and l.costed_at >= changed.since
            ), corrected as (
                update sale_lines l set cost = p.cost
                from priced p
                where (l.sale_id, l.product_id) = (p.sale_id, p.product_id) and p.cost is distinct from p.old
                returning p.*
            )
            update sales s
            set cost = s.cost + c.cost, costed_sales = costed_sales + c.net, costed_lines = costed_lines + c.lines
            from (
                select sale_id, sum(cost - coalesce(old, 0)) as cost, count(*) - count(old) as lines,
                    coalesce(sum(net) filter (where old is null), 0) as net
                from corrected group by sale_id) c
            where s.sale_id = c.sale_id
            """;

        if (changes.Length > 0)
        {
            batch.Add(Sql, changes.Column(change => change.Product), changes.Column(change => change.From));
        }
    }
}
