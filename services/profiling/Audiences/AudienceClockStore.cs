using Ecom.Profiling.Events;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences;

/// <summary>Updates audiences as time passes and fills new ones. Used by the profile job.</summary>
internal sealed class AudienceClockStore(
    NpgsqlDataSource database,
    AudienceMemberStore members,
    AudienceScanStore scan,
    EventClockStore events,
    TimeProvider clock)
{
    private const int BatchSize = 20_000;

    private DateTimeOffset _hour;
    private bool _mayEmpty;

    /// <summary>
    /// Advances the audience clock to the current full hour, once per hour, and marks the customers whose membership
    /// may have changed since the clock last advanced.
    /// </summary>
    public async Task AdvanceAsync(DateTimeOffset now, CancellationToken cancellation)
    {
        const string Prune = """
            delete from custom_events where day < (@hour at time zone 'utc')::date - @Longest;
            delete from carts where updated_at < @expiry;
            """;

        now = await events.AdvanceAsync(now, cancellation);
        var hour = new DateTimeOffset(now.UtcTicks - (now.UtcTicks % TimeSpan.TicksPerHour), TimeSpan.Zero);
        if (hour <= _hour)
        {
            return;
        }

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var (active, _) = await members.ReadActiveAsync(connection, cancellation);
        string[] counted = [.. active?.Fields.All.Select(one => one.DailyEvents?.Name).OfType<string>() ?? []];
        await connection.ExecuteAsync(
            Build(active),
            new { hour, counted, Windows = CustomerFields.EventDays },
            cancellation,
            timeoutSeconds: 0);
        await connection.ExecuteAsync(
            Prune, new { hour, Longest = CustomerFields.EventDays[^1], expiry = hour - Cart.Lifetime }, cancellation);
        _hour = hour;
        _mayEmpty = true;
    }

    /// <summary>
    /// Deletes a batch of the members of retired audiences. Deletion starts once per hour and continues until none are
    /// left.
    /// </summary>
    /// <returns>Whether there may be more.</returns>
    public async Task<bool> EmptyRetiredAsync(CancellationToken cancellation)
    {
        // Delete in primary key order. Otherwise each batch would scan past the members of all other audiences.
        const string Sql = """
            with members as (
                delete from audience_members where ctid = any(array(
                    select m.ctid from audiences a cross join lateral (
                        select ctid from audience_members where audience_id = a.audience_id
                        order by customer_id limit @BatchSize) m
                    where a.retired_at is not null limit @BatchSize))
                returning 1
            ), entries as (
                delete from audience_entries where ctid = any(array(
                    select e.ctid from audiences a cross join lateral (
                        select ctid from audience_entries where audience_id = a.audience_id
                        order by customer_id limit @BatchSize) e
                    where a.retired_at is not null limit @BatchSize))
                returning 1
            )
            select exists (select from members) or exists (select from entries)
            """;

        _mayEmpty = _mayEmpty
            && await database.ExecuteScalarAsync<bool>(Sql, new { BatchSize }, cancellation);
        return _mayEmpty;
    }

    /// <summary>Returns an audience that is new or outdated and refers to no such audience, or null.</summary>
    public async Task<Audience?> ReadNewAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select audience_id, name, purpose, condition, control_share, created_by, created_at, filled_at
            from audiences a where (filled_at is null or is_updating) and retired_at is null
            order by (select count(*) from audience_dependencies where audience_id = a.audience_id),
                created_at, audience_id
            limit 1
            """;

        return await database.QuerySingleOrDefaultAsync<Audience>(Sql, null, cancellation);
    }

    /// <summary>Fills a new or edited audience. The first members of a new one are not published.</summary>
    public async Task FillAsync(Audience added, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var traits = await connection.QueryAsync<string>("select name from trait_names", null, cancellation);
        var hour = await ReadHourAsync(connection, cancellation);
        var active = new ActiveAudiences([added], [.. traits]);
        var (audience, rule) = active.All.Single();
        await scan.ReconcileAsync(audience, rule, active.Fields, cause: "edit", hour, cancellation);
        await connection.ExecuteAsync(
            """
            update audiences set filled_at = coalesce(filled_at, @now), is_updating = condition <> @Condition
            where audience_id = @AudienceId;
            update audiences set is_updating = true
            where audience_id = any(array(select audience_id from audience_dependencies where depends_on = @AudienceId))
            """,
            new { audience.AudienceId, audience.Condition, now = clock.GetUtcNow() },
            cancellation);
    }

    /// <summary>Updates memberships after the predictions for all customers have changed.</summary>
    /// <param name="cause">"model" if a new model made the predictions; otherwise "time".</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task ApplyPredictionsAsync(string cause, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var (active, hour) = await members.ReadActiveAsync(connection, cancellation);
        foreach (var (audience, rule) in active?.FindAffected(field => field.IsPredicted) ?? [])
        {
            await scan.ReconcileAsync(audience, rule, active!.Fields, cause, hour, cancellation);
        }
    }

    private static async Task<DateTimeOffset> ReadHourAsync(
        NpgsqlConnection connection, CancellationToken cancellation) =>
        await connection.QuerySingleAsync<DateTime>(EventClockStore.Read, null, cancellation);

    /// <summary>Returns the statement that advances the clock and marks the affected customers.</summary>
    /// <remarks>It is a single statement, so a reader that sees the new hour also sees the marks.</remarks>
    private static string Build(ActiveAudiences? active)
    {
        const string Events = """
            select substr(owner, 3) as customer_id from faded where owner like 'c:%'
            union
            select customer_id from faded join customer_browsers on anonymous_id = substr(owner, 3)
            where owner like 'b:%'
            """;

        var days = active?.DayFields.Select(counted => $"""
            union
            select p.customer_id from turned cross join profiles p cross join lateral (
                select floor(date_part('epoch', before - {counted.Field.Sql}) / 86400) as days_before,
                       floor(date_part('epoch', @hour - {counted.Field.Sql}) / 86400) as days_now
            ) counted
            where days_now > days_before and {CrossesBoundary(counted.Days)}
            """);
        return $"""
            with turned as (
                update audience_clock c set hour = @hour
                from (select hour from audience_clock for update) last
                where last.hour < @hour
                returning last.hour as before
            ), faded as (
                select distinct owner from turned cross join unnest(@Windows) as days
                join (
                    select owner, day from custom_events
                    union all
                    select coalesce('c:' || customer_id, 'b:' || anonymous_id), day from order_events
                    union all
                    select coalesce('c:' || customer_id, 'b:' || anonymous_id), (at at time zone 'utc')::date
                    from events where name collate "C" = any(@counted)
                ) events on day >= (before at time zone 'utc')::date - days
                    and day < (@hour at time zone 'utc')::date - days
                where exists (select from audiences where retired_at is null and condition like '%events\_%')
                    and (select (before at time zone 'utc')::date from turned) < (@hour at time zone 'utc')::date
            )
            insert into changed_customers (customer_id, live, visit, by_clock)
            select customer_id, false, false, true from (
            {Events}
            {string.Join('\n', days ?? [])}
            ) concerned
            """;
    }

    private static string CrossesBoundary(int[]? days) => days is null ? "true" : $"""
        exists (select from unnest(array[{string.Join(',', days)}]::int[]) as day
                where day > days_before and day <= days_now)
        """;
}
