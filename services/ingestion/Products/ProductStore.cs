using System.Text.Json;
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
    /// <summary>This many products are a catalogue, however many others only orders name.</summary>
    public const int MinCatalogue = 20;

    private const string Columns = """
        version, event_id, name, names, type, group_id, group_name, options, brand, category, other_categories,
        description, image_url, url, price_minor, price_currency, cost_minor, cost_currency, stock, stock_told_at,
        stock_reports, active, available_from, available_until, attributes, components, changed_at, field_times,
        is_undone, aliases, listed_choice, listed, inference, listing_version, is_from_orders, requires_shipping,
        backorders_allowed, display_price_minor, default_currency
        """;

    private const string Upsert = $"""
        insert into products as p (product_id, {Columns})
        select product_id, {Columns} from jsonb_populate_recordset(null::products, @rows::jsonb)
        on conflict (product_id) do update
        set ({Columns}) = (select {Columns} from (select excluded.*) as sent),
            index_position = case
                when (p.group_id, p.type, p.aliases)
                    is distinct from (excluded.group_id, excluded.type, excluded.aliases)
                then excluded.index_position else p.index_position end
        """;

    /// <summary>
    /// Applies the products among the open events, in order and in the open transaction. Settles those that are
    /// rejected or change nothing, and gives the others their complete product.
    /// </summary>
    public static async Task WriteAsync(
        NpgsqlConnection connection,
        IReadOnlyList<PendingEvent> events,
        MoneyConverter money,
        CancellationToken cancellation)
    {
        var changes = events.Where(one => one is { IsOpen: true, Read.Message: ProductChanged })
            .Select(one => (Event: one, Sent: (ProductChanged)one.Read.Message!)).ToArray();
        if (changes.Length == 0)
        {
            return;
        }

        var ids = changes.Select(change => change.Sent)
            .SelectMany(sent => (sent.Components ?? []).Select(part => part.ProductId).Append(sent.ProductId));
        var products = await LockAsync(connection, ids, cancellation);
        var added = changes.Select(change => change.Sent).Where(sent => !products.ContainsKey(sent.ProductId));
        var choices = await ReadGroupChoicesAsync(connection, added, cancellation);
        var isUnlisted = changes.Any(one => one.Event.Read.ProductUpdate!.IsFromOrders)
            && await HasCatalogueAsync(connection, cancellation);
        var modified = new HashSet<string>();
        foreach (var (pending, sent) in changes)
        {
            var stored = products.GetValueOrDefault(sent.ProductId) ?? new ProductRow
            {
                ProductId = sent.ProductId,
                Name = sent.Name,
                ListedChoice = choices.GetValueOrDefault(sent.Group ?? ""),

                // ListingJob would find the same, and publish the product a second time.
                Inference = isUnlisted && pending.Read.ProductUpdate!.IsFromOrders ? ListingReasons.OrdersOnly : null,
            };
            var next = new ProductMerge(stored, sent, pending.Read.ProductUpdate!).Apply(out var hasNewDetails);
            if (ProductRules.Check(next, products) is { } rejection)
            {
                pending.Settle(new EventOutcome(OutcomeStatus.Rejected, sent.EventId, rejection));
                continue;
            }

            if (next.Version > stored.Version)
            {
                var product = next.ToMessage(sent, money);
                var isStockOnly = !hasNewDetails && HaveSameAmounts(product, stored.ToMessage(sent, money));
                pending.Product = product with { IsStockOnly = isStockOnly };
            }
            else
            {
                pending.Settle(new EventOutcome(OutcomeStatus.Duplicate, stored.EventId));
            }

            // A duplicate can still confirm values at a later time, which an older update must not overwrite.
            if (next.Version > stored.Version || !ProductRow.AreEqual(next, stored))
            {
                products[next.ProductId] = next;
                modified.Add(next.ProductId);
            }
        }

        await SaveAsync(connection, modified.Select(id => products[id]), cancellation);
    }

    /// <summary>Stores locked products as new versions, and returns the events that publish them.</summary>
    public static async Task<List<ReadEvent>> CorrectAsync(
        NpgsqlConnection connection,
        IEnumerable<ProductRow> products,
        ReadEvent cause,
        MoneyConverter money,
        CancellationToken cancellation)
    {
        var rows = products
            .Select(row => row with { Version = row.Version + 1, EventId = Guid.CreateVersion7(cause.ReceivedAt) })
            .ToList();
        await SaveAsync(connection, rows, cancellation);
        return rows.ConvertAll(row => cause with
        {
            EventId = row.EventId,
            Kind = nameof(ProductChanged),
            Message = row.ToMessage(cause.ReceivedAt, money),
        });
    }

    private static Task<bool> HasCatalogueAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Sql = """
            select count(*) = @MinCatalogue
            from (select from products where active and type = 'goods' and not is_from_orders limit @MinCatalogue) sent
            """;

        return connection.ExecuteScalarAsync<bool>(Sql, new { MinCatalogue }, cancellation);
    }

    // A later report converts a foreign price at a later rate.
    private static bool HaveSameAmounts(ProductChanged left, ProductChanged right) =>
        (left.Price, left.DisplayPrice, left.Cost) == (right.Price, right.DisplayPrice, right.Cost);

    // A new variant takes the choice that a person has made for all others of its group.
    private static async Task<Dictionary<string, bool?>> ReadGroupChoicesAsync(
        NpgsqlConnection connection, IEnumerable<ProductChanged> added, CancellationToken cancellation)
    {
        const string Sql = """
            select group_id, bool_and(listed_choice) from products where group_id = any(@groups)
            group by group_id having count(listed_choice) = count(*) and count(distinct listed_choice) = 1
            """;

        string[] groups = [.. added.Select(product => product.Group).OfType<string>().Distinct()];
        return groups is [] ? []
            : (await connection.QueryAsync<(string, bool?)>(Sql, new { groups }, cancellation)).ToDictionary();
    }

    private static Task SaveAsync(
        NpgsqlConnection connection, IEnumerable<ProductRow> products, CancellationToken cancellation)
    {
        var rows = JsonSerializer.Serialize(products, ProductRow.Json);
        return connection.ExecuteAsync(Upsert, new { rows }, cancellation);
    }

    // Reads the products and everything that they contain. The lock covers the whole catalogue, because row locks
    // protect neither a new product nor two bundles that are put into each other.
    public static async Task<Dictionary<string, ProductRow>> LockAsync(
        NpgsqlConnection connection, IEnumerable<string> ids, CancellationToken cancellation)
    {
        const string Lock = "select pg_advisory_xact_lock('products'::regclass::oid::bigint)";
        const string Sql = $"""
            with recursive needed (id) as (
                select unnest(@ids)
                union
                select part ->> 'product_id'
                from needed, jsonb_array_elements((select components from products where product_id = id)) as part
            )
            {ProductRow.Select} from products p where product_id = any(array(select id from needed))
            """;

        await connection.ExecuteAsync(Lock, null, cancellation);
        var rows = await connection.QueryAsync<(string, DateTime?, DateTime?)>(
            Sql, new { ids = ids.ToArray() }, cancellation);
        return rows.Select(ProductRow.Parse).ToDictionary(row => row.ProductId);
    }
}
