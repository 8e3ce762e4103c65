using System.Text.Json;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.FeatureStore.Features;
using Ecom.Storage.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.FeatureStore.Customers;

/// <summary>Reads a person's history, including the events that they own on their browsers, and features.</summary>
internal sealed class CustomerExportStore(NpgsqlDataSource database, OnlineFeatures online, TimeProvider clock)
    : ICustomerExportStore<CustomerExport>
{
    // A refund or dispute has the owner of its order or payment.
    private const string Sql = """
        with browsed as materialized (
            select * from shop_events
            where customer is null and anonymous = any(
                @AnonymousIds || @Id || array(select anonymous_id from sign_ins where customer_id = @Id))
        ), own as (
            select * from shop_events where customer = @Id
            union all
            select e.* from browsed e, coalesce(
                case when e.kind in ('OrderRefunded', 'ProductReturned') then (
                    select min(o.at) from browsed o where o.kind = 'OrderPlaced' and o.reference = e.order_id)
                when e.kind = 'PaymentDisputed' then (
                    select min(o.at) from browsed o where o.kind = 'PaymentAttempted' and o.reference = e.reference)
                end, e.at) as owned_at
            where anonymous = any(@AnonymousIds) or browser_owner(anonymous, owned_at) = @Id
                or (anonymous = @Id and owned_at >= @From and owned_at < @Until)
        )
        select (jsonb_strip_nulls(to_jsonb(own)) - array['message_id', 'position', 'cost'])::text
        from own order by at, id, line
        """;

    public async Task<CustomerExport?> ExportAsync(DataSubject subject, CancellationToken cancellation)
    {
        var events = await database.QueryAsync<string>(Sql, subject, cancellation);
        if (events.Count == 0)
        {
            return null;
        }

        // The features of a shared browser describe other people too.
        var browsers = subject.AnonymousIds.Union(subject.Until == DateTimeOffset.MaxValue ? [subject.Id] : []);
        EntityKey[] keys =
            [new(EntityKind.Customer, subject.Id), .. browsers.Select(id => new EntityKey(EntityKind.Visitor, id))];
        var now = clock.GetUtcNow();
        var features = keys.Zip(await online.Active.ReadAsync(keys, cancellation), (key, state) => (key, state))
            .Where(one => one.state.NewestAt is not null)
            .Select(one => new ExportedFeatures(
                EntityQuery.GetName(one.key.Kind),
                one.key.Id,
                [.. online.Set.GetFeatures(one.key.Kind).Select(f => FeatureResult.From(one.state.Read(f, now)))]));
        return new CustomerExport(subject.Id, events.ConvertAll(row => JsonElement.Parse(row)), [.. features]);
    }
}

/// <summary>What the feature store has about a customer or guest.</summary>
/// <param name="CustomerId">The customer's current id.</param>
/// <param name="Events">The rows of the event history, oldest first. Amounts are in minor units.</param>
/// <param name="Entities">The current features of the customer and their browsers.</param>
internal sealed record CustomerExport(
    string CustomerId, IReadOnlyList<JsonElement> Events, IReadOnlyList<ExportedFeatures> Entities);

/// <summary>The features of a customer or visitor.</summary>
internal sealed record ExportedFeatures(string Entity, string Id, IReadOnlyList<FeatureResult> Features);
