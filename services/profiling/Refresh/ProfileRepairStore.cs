using Ecom.OnlineState;
using Ecom.Profiling.Privacy;
using Ecom.Storage.Postgres;
using Ecom.Storage.Redis;
using Npgsql;

namespace Ecom.Profiling.Refresh;

/// <summary>
/// Saves checkpoints of the profiles in Redis. After a Redis crash it marks the customers written since the last
/// checkpoint as changed, or all customers if there is no valid checkpoint.
/// </summary>
internal sealed partial class ProfileRepairStore(
    NpgsqlDataSource database,
    RedisEpoch epochs,
    CheckpointStore checkpoints,
    ErasureStore erasure,
    TimeProvider clock,
    ILogger<ProfileRepairStore> logger) : RepairInPlace(checkpoints, clock)
{
    private const string Key = "profiling:position";

    private bool _isRefilling;

    /// <summary>
    /// Checks for data loss and saves a checkpoint. Only the profile job may call it, while none of its writes is in
    /// flight.
    /// </summary>
    /// <returns>Whether Redis restarted or lost data.</returns>
    public async Task<bool> CheckAsync(CancellationToken cancellation)
    {
        if (await epochs.TryReadPrimariesAsync() is not { Epoch: var epoch } reading || !IsDue(Key, epoch))
        {
            return false;
        }

        (var dataEpoch, _isRefilling) = await database.QuerySingleAsync<(string?, bool)>(
            "select redis_epoch, refill_expected is not null from audience_clock", null, cancellation);

        // A restart may bring back erased customers, so it is handled even while memory is short.
        if (reading.IsShortOfMemory && reading.HasSameRuns(dataEpoch))
        {
            return false;
        }

        var isLost = false;
        await RecoverAsync(Key, dataEpoch, epoch, RepairAsync, cancellation);
        return isLost;

        async Task<bool> RepairAsync(CheckpointStatus status)
        {
            // Runs before the new epoch is stored, so that a failure here is retried.
            await erasure.EraseAgainAsync(cancellation);
            await MarkAsync(await FindPositionAsync(status, cancellation), epoch, cancellation);
            return isLost = true;
        }
    }

    /// <summary>Adds written profiles to the progress of a refill, if one is running.</summary>
    public Task AdvanceAsync(int count, CancellationToken cancellation) => _isRefilling
        ? database.ExecuteAsync(
            "update audience_clock set refill_done = refill_done + @count", new { count }, cancellation)
        : Task.CompletedTask;

    /// <summary>Records that the refill is complete, after a pass over all marked customers.</summary>
    public async Task EndAsync(CancellationToken cancellation)
    {
        if (_isRefilling)
        {
            await database.ExecuteAsync("update audience_clock set refill_expected = null", null, cancellation);
            _isRefilling = false;
        }
    }

    protected override Task<long> AddPositionAsync(CancellationToken cancellation) =>
        database.ExecuteScalarAsync<long>("select nextval('positions')", null, cancellation);

    // A checkpoint that is ahead of the database is useless, because the database was restored from a backup.
    private async Task<long?> FindPositionAsync(CheckpointStatus status, CancellationToken cancellation) =>
        status.State == CheckpointState.Behind
        && status.MaxPosition
            <= await database.ExecuteScalarAsync<long>("select last_value from positions", null, cancellation)
            ? status.Position
            : null;

    private async Task MarkAsync(long? position, string epoch, CancellationToken cancellation)
    {
        // Start one position earlier, because a replica that had just lost the lease may still have been writing.
        const string Since = """
            select customer_id from profiles where redis_position >= @position - 1
            union select customer_id from predictions where redis_position >= @position - 1
            """;
        var sql = $"""
            with marked as (
                insert into changed_customers (customer_id, live, visit)
                select customer_id, false, false from {(position is null ? "customers" : $"({Since}) lost")}
                returning 1
            )
            update audience_clock
            set redis_epoch = @epoch, refill_done = 0,
                refill_expected = nullif(greatest(refill_expected - refill_done, (select count(*) from marked)), 0)
            """;

        await database.ExecuteAsync(sql, new { epoch, position }, cancellation, timeoutSeconds: 0);
        if (await database.ExecuteScalarAsync<long?>(
            "select refill_expected from audience_clock", null, cancellation) is { } missing)
        {
            _isRefilling = true;
            LogMarked(missing);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Redis restarted or lost data: rebuilding {Count} profiles")]
    private partial void LogMarked(long count);
}
