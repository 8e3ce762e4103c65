using System.Text.Json;
using Ecom.Contracts.Profiles;
using Ecom.Profiling.Audiences;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Destinations.Sync;

/// <summary>Stores which predictions and products each contact has, and reads those that it should have.</summary>
internal sealed class PropertyStore(
    NpgsqlDataSource database, AudienceMemberStore audiences, Shop shop, DestinationOptions options)
{
    public const int ScanSize = 1_000;

    private const string OfContacts = "destination_id = @id and contact_id = any(@ids)";

    /// <summary>Makes the values of the next new members due.</summary>
    public Task QueueAsync(ListSync sync, int count, CancellationToken cancellation)
    {
        const string Sql = $"""
            {SyncLock.Share};
            insert into destination_properties (destination_id, contact_id, customer_id)
            select distinct on (contact_id) @DestinationId, contact_id, customer_id
            from ({MemberStore.NextAdditions}) next
            on conflict (contact_id, destination_id) do update set customer_id = excluded.customer_id, due_at = now()
            """;

        return database.ExecuteAsync(Sql, new { sync.DestinationId, sync.SyncId, count }, cancellation);
    }

    /// <summary>Returns the contacts that are due, the newest first.</summary>
    public async Task<string[]> ReadDueAsync(Guid id, int count, CancellationToken cancellation)
    {
        const string Sql = """
            select contact_id from destination_properties
            where destination_id = @id and due_at <= now() and job_id is null order by due_at desc limit @count
            """;

        return [.. await database.QueryAsync<string>(Sql, new { id, count }, cancellation)];
    }

    /// <summary>Returns the next contacts to compare with their predictions, or null if no scan is due.</summary>
    public Task<string[]?> ReadScanPageAsync(Guid id, CancellationToken cancellation)
    {
        const string Sql = """
            select array(
                select contact_id from destination_properties
                where destination_id = @id and contact_id > d.scan_cursor order by contact_id limit @ScanSize)
            from destinations d where destination_id = @id and coalesce(scanned_at <= now() - @PollInterval, true)
            """;

        return database.ExecuteScalarAsync<string[]>(Sql, new { id, ScanSize, options.PollInterval }, cancellation);
    }

    /// <summary>Makes the outdated contacts of a page due. An empty cursor ends the scan.</summary>
    public Task AdvanceScanAsync(Guid id, string[] ids, string cursor, CancellationToken cancellation)
    {
        const string Sql = $"""
            {SyncLock.Share};
            update destination_properties set due_at = least(due_at, now()) where {OfContacts};
            update destinations
            set scan_cursor = @cursor, scanned_at = case when @cursor = '' then now() else scanned_at end
            where destination_id = @id
            """;

        return database.ExecuteAsync(Sql, new { id, ids, cursor }, cancellation);
    }

    /// <summary>Reads the contacts' values. A scan does not check consent, because it sends nothing.</summary>
    public async Task<List<ContactState>> ReadAsync(
        Destination destination, string[] ids, bool isScan, CancellationToken cancellation)
    {
        const string Sql = $"""
            {SyncLock.Share};
            select contact_id, d.customer_id, is_sent, attempts, confirmed::text,
                case when @SendsProperties and exists (
                    select from (
                        select sync_id, customer_id, contact_id, state from destination_members
                        where customer_id = d.customer_id offset 0) m
                    join destination_syncs s using (sync_id)
                    where s.destination_id = @id and m.contact_id = d.contact_id and state <> 'removing'
                        and (@isScan or ({MemberStore.MayBeSent}))
                    offset 0)
                then json_build_object(
                    'segment', (
                        select segment from customer_segments where customer_id = d.customer_id and @SendPredictions),
                    'buys30Days', round(buys_30_days::numeric, 3), 'buys90Days', round(buys_90_days::numeric, 3),
                    -- Only buyers have an amount at risk, and only they can churn.
                    'churn', case when at_risk is not null then round(1 - active::numeric, 3) end,
                    'nextOrder', (next_order_at at time zone @zone)::date,
                    'expectedSpend', round(expected_spend / 10.0 ^ @MinorDigits, @MinorDigits),
                    'lifetimeValue', round(lifetime_value / 10.0 ^ @MinorDigits, @MinorDigits),
                    'productCount', @RecommendedProducts,
                    'orders', coalesce((select orders from profiles where customer_id = d.customer_id), 0))::text end
            from destination_properties d
            left join predictions p on p.customer_id = d.customer_id and @SendPredictions
            where {OfContacts}
            """;

        var values = new
        {
            id = destination.DestinationId, ids, isScan, destination.SendsProperties, destination.SendPredictions,
            destination.RecommendedProducts, shop.MinorDigits, zone = shop.TimeZone.Id,
        };
        var rows = await database
            .QueryAsync<(string Contact, string Customer, bool IsSent, int Attempts, string? Has, string? Wants)>(
                Sql, values, cancellation);
        var states = rows.ConvertAll(row =>
            new ContactState(row.Contact, row.Customer, row.IsSent, row.Attempts, Parse(row.Has), Parse(row.Wants)));
        return await AddMatchedAsync(destination.DestinationId, states, isScan, cancellation);

        static ContactValues? Parse(string? json) =>
            json is null ? null : JsonSerializer.Deserialize<ContactValues>(json, JsonSerializerOptions.Web);
    }

    public Task<bool> LacksProductsAsync(Guid id, CancellationToken cancellation)
    {
        const string Sql = """
            select exists (
                select from destination_properties where destination_id = @id and confirmed->>'orders' is null)
            """;

        return database.ExecuteScalarAsync<bool>(Sql, new { id }, cancellation);
    }

    /// <summary>Records that the values in the tool are unknown until it responds.</summary>
    public Task MarkSentAsync(Guid id, string[] ids, CancellationToken cancellation) => database.ExecuteAsync(
        $"{SyncLock.Share}; update destination_properties set is_sent = true, confirmed = null where {OfContacts}",
        new { id, ids },
        cancellation);

    /// <summary>Stores what contacts have, and deletes those whose values have been cleared.</summary>
    public Task ConfirmAsync(Guid id, PlannedUpdate[] updates, string? jobId, CancellationToken cancellation)
    {
        const string Sql = $"""
            {SyncLock.Share};
            update destination_properties
            set confirmed = (@values)[array_position(@ids, contact_id)]::jsonb, job_id = @jobId, attempts = 0,
                due_at = now() + interval '1 day'
            where {OfContacts};
            delete from destination_properties where {OfContacts} and confirmed is null and job_id is null
            """;

        var ids = Array.ConvertAll(updates, update => update.ContactId);
        var values = Array.ConvertAll(updates, update =>
            update.Values is null ? null : JsonSerializer.Serialize(update.Values, JsonSerializerOptions.Web));
        return ids is []
            ? Task.CompletedTask
            : database.ExecuteAsync(Sql, new { id, ids, values, jobId }, cancellation);
    }

    public Task PostponeAsync(Guid id, string[] ids, CancellationToken cancellation)
    {
        const string Sql = $"""
            {SyncLock.Share};
            update destination_properties
            set confirmed = null, job_id = null, attempts = attempts + 1, due_at = {MemberStore.NextAttempt}
            where {OfContacts}
            """;

        return ids is [] ? Task.CompletedTask : database.ExecuteAsync(Sql, new { id, ids }, cancellation);
    }

    /// <summary>Returns the contacts of one unfinished import job.</summary>
    public Task<List<(string JobId, string ContactId)>> ReadJobAsync(Guid id, CancellationToken cancellation)
    {
        const string Sql = """
            select job_id, contact_id from destination_properties
            where destination_id = @id
                and job_id = (select min(job_id) from destination_properties where destination_id = @id)
            """;

        return database.QueryAsync<(string, string)>(Sql, new { id }, cancellation);
    }

    public Task FinishJobAsync(Guid id, string jobId, CancellationToken cancellation)
    {
        // A row that is due again belongs to someone who has returned while their values were being cleared.
        const string Sql = $"""
            {SyncLock.Share};
            delete from destination_properties
            where destination_id = @id and job_id = @jobId and confirmed is null and due_at > now();
            update destination_properties set job_id = null where destination_id = @id and job_id = @jobId
            """;

        return database.ExecuteAsync(Sql, new { id, jobId }, cancellation);
    }

    // Adds the products that make the contacts members of the destination's lists.
    private async Task<List<ContactState>> AddMatchedAsync(
        Guid id, List<ContactState> states, bool isScan, CancellationToken cancellation)
    {
        const string Syncs =
            $"select sync_id, {ListReader.AudienceId} from destination_syncs where destination_id = @id order by 1";
        const string Members = $"""
            select m.customer_id, entered_at
            from destination_syncs s, unnest(@customers) as m (customer_id), lateral (
                select entered_at from list_members where list_id = s.list_id and customer_id = m.customer_id offset 0
            ) member
            where s.sync_id = @syncId and not s.is_deleting and (@isScan or ({MemberStore.MayBeSent}))
            """;

        string[] customers = [.. states.Where(one => one.Wanted is not null).Select(one => one.CustomerId).Distinct()];
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var reader = await audiences.OpenProductsAsync(connection, cancellation);
        var syncs = await connection.QueryAsync<(Guid SyncId, Guid AudienceId)>(Syncs, new { id }, cancellation);
        var found = new List<(string Customer, DateTime EnteredAt, MatchedProduct[] Products)>();
        foreach (var (syncId, audienceId) in syncs.Where(sync => reader.HasProducts(sync.AudienceId)))
        {
            var entered = (await connection.QueryAsync<(string, DateTime)>(
                Members, new { syncId, customers, isScan }, cancellation)).ToDictionary();
            var products = await reader.ReadAsync(audienceId, [.. entered.Keys], cancellation);
            found.AddRange(products.Select(own => (own.Key, entered[own.Key], own.Value)));
        }

        var lists = found.OrderByDescending(one => one.EnteredAt).ToLookup(one => one.Customer, one => one.Products);
        return states.ConvertAll(state => state.Wanted is null || !lists.Contains(state.CustomerId) ? state : state with
        {
            Wanted = state.Wanted with
            {
                MatchedProducts = ContactValues.ListMatched([.. lists[state.CustomerId]], shop.MinorDigits)
                    .Where(one => one.Value is not null).ToDictionary(one => one.Name, one => one.Value!),
            },
        });
    }
}
