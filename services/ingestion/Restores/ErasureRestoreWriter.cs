using Ecom.Ingestion.Customers;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Privacy;
using Ecom.Ingestion.RawLog;
using Ecom.Shops.Privacy;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Ecom.Storage.Restores;
using Npgsql;

namespace Ecom.Ingestion.Restores;

/// <summary>Repeats the erasures and reinstatements since the backup, and keeps them in the register.</summary>
/// <remarks>Each erasure has a transaction of its own, so every step here can be repeated.</remarks>
internal sealed class ErasureRestoreWriter(
    NpgsqlDataSource database,
    CustomerDataStore customers,
    RequestStore requests,
    ErasedIds erased,
    EventPartitionStore partitions,
    PersonalData personal,
    TimeProvider clock) : IRestoreStep
{
    private const string KeepPeriods = """
        insert into erased_periods select * from json_populate_recordset(null::erased_periods, @kept::json)
        on conflict do nothing
        """;

    private const string KeepIds = """
        insert into erased_ids as known (id_hash, erased_at, finished_at, requested_at)
        select id_hash, erased_at, coalesce(finished_at, erased_at), requested_at
        from json_populate_recordset(null::erased_ids, @kept::json)
        on conflict (id_hash) do update set erased_at = least(known.erased_at, excluded.erased_at)
        """;

    // Returns the hashes of each person whose last request was a reinstatement, and puts their erasures in force again.
    // The new reinstatement then lifts them in every service, from their original time.
    private const string KeepRequests = """
        with kept as (select * from json_populate_recordset(null::privacy_requests, @kept::json)),
        later as (select * from kept where id not in (select id from privacy_requests)),
        returned as (
            select r.requested_at, r.hashes from later r
            where r.kind = 'reinstatement' and r.state = 'completed' and not exists (
                select from later e
                where e.kind = 'erasure' and e.hashes && r.hashes and e.requested_at > r.requested_at)),
        added as (
            insert into privacy_requests (id, kind, state, requested_by, reference, requested_at, due_at, completed_at,
                hashes, confirmations, is_follow_up, work, created_at, sent_at, reinstated_at)
            select id, kind, state, requested_by, reference, requested_at, due_at, completed_at,
                hashes, confirmations, is_follow_up, work, created_at, 'epoch',
                case when reinstated_at not in (select requested_at from returned) then reinstated_at end
            from later)
        select hashes from returned
        """;

    // The messages and reports that were in RabbitMQ at the time of the backup are lost.
    private const string Resend = "update privacy_requests set sent_at = 'epoch' where state = 'pending'";

    public async Task RecoverAsync(Restore restore, CancellationToken cancellation)
    {
        var ids = await restore.ReadErasedAsync(cancellation);
        await database.ExecuteAsync(Resend, null, cancellation);
        await partitions.EnsureAsync(DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime), cancellation);
        foreach (var key in ids.Customers.Select(id => new PersonKey(id) { IsCustomer = true })
            .Concat(ids.Browsers.Select(id => new PersonKey(id))))
        {
            await EraseAsync(key, cancellation);
        }

        var periods = new { kept = await restore.ReadKeptRowsAsync("erased_periods", cancellation) };
        await database.ExecuteAsync(KeepPeriods, periods, cancellation);
        foreach (var key in await FindGuestsAsync(ids.SharedBrowsers, cancellation))
        {
            await EraseAsync(key, cancellation);
        }

        await restore.ApplyKeptRowsAsync("erased_ids", KeepIds, cancellation);
        var register = new { kept = await restore.ReadKeptRowsAsync("privacy_requests", cancellation) };
        var connection = restore.Connection;
        foreach (var hashes in await connection.QueryAsync<string[]>(KeepRequests, register, cancellation, 0))
        {
            var request = await requests.CreateAsync(connection, PrivacyRequest.Reinstatement, null, cancellation);
            await requests.AddAsync(connection, request with { Hashes = hashes }, new([], []), cancellation);
        }
    }

    // An earlier erasure may have covered the id, as one of its person's browsers or former ids.
    private async Task EraseAsync(PersonKey key, CancellationToken cancellation)
    {
        if ((await erased.ReadStatusAsync(database, key.Id, cancellation)).FinishedAt is null)
        {
            await using var connection = await database.OpenConnectionAsync(cancellation);
            await erased.RecordAsync(connection, [key.Id], cancellation);
            await customers.EraseAsync(key, null, isFollowUp: true, cancellation);
        }
    }

    // A guest on a shared browser has no id, so their orders in an erased period stand for them.
    private async Task<PersonKey[]> FindGuestsAsync(string[] browsers, CancellationToken cancellation)
    {
        const string Sql = """
            select distinct subject, anonymous_id, occurred_at from events
            where hashtext(coalesce(customer_id, anonymous_id)) = any(array(select hashtext(unnest(@browsers))))
                and kind = 'OrderPlaced' and customer_id is null and anonymous_id = any(@browsers)
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var periods = await erased.FindAsync(connection, browsers, cancellation);
        var orders = await connection.QueryLogAsync<(string Id, string Browser, DateTime At)>(
            Sql, new { browsers }, cancellation);
        return
        [
            .. from order in orders
               where periods.Covers(order.Browser, order.At)
               let hash = CustomerKey.HashId(personal, $"order\n{order.Id}")
               select new PersonKey($"guest-{hash}")
               {
                   Order = new GuestOrder(order.Id, order.Browser, order.At, EmailHash: null),
                   Hashes = [hash],
               },
        ];
    }
}
