using Ecom.Fraud.Api;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Lists;

/// <summary>Stores lists and their entries.</summary>
internal sealed class ListStore(NpgsqlDataSource database, ChangeLogStore changes, TimeProvider clock)
{
    /// <summary>The maximum number of unexpired entries across all lists. Every replica holds them in memory.</summary>
    public const int MaxEntries = 200_000;

    private const string EntryColumns = "position, list, value, reason, author, added_at, expires_at";

    /// <summary>Returns all lists, ordered by name.</summary>
    public async Task<IReadOnlyList<EntityList>> ListAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select name, entity, action, description, author, created_at,
                (select count(*) from list_entries
                 where list = name and (expires_at is null or expires_at > @Now)) as entries
            from lists
            order by name
            """;

        return [.. await database.QueryAsync<EntityList>(
            Sql, new { Now = clock.GetUtcNow().UtcDateTime }, cancellation)];
    }

    /// <summary>Returns the kind of value on a list, or null if the list does not exist.</summary>
    public async Task<string?> FindEntityAsync(string name, CancellationToken cancellation)
    {
        return await database.ExecuteScalarAsync<string?>(
            "select entity from lists where name = @name", new { name }, cancellation);
    }

    /// <summary>Creates a list.</summary>
    /// <returns>Null if a list with that name already exists.</returns>
    public Task<EntityList?> CreateAsync(EntityList list, CancellationToken cancellation) => changes.RunAsync(
        async (connection, now) =>
        {
            const string Sql = """
                insert into lists (name, entity, action, description, author, created_at)
                values (@Name, @Entity, @Action, @Description, @Author, @now)
                on conflict do nothing
                returning name, entity, action, description, author, created_at, 0::bigint as entries
                """;

            var created = await connection.QuerySingleOrDefaultAsync<EntityList>(
                Sql,
                new { list.Name, list.Entity, Action = list.Action?.ToString(), list.Description, list.Author, now },
                cancellation);
            if (created is not null)
            {
                await ChangeLogStore.RecordAsync(
                    connection, ("list", list.Name, null), ("created", list.Author, now), cancellation);
            }

            return created;
        },
        cancellation);

    /// <summary>Adds a value to a list, or updates its reason and expiry.</summary>
    public Task<ChangeResult<ListEntry>> AddAsync(
        string list, ListEntry entry, CancellationToken cancellation) => changes.RunAsync(
        async (connection, now) =>
        {
            const string Count = "select count(*) from list_entries where expires_at is null or expires_at > @now";
            const string Sql = $"""
                insert into list_entries (list, value, reason, author, added_at, expires_at)
                select name, @Value, @Reason, @Author, @now, @ExpiresAt from lists where name = @list
                on conflict (list, value) do update
                set reason = excluded.reason,
                    author = excluded.author,
                    added_at = excluded.added_at,
                    expires_at = excluded.expires_at
                returning {EntryColumns}
                """;

            var live = await connection.ExecuteScalarAsync<long>(Count, new { now }, cancellation);
            if (live >= MaxEntries)
            {
                return new ChangeResult<ListEntry>(null, $"{live} entries are on lists, the maximum.");
            }

            var added = await connection.QuerySingleOrDefaultAsync<ListEntry>(
                Sql,
                new { list, entry.Value, entry.Reason, entry.Author, now, ExpiresAt = entry.ExpiresAt?.UtcDateTime },
                cancellation);
            if (added is not null)
            {
                await ChangeLogStore.RecordAsync(
                    connection, ("list", list, null), ("added", entry.Author, now), cancellation);
            }

            return new ChangeResult<ListEntry>(added);
        },
        cancellation);

    /// <summary>Removes an entry from a list.</summary>
    /// <returns>False if the entry does not exist.</returns>
    public Task<bool> RemoveAsync(string list, long position, string by, CancellationToken cancellation) =>
        changes.RunAsync(
            async (connection, now) =>
            {
                const string Sql = "delete from list_entries where list = @list and position = @position";

                var isRemoved = await connection.ExecuteAsync(Sql, new { list, position }, cancellation) == 1;
                if (isRemoved)
                {
                    await ChangeLogStore.RecordAsync(
                        connection, ("list", list, null), ("removed", by, now), cancellation);
                }

                return isRemoved;
            },
            cancellation);

    /// <summary>Returns a page of a list's entries by position, including expired ones.</summary>
    public async Task<IReadOnlyList<ListEntry>> PageAsync(
        string list, long after, int limit, CancellationToken cancellation)
    {
        const string Sql = $"""
            select {EntryColumns} from list_entries
            where list = @list and position > @after
            order by position
            limit @limit
            """;

        return await database.ReadFilteredAsync<ListEntry>(Sql, new { list, after, limit }, cancellation);
    }

    /// <summary>Returns all unexpired entries.</summary>
    public async Task<IReadOnlyList<ListedValue>> ReadLiveAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select list, entity, value, expires_at
            from list_entries join lists on name = list
            where expires_at is null or expires_at > @Now
            """;

        return [.. await database.QueryAsync<ListedValue>(
            Sql, new { Now = clock.GetUtcNow().UtcDateTime }, cancellation)];
    }
}
