using Ecom.Profiling.Destinations.Sync;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Destinations;

/// <summary>Reads how far destinations are in step.</summary>
internal sealed class DestinationStatusReader(NpgsqlDataSource database)
{
    private const string Destinations = $"""
        select destination_id, name, kind, url, key_header, send_predictions, recommended_products, is_paused,
            is_consent_source,
            f.error, f.retry_at, contacts_read_at, created_at, pending_updates, pending_erasures,
            (select count(*) from destination_contacts c
             where c.destination_id = d.destination_id and unsubscribed_at is not null) as unsubscribed,
            (select count(*) from destination_properties p
             where p.destination_id = d.destination_id and attempts > 1) as rejected_updates,
            case when is_deleting then 'deleting'
                when is_paused then 'paused'
                when f.step = '{FailureStore.Key}' then 'unauthorized'
                when f.step <> '{FailureStore.RateLimit}' or f.attempts > {FailureStore.MaxRateLimits} then 'failing'
                when is_sync_requested or f.step is not null or pending_updates + pending_erasures > 0
                    or scanned_at is null or (all_contacts_read_at is null and kind <> 'webhook') then 'syncing'
                else 'synced' end as state
        from destinations d
        left join lateral (
            select step, error, retry_at, attempts from destination_failures
            where destination_id = d.destination_id and not d.is_sync_requested
            order by retry_at is not null, attempts desc limit 1) f on true,
        lateral (
            select count(*) as pending_updates from destination_properties p
            where p.destination_id = d.destination_id and (due_at <= now() or job_id is not null)) updates,
        lateral (
            select count(*) as pending_erasures from destination_erasures e
            where e.destination_id = d.destination_id and finished_at is null) erasures
        where destination_id = coalesce(@id, destination_id) order by name
        """;

    private const string Syncs = """
        select sync_id, destination_id, list_id, coalesce(l.name, remote_list_name) as list_name,
            coalesce(l.kind, 'campaign') as list_kind, remote_list_id, remote_list_name, error, members, pending,
            unmatched, rejected,
            case when s.is_deleting then 'deleting'
                when error is not null or rejected > 0 then 'failing'
                when l.is_active is not true and members + pending = 0 then 'ended'
                when is_sync_requested or pending > 0 or compare_at is null or (l.is_active and l.is_ready) is not true
                    or (check_at is null and d.kind <> 'webhook') then 'syncing'
                else 'synced' end as state
        from destination_syncs s join destinations d using (destination_id) left join lists l using (list_id),
        lateral (select min(error) as error from destination_failures f where f.sync_id = s.sync_id) failure,
        lateral (
            select count(*) filter (where state = 'added') as members,
                count(*) filter (where state in ('adding', 'removing')) as pending,
                count(*) filter (where state = 'unmatched') as unmatched,
                count(*) filter (where state in ('adding', 'removing') and attempts > 1) as rejected
            from destination_members m where m.sync_id = s.sync_id) counts
        where destination_id = coalesce(@id, destination_id) order by sync_id
        """;

    /// <summary>Returns one destination, or all if the id is null.</summary>
    public async Task<List<DestinationResponse>> ReadAsync(Guid? id, CancellationToken cancellation)
    {
        var syncs = await database.QueryAsync<SyncResponse>(Syncs, new { id }, cancellation);
        return (await database.QueryAsync<DestinationResponse>(Destinations, new { id }, cancellation)).ConvertAll(
            destination => Combine(destination, syncs.FindAll(one => one.DestinationId == destination.DestinationId)));
    }

    public Task<List<string>> ReadUnmatchedAsync(Guid syncId, string after, int limit, CancellationToken cancellation)
    {
        const string Sql = """
            select customer_id from destination_members
            where sync_id = @syncId and state = 'unmatched' and customer_id > @after order by customer_id limit @limit
            """;

        return database.QueryAsync<string>(Sql, new { syncId, after, limit }, cancellation);
    }

    private static DestinationResponse Combine(DestinationResponse destination, List<SyncResponse> syncs) =>
        destination with
        {
            Syncs = syncs,
            State = destination.State switch
            {
                "synced" or "syncing" when syncs.Exists(sync => sync.Rejected > 0) => "failing",
                "synced" when syncs.Exists(sync => sync.State is not ("synced" or "ended")) => "syncing",
                var state => state,
            },
        };
}
