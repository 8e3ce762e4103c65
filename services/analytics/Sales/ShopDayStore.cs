using Ecom.Analytics.Tables;
using Ecom.Analytics.Visits;
using Ecom.Shops;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Ecom.Storage.Settings;
using Npgsql;

namespace Ecom.Analytics.Sales;

/// <summary>Moves sales, visits and searches to the days of the shop's current time zone.</summary>
/// <remarks>The days are not computed in SQL, because PostgreSQL reads names such as CET as fixed offsets.</remarks>
internal sealed class ShopDayStore(NpgsqlDataSource database, Shop shop)
{
    private const string Setting = "time-zone-of-days";
    private const int PageSize = 5_000;

    private static readonly DatedTables[] _tables =
    [
        new("sale_id", "occurred_at", ["sales", "sale_lines"]),
        new("visit_id", "started_at", ["visits"]),
        new("search_id", "searched_at", ["searches"]),
    ];

    /// <summary>Corrects all days, unless that has been done for the current time zone.</summary>
    public async Task UpdateAsync(CancellationToken cancellation)
    {
        var zone = shop.TimeZone.Id;
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var stored = await SettingsStore.ReadAsync(connection, Setting, cancellation);
        if (stored == zone)
        {
            return;
        }

        // Another replica may use the old time zone for a moment longer, so only a second pass completes the change.
        var started = $"{zone} (started)";
        await SettingsStore.WriteAsync(connection, Setting, started, cancellation);
        foreach (var tables in _tables)
        {
            for (long? after = 0; after is not null;)
            {
                after = await UpdatePageAsync(connection, tables, after.Value, cancellation);
            }
        }

        if (stored == started && shop.TimeZone.Id == zone)
        {
            await SettingsStore.WriteAsync(connection, Setting, zone, cancellation);
        }
    }

    // Returns the last id of the page, or null after the last page.
    private async Task<long?> UpdatePageAsync(
        NpgsqlConnection connection, DatedTables tables, long after, CancellationToken cancellation)
    {
        var (id, time, names) = tables;
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await ErasureLock.TakeAsync(connection, cancellation);
        var rows = await connection.QueryAsync<(long Id, DateTime At, DateTime Day)>(
            $"select {id}, {time}, day::timestamp from {names[0]} where {id} > @after order by {id} limit {PageSize}",
            new { after },
            cancellation);
        var moved = rows.Where(row => shop.GetDay(row.At) != DateOnly.FromDateTime(row.Day)).ToArray();
        await using var batch = new NpgsqlBatch(connection);
        batch.Add(AttributionWriter.UseIndexes);
        foreach (var table in names)
        {
            batch.Add(
                $"update {table} set day = moved.day from unnest($1, $2) as moved (id, day) where {id} = moved.id",
                moved.Column(row => row.Id),
                moved.Column(row => shop.GetDay(row.At)));
        }

        await batch.ExecuteNonQueryAsync(cancellation);
        await transaction.CommitAsync(cancellation);
        return rows.Count == PageSize ? rows[^1].Id : null;
    }

    // Tables that share an id. The first one has the time.
    private sealed record DatedTables(string Id, string Time, string[] Names);
}
