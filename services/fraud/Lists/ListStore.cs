using Ecom.Fraud.Api;
using Ecom.Fraud.Decisions;
using Ecom.Hosting.Http;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Lists;

/// <summary>Stores lists and their entries.</summary>
internal sealed class ListStore(NpgsqlDataSource database, ChangeLogStore changes, TimeProvider clock)
{
    /// <summary>The maximum number of unexpired entries across all lists. Every replica holds them in memory.</summary>
    public const int MaxEntries = 200_000;

    private const string EntryColumns = "position, list, value, reason, author, added_at, expires_at, requested_by";
    private const string SelectEntity = "select entity from lists where name = @name";

    // An entry that has only the exact hash of one of these spellings is replaced.
    private const string Replaced = "spellings is null and value = any(@replaced)";

    private const string Known = $"""
        select {EntryColumns} from list_entries where list = @list and (value = any(@values) or {Replaced})
        """;

    private const string Upsert = $"""
        with replaced as (delete from list_entries where list = @list and {Replaced})
        insert into list_entries (list, value, reason, author, added_at, expires_at, spellings, requested_by)
        select @list, value, reason, @by, @now, expires_at, string_to_array(nullif(spellings, ''), ' '), @requester
        from unnest(@values, @reasons, @expiries::timestamptz[], @spellings)
            as entry (value, reason, expires_at, spellings)
        on conflict (list, value) do update
        set reason = excluded.reason,
            author = excluded.author,
            added_at = excluded.added_at,
            expires_at = excluded.expires_at,
            requested_by = case
                when list_entries.requested_by is not null
                    or list_entries.expires_at < coalesce(excluded.expires_at, 'infinity')
                then excluded.requested_by end,
            spellings = (
                select array_agg(distinct hash)
                from unnest(list_entries.spellings || excluded.spellings) as hash)
        returning {EntryColumns}
        """;

    public static SortFields<string> Sorts { get; } = new(
        ("addedAt", "added_at"), ("expiresAt", "expires_at"), ("value", "value"), ("author", "author"));

    /// <summary>Returns all lists, ordered by name.</summary>
    public async Task<IReadOnlyList<EntityList>> ListAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select name, entity, action, description, author, created_at,
                (select count(*) from list_entries
                 where list = name and (expires_at is null or expires_at > @Now)) as entries,
                (select count(requested_by) from list_entries where list = name) as pending
            from lists
            order by name
            """;

        return [.. await database.QueryAsync<EntityList>(
            Sql, new { Now = clock.GetUtcNow().UtcDateTime }, cancellation)];
    }

    /// <summary>Returns the kind of value on a list, or null if the list does not exist.</summary>
    public async Task<string?> FindEntityAsync(string name, CancellationToken cancellation)
    {
        return await database.ExecuteScalarAsync<string?>(SelectEntity, new { name }, cancellation);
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
                var after = new { list.Entity, list.Action, list.Description };
                await RecordAsync(connection, list.Name, ("created", list.Author, now), null, after, cancellation);
            }

            return created;
        },
        cancellation);

    /// <summary>Changes the action and description of a list that exists.</summary>
    public Task UpdateAsync(string name, ListSettings settings, string by, CancellationToken cancellation) =>
        changes.RunAsync(
            async (connection, now) =>
            {
                var before = await ReadSettingsAsync(connection, name, cancellation);
                await RecordAsync(connection, name, ("changed", by, now), before, settings, cancellation);
                if (settings.Action != before.Action)
                {
                    await connection.ExecuteAsync(
                        """
                        update list_entries set requested_by = @requester
                        where list = @name and requested_by is distinct from @requester
                        """,
                        new { name, requester = GetRequester(settings.Action, by) },
                        cancellation);
                }

                return await connection.ExecuteAsync(
                    "update lists set action = @Action, description = @Description where name = @name",
                    new { name, Action = settings.Action?.ToString(), settings.Description },
                    cancellation);
            },
            cancellation);

    /// <summary>Adds distinct values to a list that exists, or updates their reasons and expiry times.</summary>
    /// <returns>Null if that would exceed <see cref="MaxEntries"/>, in which case nothing is added.</returns>
    public Task<IReadOnlyList<ListEntry>?> AddAsync(
        string list, IReadOnlyList<NewEntry> entries, string by, CancellationToken cancellation) =>
        changes.RunAsync<IReadOnlyList<ListEntry>?>(
            async (connection, now) =>
            {
                const string Count = "select count(*) from list_entries where expires_at is null or expires_at > @now";

                var values = entries.Select(entry => entry.Value).ToArray();
                var spellings = entries.Select(entry => string.Join(' ', entry.Spellings)).ToArray();
                var replaced = entries.SelectMany(entry => entry.Spellings).Except(values).ToArray();
                var known = await connection.QueryAsync<ListEntry>(Known, new { list, values, replaced }, cancellation);
                var live = await connection.ExecuteScalarAsync<long>(Count, new { now }, cancellation);
                if (live + values.Length - known.Count(entry => !(entry.ExpiresAt <= now)) > MaxEntries)
                {
                    return null;
                }

                var reasons = entries.Select(entry => entry.Reason).ToArray();
                var expiries = entries.Select(entry => entry.ExpiresAt?.UtcDateTime).ToArray();
                var requester = GetRequester((await ReadSettingsAsync(connection, list, cancellation)).Action, by);
                var added = await connection.QueryAsync<ListEntry>(
                    Upsert,
                    new { list, values, reasons, expiries, spellings, replaced, by, now, requester },
                    cancellation);
                await RecordEntriesAsync(connection, list, ("added", by, now), known, added, cancellation);
                return added;
            },
            cancellation);

    /// <summary>Puts the entries that others have asked for into effect.</summary>
    /// <returns>False if entries wait, but all of them are the approver's own.</returns>
    public Task<bool> ApproveAsync(string list, string by, CancellationToken cancellation) => changes.RunAsync(
        async (connection, now) =>
        {
            const string Approve =
                "update list_entries set requested_by = null where list = @list and requested_by <> @by";
            const string Own = "select exists (select from list_entries where list = @list and requested_by = @by)";

            var approved = await connection.ExecuteAsync(Approve, new { list, by }, cancellation);
            if (approved == 0 && await connection.ExecuteScalarAsync<bool>(Own, new { list, by }, cancellation))
            {
                return false;
            }

            await RecordAsync(connection, list, ("approved", by, now), null, new { approved }, cancellation);
            return true;
        },
        cancellation);

    /// <summary>Removes an entry from a list.</summary>
    /// <returns>False if the entry does not exist.</returns>
    public Task<bool> RemoveAsync(string list, long position, string by, CancellationToken cancellation) =>
        changes.RunAsync(
            async (connection, now) =>
            {
                const string Sql = $"""
                    delete from list_entries where list = @list and position = @position returning {EntryColumns}
                    """;

                var removed = await connection.QueryAsync<ListEntry>(Sql, new { list, position }, cancellation);
                await RecordEntriesAsync(connection, list, ("removed", by, now), removed, [], cancellation);
                return removed.Count > 0;
            },
            cancellation);

    /// <summary>Removes all entries from a list.</summary>
    public Task ClearAsync(string list, string by, CancellationToken cancellation) => changes.RunAsync(
        async (connection, now) =>
        {
            var entries = await connection.ExecuteAsync(
                "delete from list_entries where list = @list", new { list }, cancellation);
            await RecordAsync(
                connection, list, ("removed", by, now), new { entries }, new { entries = 0 }, cancellation);
            return entries;
        },
        cancellation);

    /// <summary>Finds the entries that have the value or exact hash, or contain the text of the search.</summary>
    public async Task<FoundEntries> SearchAsync(
        string list, EntrySearch search, string? value, string? spelling, CancellationToken cancellation)
    {
        const string Matching = $"""
            from list_entries
            where list = @list
              and (@search::text is null or value = @value
                or search_form(concat_ws(' ', value, reason)) {TextSearch.HasAllWords}
                or (spellings is null and value = @spelling) or @search = any(spellings))
            """;

        var arguments = new { list, search = search.Text, value, spelling, search.Offset, search.Limit };
        var order = Sorts.ToSql(search.Sort ?? "-addedAt");
        var (entries, total) = await database.ReadPageAsync<ListEntry>(
            EntryColumns, Matching, $"{order}, position", arguments, cancellation);
        return new FoundEntries(entries, total);
    }

    /// <summary>Returns a list's unexpired entries, and audits that.</summary>
    public async Task<IReadOnlyList<ListEntry>> ExportAsync(string list, string sort, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var entries = await connection.QueryAsync<ListEntry>(
            $"""
            select {EntryColumns} from list_entries
            where list = @list and (expires_at is null or expires_at > @Now)
            order by {Sorts.ToSql(sort)}, position
            """,
            new { list, Now = clock.GetUtcNow().UtcDateTime },
            cancellation);
        await connection.AuditAsync($"list:{list}", null, new { Exported = entries.Count }, cancellation);
        return entries;
    }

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

    /// <summary>Returns the entries in effect. A merged customer is listed under the current id.</summary>
    public async Task<IReadOnlyList<ListedValue>> ReadLiveAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select list, expires_at, spellings, coalesce(
                (select customer_id from merged_customers where entity = 'customer' and merged_id = value), value) value
            from list_entries join lists on name = list
            where requested_by is null and (expires_at is null or expires_at > @Now)
            """;

        return [.. await database.QueryAsync<ListedValue>(
            Sql, new { Now = clock.GetUtcNow().UtcDateTime }, cancellation)];
    }

    // A list without an action can let payments pass too, because rules give trust by such lists.
    private string? GetRequester(RuleAction? action, string by) =>
        changes.RequiresSecondPerson && action is null or RuleAction.Allow ? by : null;

    private static Task<ListSettings> ReadSettingsAsync(
        NpgsqlConnection connection, string name, CancellationToken cancellation) =>
        connection.QuerySingleAsync<ListSettings>(
            "select action, description from lists where name = @name", new { name }, cancellation);

    private static async Task RecordEntriesAsync(
        NpgsqlConnection connection,
        string name,
        (string Change, string By, DateTime At) change,
        List<ListEntry> before,
        List<ListEntry> after,
        CancellationToken cancellation)
    {
        if (before.Count + after.Count == 0)
        {
            return;
        }

        var entity = await connection.QuerySingleAsync<string>(SelectEntity, new { name }, cancellation);
        await RecordAsync(connection, name, change, Describe(before), Describe(after), cancellation);

        // Audit records outlive erasure, so they have only the id of an entry about a person.
        object? Describe(List<ListEntry> entries) => entries switch
        {
            [] => null,
            _ when after.Count > 1 => new { Entries = entries.Count },
            [var entry, ..] when ListedText.IsPersonal(entity) => new { Entry = entry.Position, entry.ExpiresAt },
            [var entry, ..] => new { entry.Value, entry.Reason, entry.ExpiresAt },
        };
    }

    private static async Task RecordAsync(
        NpgsqlConnection connection,
        string name,
        (string Change, string By, DateTime At) change,
        object? before,
        object? after,
        CancellationToken cancellation)
    {
        await ChangeLogStore.RecordAsync(connection, ("list", name, null), change, cancellation);
        await connection.AuditAsync($"list:{name}", before, after, cancellation);
    }
}
