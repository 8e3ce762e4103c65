using Ecom.ServiceDefaults.Online;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Profiling.Storage;

/// <summary>
/// Keeps a position in Redis next to the profiles. After a crash of Redis it marks the customers who were written
/// since, or all of them if no position came back.
/// </summary>
internal sealed partial class ProfileRepair(
    NpgsqlDataSource database,
    RedisEpoch epochs,
    Erasure erasure,
    RefillCheck refill,
    TimeProvider clock,
    ILogger<ProfileRepair> logger)
{
    private const string Key = "profiling:position";
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan _lifetime = TimeSpan.FromDays(3);

    private string? _epoch;
    private long _notedAt;

    /// <summary>Only for the job that writes profiles, while none of its writes is under way.</summary>
    public async Task FollowAsync(CancellationToken cancellation)
    {
        if (await epochs.TryReadAsync() is not { } epoch
            || (epoch == _epoch && clock.GetElapsedTime(_notedAt) < _interval))
        {
            return;
        }

        var whole = await database.ExecuteScalarAsync<string?>(
            "select redis_epoch from audience_clock", null, cancellation);
        if (whole != epoch)
        {
            // Before the new epoch is stored, so that a failure here is tried again.
            await erasure.EraseAgainAsync(cancellation);
            await MarkAsync(await FindPositionAsync(whole, cancellation), epoch, cancellation);
        }

        var position = await database.ExecuteScalarAsync<long>("select nextval('positions')", null, cancellation);
        await epochs.TryNoteAsync(Key, position, _lifetime, epoch);
        (_epoch, _notedAt) = (epoch, clock.GetTimestamp());
    }

    // One that is ahead of the database is of no use: the database was restored.
    private async Task<long?> FindPositionAsync(string? whole, CancellationToken cancellation) =>
        await epochs.FindNotedAsync(Key) is var (position, epoch)
        && epoch == whole
        && position <= await database.ExecuteScalarAsync<long>("select last_value from positions", null, cancellation)
            ? position
            : null;

    private async Task MarkAsync(long? position, string epoch, CancellationToken cancellation)
    {
        // From one position earlier: a replica that had just lost the job may still have been writing.
        const string Since = """
            select customer_id from profiles where redis_position >= @position - 1
            union select customer_id from predictions where redis_position >= @position - 1
            """;
        var sql = $"""
            with noted as (update audience_clock set redis_epoch = @epoch)
            insert into changed_customers (customer_id, live, visit)
            select customer_id, false, false from {(position is null ? "customers" : $"({Since}) lost")}
            """;

        var marked = await database.ExecuteAsync(sql, new { epoch, position }, cancellation, timeoutSeconds: 0);
        if (marked > 0)
        {
            refill.Report(0, marked);
            LogMarked(marked);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Redis restarted or lost data: making {Count} profiles again")]
    private partial void LogMarked(int count);
}
