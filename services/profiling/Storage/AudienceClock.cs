using Ecom.Profiling.Audiences;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Profiling.Storage;

/// <summary>Moves audiences with the time, and tells when one is complete; for the job of profiles.</summary>
internal sealed class AudienceClock(
    NpgsqlDataSource database, AudienceMembers members, AudienceScan scan, TimeProvider clock)
{
    private const int EmptiedAtOnce = 20_000;

    private DateTimeOffset _hour;
    private bool _mayEmpty;

    /// <summary>
    /// Counts days to the full hour, once in an hour, and marks whom an audience may judge otherwise for the days that
    /// went by since the last one, however long ago that was.
    /// </summary>
    public async Task TurnAsync(DateTimeOffset now, CancellationToken cancellation)
    {
        const string Prune = """
            delete from custom_events where day < (@hour at time zone 'utc')::date - @Longest;
            """;

        var hour = new DateTimeOffset(now.UtcTicks - (now.UtcTicks % TimeSpan.TicksPerHour), TimeSpan.Zero);
        if (hour <= _hour)
        {
            return;
        }

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var (followed, _) = await members.ReadFollowedAsync(connection, cancellation);
        await connection.ExecuteAsync(
            ClockTurn.StatementOf(followed),
            new { hour, Windows = CustomerFields.EventDays },
            cancellation,
            timeoutSeconds: 0);
        await connection.ExecuteAsync(Prune, new { hour, Longest = CustomerFields.EventDays[^1] }, cancellation);
        _hour = hour;
        _mayEmpty = true;
    }

    /// <summary>Deletes some of the members of retired audiences, once in an hour until none is left.</summary>
    /// <returns>Whether there may be more.</returns>
    public async Task<bool> EmptyRetiredAsync(CancellationToken cancellation)
    {
        // In the order of the primary key: else each part would read past the members of all other audiences.
        const string Sql = """
            with members as (
                delete from audience_members where ctid = any(array(
                    select m.ctid from audiences a cross join lateral (
                        select ctid from audience_members where audience_id = a.audience_id
                        order by customer_id limit @EmptiedAtOnce) m
                    where a.retired_at is not null limit @EmptiedAtOnce))
                returning 1
            ), entries as (
                delete from audience_entries where ctid = any(array(
                    select e.ctid from audiences a cross join lateral (
                        select ctid from audience_entries where audience_id = a.audience_id
                        order by customer_id limit @EmptiedAtOnce) e
                    where a.retired_at is not null limit @EmptiedAtOnce))
                returning 1
            )
            select exists (select from members) or exists (select from entries)
            """;

        _mayEmpty = _mayEmpty && await database.ExecuteScalarAsync<bool>(Sql, new { EmptiedAtOnce }, cancellation);
        return _mayEmpty;
    }

    /// <summary>An audience that was saved and has no members yet; null if there is none.</summary>
    public async Task<Audience?> ReadNewAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select audience_id, name, purpose, condition, control_share, created_by, created_at
            from audiences where filled_at is null and retired_at is null order by created_at, audience_id
            limit 1
            """;

        return await database.QuerySingleOrDefaultAsync<Audience>(Sql, null, cancellation);
    }

    /// <summary>Fills a new audience; from then on, moves in and out are announced.</summary>
    public async Task FillAsync(Audience added, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var traits = await connection.QueryAsync<string>("select name from trait_names", null, cancellation);
        var hour = await ReadHourAsync(connection, cancellation);
        var followed = new FollowedAudiences([added], [.. traits]);
        var (audience, rule) = followed.All.Single();
        await scan.ReviewAsync(audience, rule, followed.Fields, cause: null, hour, cancellation);
        await connection.ExecuteAsync(
            "update audiences set filled_at = @now where audience_id = @AudienceId",
            new { audience.AudienceId, now = clock.GetUtcNow() },
            cancellation);
    }

    /// <summary>Moves who belongs elsewhere because predictions of all customers changed.</summary>
    /// <param name="cause">"model" if another one made them, else "time".</param>
    /// <param name="cancellation">Ends it.</param>
    public async Task FollowPredictionsAsync(string cause, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var (followed, hour) = await members.ReadFollowedAsync(connection, cancellation);
        foreach (var (audience, rule) in followed?.Predicted ?? [])
        {
            await scan.ReviewAsync(audience, rule, followed!.Fields, cause, hour, cancellation);
        }
    }

    private static async Task<DateTimeOffset> ReadHourAsync(
        NpgsqlConnection connection, CancellationToken cancellation) =>
        await connection.QuerySingleAsync<DateTime>("select hour from audience_clock", null, cancellation);
}
