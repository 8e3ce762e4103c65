using Ecom.Profiling.Destinations.Sync;
using Ecom.Shops.Privacy;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Destinations;

/// <summary>Queues each erasure for every destination, and records their confirmations.</summary>
internal sealed class DestinationErasureStore(
    NpgsqlDataSource database, DestinationCipher cipher, PersonalData personal) : IErasureDetails
{
    public IReadOnlyList<string> Tables => ["destination_erasures", "destinations"];

    /// <summary>
    /// Moves all ids of a customer into the queue, in the open transaction. The customer must have left all lists, and
    /// their former ids must still be stored.
    /// </summary>
    public async Task QueueAsync(NpgsqlConnection connection, string customerId, CancellationToken cancellation)
    {
        const string Former = $"""
            {SyncLock.Take};
            select merged_id from merged_customers where customer_id = @customerId
            """;
        const string Move = """
            with contacts as (
                delete from destination_contacts where customer_id = any(@ids) returning destination_id, contact_id
            ), members as (
                delete from destination_members where customer_id = any(@ids) returning sync_id, contact_id, is_sent
            ), properties as (
                delete from destination_properties where customer_id = any(@ids)
            )
            select destination_id, null, null, null from destinations where was_active or not is_paused
            union all
            select destination_id, contact_id, null, null from contacts
            union all
            select destination_id, contact_id, remote_list_id, remote_list_name
            from members join destination_syncs using (sync_id) where is_sent
            """;
        const string Insert = """
            insert into destination_erasures (destination_id, name, id_hash, person)
            select destination_id, name, @hash, @person from destinations where destination_id = @Key
            """;

        var former = await connection.QueryAsync<string>(
            Former, new { customerId }, cancellation, SyncLock.TimeoutSeconds);
        string[] ids = [customerId, .. former];
        var rows = await connection.QueryAsync<(Guid Destination, string? Contact, string? List, string? Name)>(
            Move, new { ids }, cancellation);
        foreach (var tool in rows.GroupBy(row => row.Destination))
        {
            var person = cipher.Encrypt(new ErasedPerson(
                ids,
                [.. tool.Where(row => row.List is null).Select(row => row.Contact).OfType<string>()],
                [.. tool.Where(row => row.List is not null)
                    .Select(row => new ListEntry(new RemoteList(row.List!, row.Name!), row.Contact!))]));
            await connection.ExecuteAsync(Insert, new { tool.Key, hash = Hash(customerId), person }, cancellation);
        }
    }

    /// <summary>Returns the next erasure to attempt. One that keeps failing does not hold up the others.</summary>
    public async Task<(long Id, ErasedPerson Person)?> TakeAsync(Guid destinationId, CancellationToken cancellation)
    {
        const string Sql = """
            update destination_erasures set attempts = attempts + 1
            where erasure_id = (
                select erasure_id from destination_erasures
                where destination_id = @destinationId and finished_at is null order by attempts, erasure_id limit 1)
            returning erasure_id, person
            """;

        return await database.QueryAsync<(long, byte[]?)>(Sql, new { destinationId }, cancellation)
            is [(var id, { } person)] ? (id, cipher.Decrypt<ErasedPerson>(person)) : null;
    }

    /// <summary>Adds to the number of deleted contacts, so that a retry does not lose the earlier ones.</summary>
    public Task CountAsync(long id, int deleted, int kept, CancellationToken cancellation) => database.ExecuteAsync(
        """
        update destination_erasures
        set deleted_contacts = coalesce(deleted_contacts, 0) + @deleted, kept_contacts = @kept where erasure_id = @id
        """,
        new { id, deleted, kept },
        cancellation);

    public Task FinishAsync(long id, CancellationToken cancellation) => database.ExecuteAsync(
        "update destination_erasures set finished_at = now(), person = null, error = null where erasure_id = @id",
        new { id },
        cancellation);

    public async Task<ErasureStatus> AddAsync(ErasureStatus status, DataSubject subject, CancellationToken cancellation)
    {
        const string Sql = $"""
            select distinct on (destination_id) coalesce(d.name, e.name), finished_at,
                case when finished_at is not null then e.error when is_paused then 'The destination is paused.' else (
                    select min(f.error) from destination_failures f
                    where f.destination_id = e.destination_id and step in (
                        '{FailureStore.Key}', '{FailureStore.RateLimit}', '{FailureStore.Account}',
                        '{FailureStore.Erasures}')) end,
                deleted_contacts, kept_contacts
            from destination_erasures e left join destinations d using (destination_id)
            where id_hash = @hash order by destination_id, finished_at desc nulls first
            """;
        const string HasMailTools =
            "select exists (select from destinations where kind <> 'webhook' and (was_active or not is_paused))";

        var rows = await database.QueryAsync<(string Name, DateTime? At, string? Error, int? Deleted, int? Kept)>(
            Sql, new { hash = Hash(subject.Id) }, cancellation);
        return status with
        {
            Destinations = rows.ConvertAll(row => new DestinationErasure(row.Name, row.At, row.Error)
            {
                DeletedContacts = row.Deleted,
                KeptContacts = row.Kept,
            }),
            HasMailTools = await database.ExecuteScalarAsync<bool>(HasMailTools, null, cancellation),
        };
    }

    private string Hash(string customerId) => personal.Hash(PersonalKind.Customer, customerId);
}

/// <summary>How a tool knows an erased person.</summary>
internal sealed record ErasedPerson(string[] CustomerIds, string[] ContactIds, ListEntry[] Lists);

/// <summary>A contact in a list.</summary>
internal sealed record ListEntry(RemoteList List, string ContactId);
