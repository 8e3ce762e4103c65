using Ecom.Contracts.Customers;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.FeatureStore.Events;
using Ecom.Messaging.Erasures;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.FeatureStore.Customers;

/// <summary>
/// Erases a customer's history, sign-ins and online state, and records keyed hashes so that late messages cannot
/// restore them. Their sales remain without them.
/// </summary>
internal sealed class ErasureStore(NpgsqlDataSource database, OnlineFeatures online, ErasedIds erased) : IErasureStore
{
    /// <summary>Selects the entities of the events in <c>gone</c>.</summary>
    public const string AffectedEntities = """
        select 'Product' as kind, product as id from gone where product is not null
        union select 'Session', session from gone where session is not null
        union select 'Device', device from gone where device is not null
        union select 'Ip', ip from gone where ip is not null
        union select 'IpNetwork', ip_network from gone where ip_network is not null
        union select 'Card', card from gone where card is not null
        """;

    // Entities that a person shares with others are recomputed from the remaining events. Products keep their anonymous
    // counts.
    private static readonly EntityKind[] _recomputed =
    [
        EntityKind.Session, EntityKind.Device, EntityKind.Ip, EntityKind.IpNetwork, EntityKind.Card, EntityKind.Visitor,
    ];

    public async Task EraseAsync(CustomerErased message, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await WriterLockStore.AcquireExclusiveAsync(connection, cancellation);
        var anonymous = message.AnonymousIds.ToArray();
        await erased.RecordAsync(connection, message, cancellation);
        var affected = (await FindAffectedAsync(connection, message.CustomerId, anonymous, cancellation)).ToHashSet();
        foreach (var period in message.SharedBrowsers)
        {
            affected.UnionWith(await ErasePeriodAsync(connection, period, cancellation));
        }

        await DeleteAsync(connection, message.CustomerId, anonymous, cancellation);
        await ErasedPersonStore.UnlinkAsync(connection, message, cancellation);
        await online.RemoveAsync(
            [
                new EntityKey(EntityKind.Customer, message.CustomerId),
                .. anonymous.Select(id => new EntityKey(EntityKind.Visitor, id)),
            ],
            cancellation);
        var products = affected.Where(entity => entity.Kind == EntityKind.Product).ToArray();
        await online.RemoveMemberAsync(products, message.CustomerId, cancellation);
        var customers = affected.Where(entity => entity.Kind == EntityKind.Customer).ToArray();
        foreach (var id in anonymous)
        {
            await online.RemoveMemberAsync(customers, id, cancellation);
        }

        foreach (var kind in _recomputed)
        {
            var ids = affected.Where(entity => entity.Kind == kind).Select(entity => entity.Id).ToArray();
            await RecomputeAsync(connection, kind, ids, cancellation);
        }

        await connection.CommitAsync(cancellation);
    }

    /// <summary>Runs a statement that selects entities as <see cref="AffectedEntities"/> does.</summary>
    public static async Task<List<EntityKey>> QueryEntitiesAsync(
        NpgsqlConnection connection, string sql, object arguments, CancellationToken cancellation) =>
        (await connection.QueryAsync<(string Kind, string Id)>(sql, arguments, cancellation))
            .ConvertAll(row => new EntityKey(Enum.Parse<EntityKind>(row.Kind), row.Id));

    // Returns the entities that the erased events affected. Refunds and disputes are erased with their order or
    // payment.
    private static Task<List<EntityKey>> ErasePeriodAsync(
        NpgsqlConnection connection, BrowserPeriod period, CancellationToken cancellation)
    {
        const string IsOwn = """
            customer is null and anonymous = @AnonymousId and tstzrange(@From, @Until) @> coalesce(
                (select min(o.at) from origins o
                 where (e.kind in ('OrderRefunded', 'ProductReturned')
                        and o.kind = 'OrderPlaced' and o.reference = e.order_id)
                    or (e.kind = 'PaymentDisputed' and o.kind = 'PaymentAttempted' and o.reference = e.reference)),
                e.at)
            """;
        var sql = $"""
            with origins as materialized (
                select kind, reference, at from shop_events
                where anonymous = @AnonymousId and kind in ('OrderPlaced', 'PaymentAttempted')
            ),
            gone as materialized (select * from shop_events e where {IsOwn}),
            kept as (update shop_events e set {ErasedSale.Clear} where {IsOwn} and {ErasedSale.IsSale}),
            deleted as (delete from shop_events e where {IsOwn} and not {ErasedSale.IsSale})
            {AffectedEntities}
            union select 'Visitor', @AnonymousId
            """;

        return QueryEntitiesAsync(connection, sql, period, cancellation);
    }

    // Writers are blocked until the erasure ends, so nothing is added between removal and recomputation.
    private async Task RecomputeAsync(
        NpgsqlConnection connection, EntityKind kind, string[] ids, CancellationToken cancellation)
    {
        if (ids.Length == 0)
        {
            return;
        }

        await online.RemoveAsync([.. ids.Select(id => new EntityKey(kind, id))], cancellation);
        if (online.Set.GetDefinitions(kind).Count == 0)
        {
            // This kind has no features, so its history, which then has no index, need not be read.
            return;
        }

        var wanted = ids.ToHashSet();
        await foreach (var message in EventHistoryReader.EntityMessagesAsync(connection, kind, ids, cancellation))
        {
            var deltas = online.FoldForNow([KeyValuePair.Create(message.MessageId, message.Events)])
                .Where(delta => delta.Entity.Kind == kind && wanted.Contains(delta.Entity.Id));
            await online.ApplyAsync([.. deltas], cancellation);
        }
    }

    private static Task<List<EntityKey>> FindAffectedAsync(
        NpgsqlConnection connection, string customer, string[] anonymous, CancellationToken cancellation)
    {
        const string Sql = $"""
            with gone as (
                select * from shop_events where customer = @customer
                union all
                select * from shop_events where customer is null and anonymous = any(@anonymous))
            {AffectedEntities}
            union select 'Customer', customer from shop_events
            where kind = 'CustomerIdentified' and anonymous = any(@anonymous)
            """;

        return QueryEntitiesAsync(connection, Sql, new { customer, anonymous }, cancellation);
    }

    private static async Task DeleteAsync(
        NpgsqlConnection connection, string customer, string[] anonymous, CancellationToken cancellation)
    {
        var sql = $"""
            delete from profiling_consents where customer = @customer;
            update shop_events set {ErasedSale.Clear} where customer = @customer and {ErasedSale.IsSale};
            update shop_events set {ErasedSale.Clear}
            where customer is null and anonymous = any(@anonymous) and {ErasedSale.IsSale};
            delete from shop_events where customer = @customer;
            delete from shop_events where customer is null and anonymous = any(@anonymous);
            update shop_events set anonymous = null where anonymous = any(@anonymous);
            """;

        await connection.ExecuteAsync(sql, new { customer, anonymous }, cancellation);
    }
}
