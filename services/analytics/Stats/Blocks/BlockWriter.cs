using System.Data;
using System.Diagnostics;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Stats.Blocks;

/// <summary>Rebuilds the blocks of the days that the triggers have marked as stale.</summary>
internal sealed class BlockWriter(NpgsqlDataSource database)
{
    // Small days share a transaction, but an erasure waits for its lock.
    private static readonly TimeSpan _maxTransaction = TimeSpan.FromMilliseconds(200);

    /// <summary>Deletes the blocks that the open transaction has made stale, including any being written.</summary>
    public static Task DeleteChangedAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Sql = """
            lock table blocks in share mode;
            delete from blocks where (source, day) in (select source, day from stale_days where marked_at = now())
            """;

        return connection.ExecuteAsync(Sql, null, cancellation);
    }

    /// <param name="today">This day keeps changing, so it always waits for the maximum delay.</param>
    /// <param name="minIdle">An earlier day is rebuilt once it has not changed for this long.</param>
    /// <param name="maxDelay">Any day is rebuilt once it has been stale for this long.</param>
    /// <param name="cancellation">Stops the work. The next call continues it.</param>
    public async Task RebuildAsync(DateOnly today, TimeSpan minIdle, TimeSpan maxDelay, CancellationToken cancellation)
    {
        const string Sql = """
            select source, day
            from stale_days
            group by source, day
            having min(marked_at) <= now() - @maxDelay or (day < @today and max(marked_at) <= now() - @minIdle)
            order by day desc
            """;
        var due = await database.QueryAsync<(string Source, DateOnly Day)>(
            Sql, new { today, minIdle, maxDelay }, cancellation);
        foreach (var days in due.GroupBy(stale => stale.Source, stale => stale.Day))
        {
            var source = BlockSource.All.Single(one => one.Name == days.Key);
            BlockColumn[] columns = [.. source.Columns.Select(name => new BlockColumn(name))];
            for (var waiting = new Queue<DateOnly>(days); waiting.Count > 0;)
            {
                await RebuildAsync(source, columns, waiting, cancellation);
            }
        }
    }

    // The marks and the rows come from one snapshot. A change that it does not see therefore keeps its mark.
    private async Task RebuildAsync(
        BlockSource source, BlockColumn[] columns, Queue<DateOnly> waiting, CancellationToken cancellation)
    {
        const string Begin = $"""
            lock table blocks in row exclusive mode;
            select {Planner.OnePlan}, set_config('synchronous_commit', 'off', true)
            """;
        const string Unmark = "delete from stale_days where source = @Name and day = any(@done)";

        await using var connection = await database.OpenTransactionAsync(
            cancellation, IsolationLevel.RepeatableRead, Begin);
        var (done, started) = (new List<DateOnly>(), Stopwatch.GetTimestamp());
        do
        {
            done.Add(waiting.Dequeue());
            await ReplaceAsync(connection, source, columns, done[^1], cancellation);
        }
        while (waiting.Count > 0 && Stopwatch.GetElapsedTime(started) < _maxTransaction);

        await connection.ExecuteAsync(Unmark, new { source.Name, done = done.ToArray() }, cancellation);
        await connection.CommitAsync(cancellation);
    }

    private static async Task ReplaceAsync(
        NpgsqlConnection connection,
        BlockSource source,
        BlockColumn[] columns,
        DateOnly day,
        CancellationToken cancellation)
    {
        await connection.ExecuteAsync(
            "delete from blocks where source = @Name and day = @day", new { source.Name, day }, cancellation);

        List<Dictionary<string, object>> blocks = [];
        await new BlockReader(connection, source, columns, Pack).ReadRowsAsync(day, cancellation);
        foreach (var block in blocks)
        {
            await connection.ExecuteAsync(
                $"insert into blocks ({string.Join(", ", block.Keys)}) values (@{string.Join(", @", block.Keys)})",
                block,
                cancellation);
        }

        void Pack(DateOnly _, int count) =>
            blocks.Add(new(columns.ToDictionary(column => column.Name, object (column) => column.Pack(count)))
            {
                ["source"] = source.Name,
                ["day"] = day,
                ["part"] = blocks.Count,
                ["row_count"] = count,
            });
    }
}
