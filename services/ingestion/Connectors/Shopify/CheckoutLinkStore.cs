using Ecom.Ingestion.Connectors.Deliveries;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Orders;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Connectors.Shopify;

/// <summary>Gives an order the browser whose pixel reported its checkout, whichever of the two came first.</summary>
/// <remarks>Anyone can send that event, so it only attributes the order. It joins no browser with a customer.</remarks>
internal sealed class CheckoutLinkStore(NpgsqlDataSource database, CorrectionWriter corrections, TimeProvider clock)
{
    private static readonly TimeSpan _maxDelay = TimeSpan.FromDays(1);
    private static readonly TimeSpan _maxDistance = TimeSpan.FromHours(1);

    public async Task LinkAsync(Connector connector, CancellationToken cancellation)
    {
        const string Sql = """
            with reported as materialized (
                select position, occurred_at, anonymous_id,
                       split_part(body::json #>> '{properties,shopify_order}', '/', -1) as id
                from events where kind = 'CustomEvent' and subject = 'Checkout Completed' and received_at > @since)
            select distinct on (id) id, value::json #>> '{}', anonymous_id, occurred_at
            from reported, lateral (
                select value from connector_objects where connector_id = @Id and key = 'order:' || id limit 1) known
            where anonymous_id is not null
                and (select true from connector_objects where connector_id = @Id and key = 'visit:' || id) is null
            order by id, position limit 500
            """;
        var links = await database.QueryAsync<(string Id, string Order, string Browser, DateTime At)>(
            Sql, new { connector.Id, since = clock.GetUtcNow() - _maxDelay }, cancellation);
        if (links.Count > 0)
        {
            await corrections.WriteAsync(connector.Client, ApplyAsync, cancellation);
        }

        async Task<List<ReadEvent>> ApplyAsync(NpgsqlConnection connection, ReadEvent cause)
        {
            var ids = links.Select(one => one.Order).ToHashSet();
            var done = new VendorObjectCache(database, connector.Id);
            var orders = await OrderStore.LockAsync(connection, [.. ids], cancellation);
            foreach (var (id, number, browser, at) in links)
            {
                done.Set($"visit:{id}", true);

                // An order without a customer would become the browser's own history, which its lists then show.
                if (orders[number].Order is { CustomerId: not null } order
                    && (order.PlacedAt.UtcDateTime - at).Duration() < _maxDistance)
                {
                    orders[number].LinkVisit(browser);
                }
            }

            await done.SaveAsync(connection, cancellation);
            return await CorrectionWriter.SaveAsync(connection, orders, cause with { Backfill = false }, cancellation);
        }
    }
}

/// <summary>Links the checkouts that Shopify's pixel has reported to their orders.</summary>
/// <remarks>It watches no table, because the event log changes all the time.</remarks>
internal sealed class CheckoutLinkJob(
    ConnectorStore connectors, CheckoutLinkStore links, Leases leases, ILogger<CheckoutLinkJob> logger)
    : LeasedJob("checkout-links", TimeSpan.FromSeconds(10), leases, logger)
{
    protected override async Task RunAsync(CancellationToken cancellation)
    {
        foreach (var connector in await connectors.ListAsync(cancellation))
        {
            if (connector is { Protocol: ShopifyProtocol, Settings.Paused: false })
            {
                await links.LinkAsync(connector, cancellation);
            }
        }
    }
}
