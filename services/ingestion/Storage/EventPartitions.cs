using System.Collections.Concurrent;
using System.Globalization;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Ingestion.Storage;

/// <summary>The raw log's partitions, one a day of receipt (UTC).</summary>
internal sealed class EventPartitions(NpgsqlDataSource database)
{
    private readonly ConcurrentDictionary<DateOnly, bool> _known = new();

    /// <summary>Makes sure that the day's partition exists; costs nothing once it is known to.</summary>
    public async Task EnsureAsync(DateOnly day, CancellationToken cancellation)
    {
        if (_known.ContainsKey(day))
        {
            return;
        }

        var name = day.ToString("yyyyMMdd", CultureInfo.InvariantCulture);
        await Partitions.AddAsync(database, "events", name, day, day.AddDays(1), cancellation);

        // Nothing looks for bodies, and comparing thousands of them for statistics costs PostgreSQL more than the
        // statistics of the rest.
        await database.ExecuteAsync(
            $"alter table events_{name} alter column body set statistics 0, alter column link_body set statistics 0",
            null,
            cancellation);
        _known[day] = true;
    }
}
