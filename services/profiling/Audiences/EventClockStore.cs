using Ecom.Profiling.Conditions;
using Ecom.Profiling.Events;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences;

/// <summary>
/// Advances the time at which the windows of events end. It marks only the customers with an event that has just
/// reached an age that matters to a condition, or whose product has changed in the catalogue.
/// </summary>
internal sealed class EventClockStore(
    NpgsqlDataSource database, AudienceMemberStore members, EventBacklog backlog, Shop shop)
{
    /// <summary>Reads the time at which conditions are evaluated.</summary>
    public const string Read = "select greatest(hour, advanced_to) from audience_clock";

    private const string Mark = """
        insert into changed_customers (customer_id, live, visit, by_clock)
        select distinct customer_id, false, false, true
        """;

    private static readonly TimeSpan _step = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan _catalogueInterval = TimeSpan.FromMinutes(1);

    private DateTimeOffset _time;
    private DateTimeOffset _catalogueTime;

    /// <summary>Advances the clock unless events are waiting, and returns its time.</summary>
    public async Task<DateTimeOffset> AdvanceAsync(DateTimeOffset now, CancellationToken cancellation)
    {
        var time = now.AddTicks(-(now.UtcTicks % _step.Ticks));
        if (time <= _time)
        {
            return time;
        }

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var (active, before) = await members.ReadActiveAsync(connection, cancellation);
        if (active?.Values.EventFields.Any() == true && await backlog.MustWaitAsync(cancellation))
        {
            return before;
        }

        await MarkAsync(connection, active, before, time, cancellation);
        return _time = time;
    }

    /// <summary>Commits the marks together with the new time, so a restart neither skips nor repeats any.</summary>
    public async Task MarkAsync(
        NpgsqlConnection connection,
        ActiveAudiences? active,
        DateTimeOffset before,
        DateTimeOffset time,
        CancellationToken cancellation)
    {
        var watched = GetWatched(active).ToArray();
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await connection.ExecuteAsync(
            """
            set local plan_cache_mode = force_custom_plan;
            update audience_clock set advanced_to = greatest(advanced_to, @time)
            """,
            new { time },
            cancellation);
        foreach (var (events, age) in watched.SelectMany(one => one.Ages.Distinct(), (one, age) => (one.Events, age)))
        {
            var query = new EventQuery();
            var aged = $"e.at between {EventWindow.Subtract("@before", age)} and {EventWindow.Subtract("@clock", age)}";
            await using var command = Create(connection, query, $"({query.Select(events, aged, true)}) e", time);
            command.Parameters.AddWithValue(nameof(before), before);
            await command.ExecuteNonQueryAsync(cancellation);
        }

        if (time - _catalogueTime >= _catalogueInterval)
        {
            await FollowCatalogueAsync(connection, watched.Select(one => one.Events), time, cancellation);
            _catalogueTime = time;
        }

        await transaction.CommitAsync(cancellation);
    }

    private async Task FollowCatalogueAsync(
        NpgsqlConnection connection,
        IEnumerable<EventSelection> watched,
        DateTimeOffset time,
        CancellationToken cancellation)
    {
        const string Take = $"""
            with taken as (
                delete from changed_products where ctid = any(array(select ctid from changed_products limit 100000))
                returning product_id, is_price_only
            ), marked as (
                {Mark} from (select customer_id, unnest(products) as product_id from carts) e
                where exists (select from taken) and product_id in (select product_id from taken)
            )
            select distinct product_id from taken where not is_price_only
            """;

        string[] changed = [.. await connection.QueryAsync<string>(Take, null, cancellation)];
        foreach (var events in watched.Where(one => changed.Length > 0 && one.UsesCatalogue)
            .DistinctBy(one => (one.Name, one.Window.Sql, one.IsFollower)))
        {
            var query = new EventQuery();
            var lines = query.Select(events.WithAnyProduct(), events.Window.Sql, forAll: true);
            await using var command = Create(connection, query, $"({lines}) e where product_id = any(@changed)", time);
            command.Parameters.AddWithValue(nameof(changed), changed);
            await command.ExecuteNonQueryAsync(cancellation);
        }
    }

    private NpgsqlCommand Create(NpgsqlConnection connection, EventQuery query, string from, DateTimeOffset time)
    {
        var command = new NpgsqlCommand($"{Mark} from {from}", connection) { CommandTimeout = 0 };
        query.AddParameters(command);
        command.Parameters.AddWithValue("clock", time);
        command.Parameters.AddWithValue("zone", shop.TimeZone.Id);
        return command;
    }

    private static IEnumerable<(EventSelection Events, IEnumerable<double> Ages)> GetWatched(ActiveAudiences? active)
    {
        var thresholds = active?.All.Select(one => TimeThresholds.Find(one.Rule.Expression)).ToArray() ?? [];
        foreach (var field in active?.Values.EventFields ?? [])
        {
            var events = field.Events!;
            yield return (events, events.Window.Ages.Concat(thresholds.SelectMany(one => one[field.Name])));
            foreach (var (_, follower) in events.Followers)
            {
                yield return (follower, follower.Window.Ages);
            }
        }
    }
}
