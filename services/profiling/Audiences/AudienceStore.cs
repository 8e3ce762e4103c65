using Dapper;
using Ecom.Features;
using Ecom.Profiling.Audiences.Campaigns;
using Ecom.Profiling.Audiences.References;
using Ecom.Profiling.Conditions;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences;

/// <summary>Reads and writes audiences and their members for the API.</summary>
internal sealed class AudienceStore(NpgsqlDataSource database)
{
    internal const string Read = """
        select a.audience_id, a.name, a.purpose, a.condition, a.control_share, a.created_by, a.created_at, a.filled_at,
               a.retired_at, a.is_updating,
               (select count(*) from list_members where list_id = a.audience_id) as size,
               (select count(*) from audience_members m
                where m.audience_id = a.audience_id and (m.is_control or exists (
                    select from holdouts h where h.audience_id = a.audience_id and (
                        select is_control from campaign_members
                        where campaign_id = h.campaign_id and customer_id = m.customer_id)))) as held_out
        from audiences a
        """;

    /// <summary>Saves an audience. The profile job fills it later.</summary>
    /// <returns>False if an active audience has the same name or the maximum number has been reached.</returns>
    public async Task<bool> TryAddAsync(Audience audience, int max, CancellationToken cancellation)
    {
        const string Sql = """
            insert into audiences (audience_id, name, purpose, condition, control_share, created_by, created_at)
            select @AudienceId, @Name, @Purpose, @Condition, @ControlShare, @CreatedBy, @CreatedAt
            where (select count(*) from audiences where retired_at is null) < @max
            on conflict (name) where retired_at is null do nothing
            """;

        var values = new DynamicParameters(audience);
        values.AddDynamicParams(new { max });
        await using var connection = await database.OpenTransactionAsync(cancellation);
        var isAdded = await connection.ExecuteAsync(Sql, values, cancellation) > 0;
        if (isAdded)
        {
            await RecordChangeAsync(connection, null, audience, cancellation);
            await connection.CommitAsync(cancellation);
        }

        return isAdded;
    }

    /// <summary>Changes an audience's name and condition. The profile job updates its members later.</summary>
    /// <returns>False if another active audience has that name.</returns>
    public async Task<bool> TryUpdateAsync(Audience edited, CancellationToken cancellation)
    {
        const string Sql = """
            update audiences
            set name = @Name, condition = @Condition, is_updating = is_updating or condition <> @Condition
            where audience_id = @AudienceId
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        var before = await connection.QuerySingleAsync<Audience>(
            "select * from audiences where audience_id = @AudienceId for no key update", edited, cancellation);
        try
        {
            await connection.ExecuteAsync(Sql, edited, cancellation);
        }
        catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.UniqueViolation)
        {
            return false;
        }

        await RecordChangeAsync(connection, before, edited, cancellation);
        await connection.CommitAsync(cancellation);
        return true;
    }

    /// <summary>Returns the audiences after a cursor, in creation order.</summary>
    public async Task<IReadOnlyList<Audience>> ListAsync(
        Guid after, int count, bool retired, CancellationToken cancellation)
    {
        return await ReadAsync(
            Read + """
                 where a.audience_id > @after and (@retired or a.retired_at is null)
                order by a.audience_id limit @count
                """,
            new { after, count, retired },
            cancellation);
    }

    public async Task<Audience?> FindAsync(Guid audienceId, CancellationToken cancellation)
    {
        var found = await ReadAsync(Read + " where a.audience_id = @audienceId", new { audienceId }, cancellation);
        return found.SingleOrDefault();
    }

    public async Task<AudienceGraph> ReadGraphAsync(CancellationToken cancellation) =>
        new(await database.QueryAsync<Audience>(DependencyStore.Active, null, cancellation));

    /// <summary>Retires an audience. Its members are deleted within the hour.</summary>
    public async Task RetireAsync(Guid audienceId, DateTimeOffset now, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        var retired = await connection.QuerySingleOrDefaultAsync<Audience>(
            "update audiences set retired_at = @now where audience_id = @audienceId and retired_at is null returning *",
            new { audienceId, now },
            cancellation);
        if (retired is not null)
        {
            await CampaignStore.CancelUnsentAsync(connection, audienceId, now, cancellation);
            await RecordChangeAsync(connection, retired, null, cancellation);
            await connection.CommitAsync(cancellation);
        }
    }

    /// <summary>Returns the names of custom traits.</summary>
    public async Task<string[]> ReadTraitsAsync(CancellationToken cancellation) =>
        [.. await database.QueryAsync<string>("select name from trait_names order by name", null, cancellation)];

    /// <summary>Returns those of the given segments that have no customers.</summary>
    public Task<List<string>> FindEmptySegmentsAsync(IEnumerable<string> names, CancellationToken cancellation)
    {
        const string Sql = """
            select name from unnest(@Names) as name
            where (select min(customer_id) from customer_segments where segment = name) is null
            """;

        return database.QueryAsync<string>(Sql, new { Names = names.Distinct().ToArray() }, cancellation);
    }

    /// <summary>Returns the number of customers who consented to each purpose.</summary>
    public async Task<IReadOnlyDictionary<string, long>> CountConsentsAsync(CancellationToken cancellation)
    {
        var rows = await database.QueryAsync<(string Purpose, long Customers)>(
            "select purpose, count(*) from consents where granted group by purpose order by 2 desc, 1",
            null,
            cancellation);
        return rows.ToDictionary(row => row.Purpose, row => row.Customers);
    }

    /// <summary>Returns whether any standard or custom event with the name is stored.</summary>
    public async Task<bool> HasEventAsync(string name, CancellationToken cancellation)
    {
        const string Sql = """
            select exists (select from custom_events where name in (@name, @standard))
                or (select max(at) from events where name collate "C" = @standard) is not null
                or exists (select from order_events where name = @standard and day is not null)
            """;

        return await database.ExecuteScalarAsync<bool>(
            Sql, new { name, standard = StandardEvents.Find(name)?.Name ?? name }, cancellation);
    }

    /// <summary>Returns warnings about the event functions of a condition.</summary>
    public Task<IEnumerable<string>> CheckEventsAsync(string condition, CancellationToken cancellation) =>
        EventNoteReader.ReadAsync(database, condition, cancellation);

    /// <summary>Returns whether any product has the category or brand.</summary>
    public async Task<bool> IsSoldAsync(string categoryOrBrand, CancellationToken cancellation)
    {
        return await database.ExecuteScalarAsync<bool>(
            "select exists (select from products where @name = any(categories) or brand = @name)",
            new { name = categoryOrBrand },
            cancellation);
    }

    private static async Task RecordChangeAsync(
        NpgsqlConnection connection, Audience? before, Audience? after, CancellationToken cancellation)
    {
        await DependencyStore.UpdateAsync(connection, cancellation);
        var subject = $"audience:{(before ?? after)!.AudienceId}";
        await connection.AuditAsync(subject, await GetStateAsync(before), await GetStateAsync(after), cancellation);

        async Task<object?> GetStateAsync(Audience? audience) => audience is null ? null : new
        {
            audience.Name,
            audience.Purpose,
            (await DependencyStore.AddNamesAsync(connection, audience, cancellation)).Condition,
            audience.ControlShare,
        };
    }

    private async Task<List<Audience>> ReadAsync(string sql, object values, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var named = new List<Audience>();
        foreach (var audience in await connection.QueryAsync<Audience>(sql, values, cancellation))
        {
            named.Add(await DependencyStore.AddNamesAsync(connection, audience, cancellation));
        }

        return named;
    }
}
