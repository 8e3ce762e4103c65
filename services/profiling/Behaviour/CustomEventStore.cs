using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Behaviour;

/// <summary>Counts custom events and interactions by customer or browser, in the <c>custom_events</c> table.</summary>
internal static class CustomEventStore
{
    /// <summary>Adds the counts to a batch. The events must exclude bots and erased customers.</summary>
    public static void Add(NpgsqlBatch batch, IEnumerable<(Owner Owner, string Name, DateTimeOffset At)> events)
    {
        const string Sql = """
            insert into custom_events (owner, name, day, at, times)
            select * from unnest($1, $2, $3, $4, $5) order by 1, 2, 3, 4
            on conflict (owner, name, day, at) do update set times = custom_events.times + excluded.times
            """;

        var counts = events
            .CountBy(one => (
                one.Owner.Key,
                one.Name,
                Day: DateOnly.FromDateTime(one.At.UtcDateTime),
                At: one.Owner.StoredTime(one.At)))
            .ToArray();
        if (counts.Length > 0)
        {
            batch.Add(
                Sql,
                Column(counts.Select(count => count.Key.Key)),
                Column(counts.Select(count => count.Key.Name)),
                Column(counts.Select(count => count.Key.Day)),
                Column(counts.Select(count => count.Key.At)),
                Column(counts.Select(count => count.Value)));
        }
    }

    private static NpgsqlParameter<TValue[]> Column<TValue>(IEnumerable<TValue> values) =>
        new() { TypedValue = [.. values] };
}
