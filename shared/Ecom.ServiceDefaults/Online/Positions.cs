using System.Globalization;
using Ecom.ServiceDefaults.Jobs;
using Ecom.ServiceDefaults.Storage;
using Microsoft.Extensions.Logging;
using Npgsql;
using StackExchange.Redis;

namespace Ecom.ServiceDefaults.Online;

/// <summary>
/// Keeps a position among the keys of the active generation: all that was recorded below it is surely in them. After a
/// crash of Redis, only what was recorded from there on is applied again. In a cluster each primary has its own, and
/// the smallest counts.
/// </summary>
/// <remarks>
/// <para>
/// What is recorded carries the last number of the sequence <c>positions</c>. A new one is drawn every second. As soon
/// as every transaction is over that may carry a smaller one, it is written to Redis: behind all that it speaks of,
/// provided that the service changes Redis before it commits. An append-only file and a replica hold a beginning of
/// what was written, so however much comes back, the position in it is true.
/// </para>
/// <para>
/// A transaction that takes a number must have written something before: only then does PostgreSQL know that it runs.
/// Numbers, unlike ids of transactions, stay in order in a database that was restored elsewhere.
/// </para>
/// </remarks>
/// <param name="database">The service's database.</param>
/// <param name="redis">Redis.</param>
/// <param name="epochs">Tells lives of Redis apart.</param>
/// <param name="generations">The generations.</param>
/// <param name="identity">Whose data.</param>
/// <param name="logger">Where failures are logged.</param>
public sealed partial class Positions(
    NpgsqlDataSource database,
    IConnectionMultiplexer redis,
    RedisEpoch epochs,
    Generations generations,
    ServiceIdentity identity,
    ILogger<Positions> logger) : Follower("the position of online state", TimeSpan.FromSeconds(1), logger)
{
    // Message ids, which keep what is applied again from counting twice, are kept for seven days.
    private static readonly TimeSpan _lifetime = TimeSpan.FromDays(3);

    private Drawn? _open;

    /// <summary>The position that came back with a lost generation, whose repair begins now.</summary>
    /// <param name="lost">The generation.</param>
    /// <param name="epoch">The epoch of Redis in which it is repaired.</param>
    /// <param name="cancellation">Ends the query.</param>
    /// <returns>
    /// Null if applying what came after it is not enough: a primary has none of the epoch in which the generation was
    /// whole, or one that is not strict crashed again during the repair; slots were moved; the database has not reached
    /// it, because it was restored; a customer was erased since, and would come back.
    /// </returns>
    public async Task<long?> FindAsync(Generation lost, string epoch, CancellationToken cancellation)
    {
        const string IsUsable = """
            select last_value >= @greatest and not exists (select from erased_ids where position >= @position)
            from positions
            """;

        if (lost.Epoch is not { } whole || !RedisEpoch.HaveSameSlots(whole, epoch))
        {
            // For good: slots that are moved back do not make the positions true again.
            await generations.MarkLostAsync(cancellation);
            return null;
        }

        var now = await epochs.ReadPrimariesAsync();
        var noted = await ReadAsync(lost, now);
        var (position, greatest) = (noted.Min(one => one.Position), noted.Max(one => one.Position));
        if (!noted.All(one => one.Holds(whole, epoch))
            || !await database.ExecuteScalarAsync<bool>(IsUsable, new { position, greatest }, cancellation))
        {
            return null;
        }

        var areStrict = await Task.WhenAll(now.Primaries.Select(primary => primary.IsStrictAsync()));
        await Task.WhenAll(noted.Zip(areStrict, (one, isStrict) => redis.GetDatabase().StringSetAsync(
            one.Key, $"{one.Position} {whole} {epoch}{(isStrict ? " strict" : "")}", expiry: null, keepTtl: true)));
        return position;
    }

    /// <inheritdoc />
    protected override async Task FollowAsync(CancellationToken cancellation)
    {
        // In this order: a transaction that took a smaller number has a smaller id.
        const string Draw = """
            select nextval('positions') as position, pg_current_xact_id()::text::bigint as transaction,
                pg_snapshot_xmin(pg_current_snapshot())::text::bigint as oldest_running
            """;

        var active = generations.Active;
        if (active.IsLost || await epochs.TryReadPrimariesAsync() is not { } now || now.Epoch != active.Epoch)
        {
            return;
        }

        var written = (await ReadAsync(active, now)).Max(one => one.Position);
        var drawn = await database.QuerySingleAsync<Drawn>(Draw, null, cancellation);
        if (written >= drawn.Position)
        {
            await generations.MarkLostAsync(cancellation);
            LogAhead(active.Number);
        }
        else if (_open is not { } open)
        {
            _open = drawn;
        }
        else if (open.Transaction < drawn.OldestRunning && now.IsSettled)
        {
            await Task.WhenAll(now.Primaries.Select(primary =>
                primary.NoteAsync(KeyOf(active, primary), open.Position, _lifetime, now.Epoch)));
            _open = drawn;
        }
    }

    private RedisKey KeyOf(Generation generation, RedisPrimary primary) =>
        $"{identity.Name}:g{generation.Number}:position{primary.Suffix}";

    private Task<Noted[]> ReadAsync(Generation generation, EpochReading now) =>
        Task.WhenAll(now.Primaries.Select(primary => ReadAsync(KeyOf(generation, primary))));

    private async Task<Noted> ReadAsync(RedisKey key) =>
        ((string?)await redis.GetDatabase().StringGetAsync(key))?.Split(' ') is [var position, var whole, .. var rest]
            ? new Noted(key, long.Parse(position, CultureInfo.InvariantCulture), whole, rest)
            : new Noted(key, 0, null, []);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Generation {Generation} holds more than the database, which was restored: replacing it")]
    private partial void LogAhead(int generation);

    // A position and an epoch in which the generation was whole. If a repair began from it: the epoch of that repair,
    // and whether the primary was strict then.
    private sealed record Noted(RedisKey Key, long Position, string? Whole, string[] Repair)
    {
        public bool Holds(string whole, string now) => Repair switch
        {
            [] => Whole == whole,

            // It crashed again, during that repair or before the next position.
            [var repaired, "strict"] => Whole == whole || repaired == whole,
            _ => Whole == whole && Repair[0] == now,
        };
    }

    private sealed record Drawn
    {
        public required long Position { get; init; }

        public required long Transaction { get; init; }

        public required long OldestRunning { get; init; }
    }
}
