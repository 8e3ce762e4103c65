using System.Collections.Concurrent;
using System.Globalization;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.RawLog;

/// <summary>Manages the raw log's partitions, one per day of receipt (UTC).</summary>
internal sealed class EventPartitionStore(NpgsqlDataSource database)
{
    private readonly ConcurrentDictionary<DateOnly, bool> _known = new();

    /// <summary>Ensures that the day's partition exists. The result is cached.</summary>
    public async Task EnsureAsync(DateOnly day, CancellationToken cancellation)
    {
        if (_known.ContainsKey(day))
        {
            return;
        }

        var name = day.ToString("yyyyMMdd", CultureInfo.InvariantCulture);
        await Partitions.AddAsync(database, "events", name, day, day.AddDays(1), cancellation);

        // No query filters by body, and collecting statistics on bodies costs PostgreSQL more than on all other
        // columns.
        await database.ExecuteAsync(
            $"alter table events_{name} alter column body set statistics 0, alter column link_body set statistics 0",
            null,
            cancellation);
        _known[day] = true;
    }
}
