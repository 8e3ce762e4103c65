using System.Diagnostics;
using Ecom.Hosting;
using Ecom.Hosting.Jobs;
using Ecom.Storage.Postgres;
using Ecom.Storage.Redis;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Ecom.OnlineState;

/// <summary>
/// Saves checkpoints of the active generation, and finds the position to replay from after a Redis crash.
/// </summary>
/// <remarks>
/// <para>
/// Each recorded change carries the last value of the sequence <c>positions</c>, which advances every second. A value
/// becomes a checkpoint once every transaction that may carry a smaller one has ended. This requires that the service
/// writes to Redis before it commits.
/// </para>
/// <para>
/// A transaction must write something before it reads the sequence, because only then does PostgreSQL list it as
/// running. Unlike transaction ids, sequence values stay in order when a database is restored on another server.
/// </para>
/// </remarks>
public sealed partial class GenerationCheckpoints(
    NpgsqlDataSource database,
    CheckpointStore checkpoints,
    RedisEpoch epochs,
    Generations generations,
    ReplayedTable replayed,
    ServiceIdentity identity,
    ILogger<GenerationCheckpoints> logger)
    : PollingCache("the position of online state", TimeSpan.FromSeconds(1), logger)
{
    private const int MaxStep = 20;

    private readonly Stopwatch _sinceStep = Stopwatch.StartNew();

    // A position that becomes a checkpoint once the transactions that began before it have ended.
    private (long Position, long Transaction)? _pending;

    /// <inheritdoc />
    public override IReadOnlyList<string> Tables =>
        [replayed.Name, "generations", "erased_ids", "reinstated_ids", "merged_customers"];

    /// <inheritdoc />
    protected override TimeSpan MaxInterval => TimeSpan.FromSeconds(MaxStep);

    /// <summary>Begins the repair of a lost generation and returns the position to replay from.</summary>
    /// <param name="lost">The generation.</param>
    /// <param name="epoch">The current epoch of Redis.</param>
    /// <param name="cancellation">Cancels the query.</param>
    /// <returns>
    /// Null if the generation must be rebuilt: it is not <see cref="CheckpointState.Behind"/>, the database was
    /// restored from a backup, or a customer who was erased or merged since the checkpoint would come back.
    /// </returns>
    public async Task<long?> BeginRepairAsync(Generation lost, string epoch, CancellationToken cancellation)
    {
        const string CanReplay = """
            select last_value >= @MaxPosition and not exists (select from erased_ids where position >= @Position)
                and not exists (select from reinstated_ids where position >= @Position)
                and not exists (select from merged_customers where position >= @Position)
            from positions
            """;

        var key = GetKey(lost);
        var status = await checkpoints.GetStatusAsync(key, lost.Epoch, epoch);
        if (status.State == CheckpointState.Resharded)
        {
            // This is permanent: moving the slots back does not make the checkpoints valid again.
            await generations.MarkLostAsync(cancellation);
        }

        return status.State == CheckpointState.Behind
            && await database.ExecuteScalarAsync<bool>(
                CanReplay, new { status.Position, status.MaxPosition }, cancellation)
            && await checkpoints.TryBeginRepairAsync(key, lost.Epoch!, epoch)
                ? status.Position
                : null;
    }

    /// <inheritdoc />
    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        // The order of the columns matters: a transaction that read a smaller position has a smaller id.
        const string Next = """
            select (select max(nextval('positions')) from generate_series(1, @seconds)) as position,
                pg_current_xact_id()::text::bigint as transaction,
                pg_snapshot_xmin(pg_current_snapshot())::text::bigint as oldest_running
            """;

        var active = generations.Active;
        if (active.IsLost || await epochs.TryReadPrimariesAsync() is not { } reading || reading.Epoch != active.Epoch)
        {
            return;
        }

        var key = GetKey(active);
        var saved = (await checkpoints.LoadAsync(key, reading)).Max(checkpoint => checkpoint?.Position ?? 0);
        var seconds = (int)Math.Clamp(_sinceStep.Elapsed.TotalSeconds, 1, MaxStep);
        _sinceStep.Restart();
        var next = await database.QuerySingleAsync<(long Position, long Transaction, long OldestRunning)>(
            Next, new { seconds }, cancellation);
        if (saved >= next.Position)
        {
            await generations.MarkLostAsync(cancellation);
            LogAhead(active.Number);
        }
        else if (_pending is not { } pending)
        {
            _pending = (next.Position, next.Transaction);
        }
        else if (pending.Transaction < next.OldestRunning && reading.IsSettled)
        {
            await checkpoints.TrySaveAsync(key, pending.Position, reading);
            _pending = (next.Position, next.Transaction);
        }
    }

    private string GetKey(Generation generation) => $"{identity.Name}:g{generation.Number}:position";

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Generation {Generation} is ahead of the restored database: replacing it")]
    private partial void LogAhead(int generation);
}

/// <summary>The table whose rows carry the positions, and are replayed after a loss.</summary>
public sealed record ReplayedTable(string Name);
