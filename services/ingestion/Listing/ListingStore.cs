using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Orders;
using Ecom.Ingestion.Products;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Listing;

/// <summary>Stores and publishes whether products are listed, by a person's choice or by inference.</summary>
internal sealed class ListingStore(NpgsqlDataSource database, CorrectionWriter corrections, MoneyConverter money)
{
    private const int MaxEvents = 200_000;
    private const int MaxOrders = 10_000;
    private const int BatchSize = 500;

    private const string Newest = """
        (select kind, subject, occurred_at, body from events
         order by transaction_id desc, position desc limit @MaxEvents) newest
        """;

    /// <summary>The position of the newest event that this process has inferred from, or -1.</summary>
    public long InferredPosition { get; private set; } = -1;

    /// <summary>Returns the position of the newest event, or 0.</summary>
    public Task<long> ReadPositionAsync(CancellationToken cancellation) => database.ExecuteScalarAsync<long>(
        "select position from events order by transaction_id desc, position desc limit 1", null, cancellation);

    /// <summary>Returns the ids that are neither a product nor a group.</summary>
    public Task<List<string>> FindUnknownAsync(string[] ids, CancellationToken cancellation) =>
        database.QueryAsync<string>(
            """
            select id from unnest(@ids) as id
            where not exists (select from products where product_id = id)
                and not exists (select from products where group_id = id)
            """,
            new { ids },
            cancellation);

    /// <summary>Saves a person's choice for products and the variants of groups. Null removes it.</summary>
    /// <returns>The ids of the products whose choice has changed.</returns>
    public async Task<List<string>> ChooseAsync(string[] ids, bool? listed, CancellationToken cancellation)
    {
        const string Sql = """
            select product_id from products
            where (product_id = any(@ids) or group_id = any(@ids)) and listed_choice is distinct from @listed
            order by product_id
            """;

        var changed = new List<string>();
        await corrections.WriteAsync("ingestion", ChangeAllAsync, cancellation);
        return changed;

        async Task<List<ReadEvent>> ChangeAllAsync(NpgsqlConnection connection, ReadEvent cause)
        {
            changed = await connection.QueryAsync<string>(Sql, new { ids, listed }, cancellation);
            var subject = ids is [var id] ? $"product:{id}" : "products";
            await connection.AuditAsync(subject, null, new { ids, listed }, cancellation);
            return await ChangeAsync(
                connection, cause, changed, row => row with { ListedChoice = listed }, cancellation);
        }
    }

    /// <summary>Finds the add-ons and the products that only orders name, and publishes what has changed.</summary>
    public async Task InferAsync(CancellationToken cancellation)
    {
        // A few products that were sent by hand are no catalogue.
        const string HasCatalogue = """
            select count(*) filter (where not is_from_orders) >= least(@MinCatalogue, greatest(1, count(*) / 5))
            from products where active and type = 'goods'
            """;
        const string Outdated = $"""
            select product_id from products
            where (is_from_orders and inference is distinct from 'add_on' and (inference is not null) <> @hasCatalogue)
                or (listing_version < version and (backorders_allowed or not {ProductRow.IsListedSql}))
            """;

        var position = await ReadPositionAsync(cancellation);
        var hasCatalogue =
            await database.ExecuteScalarAsync<bool>(HasCatalogue, new { ProductStore.MinCatalogue }, cancellation);
        var (addOns, ordered) = await ReadAddOnsAsync(cancellation);
        var ids = ordered.Where(row => Infer(row).Inference != row.Inference).Select(row => row.ProductId)
            .Union(await database.QueryAsync<string>(Outdated, new { hasCatalogue }, cancellation));
        foreach (var batch in ids.Chunk(BatchSize))
        {
            await corrections.WriteAsync(
                "ingestion",
                (connection, cause) => ChangeAsync(connection, cause, batch, Infer, cancellation),
                cancellation);
        }

        InferredPosition = position;

        // An add-on stays one after its orders have left the recent events.
        ProductRow Infer(ProductRow row) => row with
        {
            Inference = (addOns.Evaluate(row) ?? row.Inference is ListingReasons.AddOn) ? ListingReasons.AddOn
                : row.IsFromOrders && hasCatalogue ? ListingReasons.OrdersOnly
                : null,
        };
    }

    private async Task<(AddOns AddOns, List<ProductRow> Products)> ReadAddOnsAsync(CancellationToken cancellation)
    {
        const string Baskets = $"""
            select occurred_at, ids, amounts
            from (select * from {Newest} where kind = 'OrderPlaced' limit @MaxOrders) placed, lateral (
                select array_agg(line ->> 'productId') as ids,
                    array_agg(coalesce((line #>> array['unitPrice', 'baseAmount'])::bigint, 0)) as amounts
                from json_array_elements(body::json -> 'lines') as line) lines
            where ids is not null
            """;
        const string Views = $"""
            select subject, count(*), min(occurred_at) from {Newest}
            where kind in ('ProductViewed', 'ProductClicked') and subject is not null group by subject
            """;

        // All variants of an ordered product share its views and its verdict, also those that are no longer ordered.
        const string Products = """
            select product_id, name, group_id, stock, requires_shipping, is_from_orders, inference from products
            where product_id = any(@ids) or group_id in (select group_id from products where product_id = any(@ids))
                or (is_from_orders and not requires_shipping)
            """;

        var limits = new { MaxEvents, MaxOrders };
        var baskets = (await database.QueryAsync<(DateTime, string[], long[])>(Baskets, limits, cancellation))
            .ConvertAll(row => new Basket(row.Item1, row.Item2, row.Item3));
        var views = (await database.QueryAsync<(string, long, DateTime)>(Views, limits, cancellation))
            .ConvertAll(row => new ProductViews(row.Item1, row.Item2, row.Item3));
        string[] ids = [.. baskets.SelectMany(basket => basket.ProductIds).Distinct()];
        var products = await database.QueryAsync<ProductRow>(Products, new { ids }, cancellation);
        return (new AddOns(products, baskets, views), products);
    }

    private async Task<List<ReadEvent>> ChangeAsync(
        NpgsqlConnection connection,
        ReadEvent cause,
        IReadOnlyCollection<string> ids,
        Func<ProductRow, ProductRow> change,
        CancellationToken cancellation)
    {
        var stored = await ProductStore.LockAsync(connection, ids, cancellation);
        return await ProductStore.CorrectAsync(
            connection, ids.Select(id => change(stored[id])), cause, money, cancellation);
    }
}
