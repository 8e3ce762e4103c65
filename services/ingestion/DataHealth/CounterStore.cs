using System.Security.Cryptography;
using Ecom.Contracts.Behaviour;
using Ecom.Ingestion.Envelopes;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.DataHealth;

/// <summary>
/// Maintains exact counts of everything received in the table <c>counters</c>, in the same transaction as the events.
/// </summary>
internal sealed class CounterStore(NpgsqlDataSource database, IOptions<IngestionOptions> options)
{
    public const string Accepted = "accepted";
    public const string Duplicate = "duplicate";
    public const string CustomEvents = "custom_events";
    public const string Rejected = "rejected";
    public const string LinesAccepted = "lines_accepted";
    public const string LinesDuplicate = "lines_duplicate";
    public const string LinesRejected = "lines_rejected";

    /// <summary>The label for custom events whose names arrived after the limit on names was reached.</summary>
    public const string OtherEvents = "(others)";

    private const int Slots = 16;

    // Any slot works. Replicas that pick the same one only wait for each other's commit.
    private readonly short _slot = (short)RandomNumberGenerator.GetInt32(Slots);

    // Once a name has its own counter, it keeps it permanently.
    private volatile HashSet<string> _names = [];

    /// <summary>Counts the results of a batch in the open transaction.</summary>
    public async Task AddAsync(
        NpgsqlConnection connection,
        IReadOnlyList<ReadEvent> events,
        IReadOnlyList<EventOutcome> outcomes,
        CancellationToken cancellation)
    {
        const string Sql = """
            insert into counters as c (slot, name, label, value)
            select @Slot, name, label, value from unnest(@Names, @Labels, @Values) as i (name, label, value)
            order by name, label
            on conflict (slot, name, label) do update set value = c.value + excluded.value
            """;

        var counts = Count(events, outcomes);
        var named = events.Zip(outcomes).Where(pair => pair.Second.Status == OutcomeStatus.Accepted)
            .Select(pair => pair.First.Message).OfType<CustomEvent>().CountBy(custom => custom.Name).ToArray();
        var known = await NamesAsync(connection, [.. named.Select(one => one.Key)], cancellation);
        foreach (var (name, count) in named)
        {
            var key = (CustomEvents, known.Contains(name) ? name : OtherEvents);
            counts[key] = counts.GetValueOrDefault(key) + count;
        }

        await connection.ExecuteAsync(
            Sql,
            new
            {
                Slot = _slot,
                Names = counts.Keys.Select(key => key.Name).ToArray(),
                Labels = counts.Keys.Select(key => key.Label).ToArray(),
                Values = counts.Values.ToArray(),
            },
            cancellation);
    }

    /// <summary>All counts, by name and label.</summary>
    public async Task<IReadOnlyDictionary<(string Name, string Label), long>> ReadAsync(
        CancellationToken cancellation)
    {
        const string Sql = """
            select name, label, sum(value)::bigint as value from counters
            group by name, label order by name, label
            """;

        var rows = await database.QueryAsync<(string Name, string Label, long Value)>(Sql, null, cancellation);
        return rows.ToDictionary(row => (row.Name, row.Label), row => row.Value);
    }

    // The names are limited, because names with a variable part, such as an order number, would grow without bound.
    private async Task<IReadOnlySet<string>> NamesAsync(
        NpgsqlConnection connection, IReadOnlyCollection<string> names, CancellationToken cancellation)
    {
        const string Sql = "select distinct label from counters where name = @CustomEvents and label <> @OtherEvents";

        var max = options.Value.MaxEventNames;
        if (_names.Count < max && !_names.IsSupersetOf(names))
        {
            _names = [.. await connection.QueryAsync<string>(Sql, new { CustomEvents, OtherEvents }, cancellation)];
        }

        return _names.Union(names.Except(_names).Take(Math.Max(0, max - _names.Count))).ToHashSet();
    }

    private static Dictionary<(string Name, string Label), long> Count(
        IReadOnlyList<ReadEvent> events, IReadOnlyList<EventOutcome> outcomes)
    {
        var counts = new Dictionary<(string Name, string Label), long>();
        void Add(string name, string label, int count)
        {
            if (count > 0)
            {
                counts[(name, label)] = counts.GetValueOrDefault((name, label)) + count;
            }
        }

        foreach (var (read, outcome) in events.Zip(outcomes))
        {
            switch (outcome.Status)
            {
                case OutcomeStatus.Accepted:
                    Add(Accepted, read.Kind, 1);
                    Add(LinesAccepted, read.Kind, read.LineCount - read.RejectedLines.Count);
                    break;
                case OutcomeStatus.Duplicate:
                    Add(Duplicate, read.Kind, 1);
                    Add(LinesDuplicate, read.Kind, read.LineCount);
                    continue;
                default:
                    Add(Rejected, outcome.Rejection!.Reason, 1);
                    Add(LinesRejected, outcome.Rejection.Reason, read.LineCount - read.RejectedLines.Count);
                    break;
            }

            foreach (var line in read.RejectedLines)
            {
                Add(LinesRejected, line.Reason, 1);
            }
        }

        return counts;
    }
}
