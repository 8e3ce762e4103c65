using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Features;
using Ecom.Fraud.Lists;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Recovery;
using Ecom.Fraud.Rings;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Privacy;

/// <summary>Moves the decisions, cases, ring links and online state of a merged customer.</summary>
internal sealed class MergeStore(
    NpgsqlDataSource database, ErasedIds erased, CustomerIdCache ids, OnlineFeatures online, TimeProvider clock)
    : CustomerMergeStore(database, erased, ids)
{
    protected override Task LockAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        LockStore.HoldErasureAsync(connection, cancellation);

    protected override async Task MoveAsync(
        NpgsqlConnection connection, CustomerMerge merge, CancellationToken cancellation)
    {
        const string Payments = """
            update alerts set customer_id = @Target where customer_id = @Source;
            update clearances set holder = 'customer:' || @Target where holder = 'customer:' || @Source;
            update case_links set key = 'customer:' || @Target where key = 'customer:' || @Source;
            update cases set customer_id = @Target where customer_id = @Source;
            update decisions set customer_id = @Target where customer_id = @Source returning payment_id
            """;
        const string Sightings = """
            insert into sightings (customer_id, kind, entity)
            select @Target, kind, entity from sightings where customer_id = @Source on conflict do nothing;
            delete from sightings where customer_id = @Source returning kind, entity
            """;

        await MoveRingAsync(connection, merge, cancellation);
        await ReloadListsAsync(connection, merge, cancellation);
        var payments = await PaymentReader.ReadRowsAsync(
            connection, [.. await connection.QueryAsync<string>(Payments, merge, cancellation)], cancellation);
        await CounterWriter.RecountAsync(connection, [.. payments.Select(one => one.PaymentId)], cancellation);
        var seen = (await connection.QueryAsync<(string Kind, string Entity)>(Sightings, merge, cancellation))
            .Select(row => new EntityKey(Enum.Parse<EntityKind>(row.Kind), row.Entity))
            .Union(payments.SelectMany(payment => FeatureWriter.GetSightings(PaymentVector.ToCounted(payment)))
                .Select(sighting => sighting.Entity));
        await online.MergeCustomerAsync(merge.Source, merge.Target, [.. seen], cancellation);

        // A rebuild reads payments in the order of their customers, and may have passed the target already.
        foreach (var building in online.Building)
        {
            await building.ApplyAsync(
                await GenerationWriter.FoldAsync(connection, payments, cancellation), cancellation);
        }
    }

    // Two ids that formed a ring only with each other were one person, so that ring dissolves.
    private static async Task MoveRingAsync(
        NpgsqlConnection connection, CustomerMerge merge, CancellationToken cancellation)
    {
        const string Sql = """
            with moved as (delete from ring_ties where customer_id = @Source returning *)
            insert into ring_ties as t (kind, entity, customer_id, binds, first_at, last_at, noted_at)
            select kind, entity, @Target, binds, first_at, last_at, noted_at from moved
            on conflict (kind, entity, customer_id) do update
            set binds = t.binds or excluded.binds, first_at = least(t.first_at, excluded.first_at),
                last_at = greatest(t.last_at, excluded.last_at), noted_at = greatest(t.noted_at, excluded.noted_at);
            insert into ring_customers as c (customer_id, ring_id, first_at, last_at, joined_at)
            select @Target, ring_id, first_at, last_at, joined_at from ring_customers where customer_id = @Source
            on conflict (customer_id) do update
            set ring_id = coalesce(c.ring_id, excluded.ring_id), joined_at = coalesce(c.joined_at, excluded.joined_at),
                first_at = least(c.first_at, excluded.first_at), last_at = greatest(c.last_at, excluded.last_at);
            delete from ring_customers where customer_id = @Source returning ring_id
            """;

        await LockStore.HoldRingsAsync(connection, cancellation);
        if (await connection.QueryAsync<Guid?>(Sql, merge, cancellation) is [{ } ring])
        {
            await RingSplitWriter.RunAsync(connection, [ring], cancellation);
        }
    }

    // A recorded change makes every replica load the entries again, under the current id.
    private async Task ReloadListsAsync(
        NpgsqlConnection connection, CustomerMerge merge, CancellationToken cancellation)
    {
        const string Sql = """
            select distinct list from lists join list_entries on list = name
            where entity = 'customer'
                and value = any(array(select merged_id from merged_customers where customer_id = @Target))
            """;

        await connection.ExecuteAsync("select pg_advisory_xact_lock(hashtext('fraud rules'))", null, cancellation);
        foreach (var list in await connection.QueryAsync<string>(Sql, merge, cancellation))
        {
            await ChangeLogStore.RecordAsync(
                connection, ("list", list, null), ("changed", "merge", clock.GetUtcNow().UtcDateTime), cancellation);
        }
    }
}
