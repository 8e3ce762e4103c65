using System.Buffers;
using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using StackExchange.Redis;

namespace Ecom.Features.Online;

/// <summary>Stores feature states in Redis, with one hash per entity and generation.</summary>
/// <remarks>
/// <para>
/// The key <c>prefix:g1:{customer:42}</c> holds the state, and <c>prefix:g1:{customer:42}:applied</c> holds the ids of
/// its messages with the time they were applied. Both share a hash tag, so one script can change them together, even in
/// a cluster.
/// </para>
/// <para>
/// A message counts once per entity, regardless of order and redeliveries, if it is redelivered within
/// <see cref="AppliedIdRetention"/> of its first application. After that it would count again, so callers keep their
/// own inbox and rebuild a generation when in doubt. Keys expire after the longest window of their kind plus seven days
/// without writes, and applied ids after at most 35 days.
/// </para>
/// <para>
/// Thread-safe. Each call is one span, and most are one pipelined round trip (two with anonymous ids).
/// </para>
/// </remarks>
/// <param name="database">The Redis database.</param>
/// <param name="set">The definitions.</param>
/// <param name="prefix">The prefix of every key, for example <c>feature-store</c>. Each prefix has one owner.</param>
/// <param name="generation">The generation of state to read and write, starting at 1.</param>
/// <param name="clock">The clock for the timestamps of applied ids.</param>
/// <param name="bulk">Another connection to Redis, so that reads do not queue behind large writes.</param>
public sealed class RedisFeatureStore(
    IDatabase database, FeatureSet set, string prefix, int generation, TimeProvider clock, Func<IDatabase>? bulk = null)
{
    /// <summary>Name of the activity source of every round trip.</summary>
    public const string ActivitySourceName = "Ecom.Features";

    /// <summary>How long the id of an applied message is retained: 7 days.</summary>
    public static readonly TimeSpan AppliedIdRetention = TimeSpan.FromDays(7);

    // The first limit is what Redis applies in a few milliseconds. The second is what it applies well within the
    // client's timeout.
    private const int BulkThreshold = 64;
    private const int MaxBatchSize = 2_000;

    private static readonly TimeSpan _expiryMargin = TimeSpan.FromDays(7);
    private static readonly EntityKind[] _kinds = Enum.GetValues<EntityKind>();
    private static readonly ActivitySource _source = new(ActivitySourceName);
    private static readonly Meter _meter = new(ActivitySourceName);
    private static readonly Counter<long> _roundTrips = _meter.CreateCounter<long>(
        "ecom.features.redis.round_trips",
        "{round trip}",
        "Round trips to Redis for features. A pipeline counts as one.");

    private readonly ApplyScript[] _scripts = Array.ConvertAll(_kinds, kind => new ApplyScript(
        set.GetRetentionSpec(kind), set.LongestWindow(kind) + _expiryMargin, AppliedIdRetention, FeatureSet.MemberCap));

    private readonly string[] _prefixes = Array.ConvertAll(_kinds, kind => string.Create(
        CultureInfo.InvariantCulture, $"{prefix}:g{generation}:{{{kind.ToString().ToLowerInvariant()}:"));

    /// <summary>The generation of state that this store reads and writes.</summary>
    public int Generation => generation;

    /// <summary>Returns the same store for another generation.</summary>
    public RedisFeatureStore InGeneration(int other) => new(database, set, prefix, other, clock, bulk);

    /// <summary>The key of an entity's state.</summary>
    public string GetKey(EntityKey entity) => $"{_prefixes[(int)entity.Kind]}{entity.Id}}}";

    /// <summary>Applies deltas idempotently.</summary>
    /// <returns>
    /// The number of new messages, summed over the entities. Messages that change no count or sum always count as new.
    /// </returns>
    /// <exception cref="RedisException">
    /// Redis failed. Some deltas may have been applied, and applying all again adds only the rest.
    /// </exception>
    public async Task<int> ApplyAsync(IReadOnlyList<EntityDelta> deltas, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(deltas);
        cancellation.ThrowIfCancellationRequested();
        using var span = Start("EVALSHA", deltas.Count);
        var applied = 0;
        while (deltas.Count > 0)
        {
            var retries = new List<EntityDelta>();
            foreach (var chunk in deltas.Chunk(MaxBatchSize))
            {
                applied += await ApplyBatchAsync(chunk, retries);
            }

            deltas = retries;
        }

        return applied;
    }

    /// <summary>Reads the states of entities, in their order; an unknown entity has an empty state.</summary>
    /// <remarks>
    /// A customer's state includes the states of its anonymous ids, which are stored separately in Redis.
    /// </remarks>
    /// <param name="entities">The entities.</param>
    /// <param name="cancellation">Checked before the round trip.</param>
    /// <param name="addCommands">Adds further commands to each round trip, after the state reads.</param>
    public async Task<IReadOnlyList<EntityState>> ReadAsync(
        IReadOnlyList<EntityKey> entities, CancellationToken cancellation, Action<IBatch>? addCommands = null)
    {
        ArgumentNullException.ThrowIfNull(entities);
        cancellation.ThrowIfCancellationRequested();
        using var span = Start("HGETALL", entities.Count);
        var states = await ReadStoredAsync(entities, addCommands);
        var visitors = states
            .SelectMany(state => state.AnonymousIds.Select(id => (state, new EntityKey(EntityKind.Visitor, id))))
            .ToArray();
        if (visitors.Length > 0)
        {
            var read = await ReadStoredAsync([.. visitors.Select(pair => pair.Item2)], addCommands);
            foreach (var ((customer, _), visitor) in visitors.Zip(read))
            {
                customer.Merge(visitor);
            }
        }

        return states;
    }

    /// <summary>Reads one state as stored, without merging its anonymous ids.</summary>
    public async Task<EntityState> ReadStoredAsync(EntityKey entity, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        using var span = Start("HGETALL", 1);
        return (await ReadStoredAsync([entity]))[0];
    }

    /// <summary>Replaces the aggregates of some definitions in one step. No other writer may be active.</summary>
    /// <param name="entity">The entity.</param>
    /// <param name="definitions">The definitions.</param>
    /// <param name="delta">The effect of all messages on these definitions, or null if there is none.</param>
    internal async Task ReplaceAsync(EntityKey entity, IReadOnlyList<FeatureDefinition> definitions, EntityDelta? delta)
    {
        using var span = Start("MULTI", 1);
        var fields = Array.FindAll(
            await database.HashKeysAsync(GetKey(entity)),
            field => definitions.Any(definition => field.StartsWith(definition.Name + ":")));
        var transaction = database.CreateTransaction();
        List<Task> commands = fields.Length == 0 ? [] : [transaction.HashDeleteAsync(GetKey(entity), fields)];
        if (delta is not null)
        {
            commands.Add(transaction.SortedSetRemoveAsync(
                GetAppliedKey(entity), [.. delta.MessageIds.Select(id => (RedisValue)id.ToByteArray())]));
            commands.Add(transaction.ScriptEvaluateAsync(
                _scripts[(int)entity.Kind].Text, GetKeys(delta), Arguments(delta), CommandFlags.NoScriptCache));
        }

        await transaction.ExecuteAsync();
        await Task.WhenAll(commands);
    }

    /// <summary>Removes entities for an erasure.</summary>
    public async Task RemoveAsync(IReadOnlyList<EntityKey> entities, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(entities);
        cancellation.ThrowIfCancellationRequested();
        using var span = Start("DEL", entities.Count);
        await Task.WhenAll(entities.Select(entity =>
            database.KeyDeleteAsync([GetKey(entity), GetAppliedKey(entity)])));
    }

    /// <summary>Removes the aggregates of an entity, so that they can be recomputed, and keeps its links.</summary>
    public async Task ResetAsync(EntityKey entity, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        using var span = Start("HDEL", 1);
        var fields = await database.HashKeysAsync(GetKey(entity));
        await database.HashDeleteAsync(
            GetKey(entity), [.. fields.Where(name => !name.StartsWith(StateCodec.LinkHead))]);
        await database.KeyDeleteAsync(GetAppliedKey(entity));
    }

    /// <summary>Removes a person's id from other entities' distinct counts and links.</summary>
    /// <param name="entities">The entities that may hold it.</param>
    /// <param name="member">The id, for example of an erased customer.</param>
    /// <param name="cancellation">Checked before the round trip.</param>
    public async Task RemoveMemberAsync(
        IReadOnlyList<EntityKey> entities, string member, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(entities);
        cancellation.ThrowIfCancellationRequested();
        using var span = Start("HDEL", entities.Count);
        await Task.WhenAll(entities.Select(entity => database.HashDeleteAsync(
            GetKey(entity),
            [
                StateCodec.LinkField(member),
                .. set.GetDefinitions(entity.Kind)
                    .Where(definition => definition.Aggregation is Aggregation.Distinct or Aggregation.FirstSeen)
                    .Select(definition => (RedisValue)StateCodec.MemberField(definition.Name, member)),
            ])));
    }

    /// <summary>Adds one customer's state to another's and removes it. After a failure, call it again.</summary>
    /// <param name="source">The customer who is removed.</param>
    /// <param name="target">The customer who remains.</param>
    /// <param name="seenAt">The entities that may count the source among their distinct customers.</param>
    /// <param name="cancellation">Checked before the round trips.</param>
    internal async Task MergeCustomerAsync(
        string source, string target, IReadOnlyList<EntityKey> seenAt, CancellationToken cancellation)
    {
        var (from, to) = (new EntityKey(EntityKind.Customer, source), new EntityKey(EntityKind.Customer, target));
        var state = await ReadStoredAsync(from, cancellation);
        await Task.WhenAll(state.AnonymousIds
            .Select(id => RenameAsync(new EntityKey(EntityKind.Visitor, id), StateCodec.LinkField))
            .Concat(seenAt.SelectMany(entity => set.GetDefinitions(entity.Kind)
                .Where(definition => definition.Aggregation is Aggregation.Distinct or Aggregation.FirstSeen
                    && definition.Of is EventField.Customer or EventField.Buyer)
                .Select(definition => RenameAsync(entity, id => StateCodec.MemberField(definition.Name, id))))));
        if (state.NewestAt is null)
        {
            return;
        }

        // The id follows from the content, so the same state is added only once. The source's messages must not count
        // again either, if they are redelivered.
        var content = string.Join('\n', state.Fields().OrderBy(field => field.Key, StringComparer.Ordinal));
        var delta = new EntityDelta(set, to, readFromMs: null);
        delta.Add(new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(source + content)).AsSpan(0, 16)), state);
        await ApplyAsync([delta], cancellation);
        await database.SortedSetAddAsync(
            GetAppliedKey(to), await database.SortedSetRangeByRankWithScoresAsync(GetAppliedKey(from)));
        await RemoveAsync([from], cancellation);

        async Task RenameAsync(EntityKey entity, Func<string, string> field)
        {
            var times = await database.HashGetAsync(GetKey(entity), [field(source), field(target)]);
            if (times[0].HasValue)
            {
                await database.HashSetAsync(GetKey(entity), field(target), times.Max(time => (long)time));
                await database.HashDeleteAsync(GetKey(entity), field(source));
            }
        }
    }

    private static Activity? Start(string operation, int entities)
    {
        var span = _source.StartActivity($"redis {operation}", ActivityKind.Client);
        span?.SetTag("db.system.name", "redis");
        span?.SetTag("db.operation.name", operation);
        span?.SetTag("db.operation.batch.size", entities);
        return span;
    }

    // Applies all messages of an entity in one script and all entities in one round trip. Returns the number of new
    // messages, and adds deltas that need another round trip to the list.
    private async Task<int> ApplyBatchAsync(EntityDelta[] deltas, List<EntityDelta> retries)
    {
        var batch = (deltas.Length > BulkThreshold && bulk is not null ? bulk() : database).CreateBatch();
        var buffer = new ArrayBufferWriter<byte>();
        var replies = Array.ConvertAll(deltas, delta => batch.ScriptEvaluateAsync(
            _scripts[(int)delta.Entity.Kind].Hash, GetKeys(delta), Arguments(delta, buffer)));
        batch.Execute();
        _roundTrips.Add(1);
        await ((Task)Task.WhenAll(replies)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var applied = 0;
        var loaded = new HashSet<EntityKind>();
        foreach (var (delta, reply) in deltas.Zip(replies))
        {
            var isScriptMissing = reply.Exception?.InnerException is RedisServerException error
                && error.Message.StartsWith("NOSCRIPT", StringComparison.Ordinal);
            if (isScriptMissing && !loaded.Add(delta.Entity.Kind))
            {
                retries.Add(delta);
                continue;
            }

            var result = await (isScriptMissing ? LoadAndApplyAsync(delta) : reply);
            if (result.Resp2Type == ResultType.Integer)
            {
                applied += delta.MessageIds.Count;
            }
            else if (result.Length < delta.MessageIds.Count)
            {
                retries.Add(delta.Without(((byte[][])result!).Select(id => new Guid(id)).ToHashSet()));
            }
        }

        return applied;
    }

    private Task<RedisResult> LoadAndApplyAsync(EntityDelta delta)
    {
        _roundTrips.Add(1);
        return database.ScriptEvaluateAsync(_scripts[(int)delta.Entity.Kind].Text, GetKeys(delta), Arguments(delta));
    }

    private RedisKey[] GetKeys(EntityDelta delta) => [GetKey(delta.Entity), GetAppliedKey(delta.Entity)];

    private string GetAppliedKey(EntityKey entity) => GetKey(entity) + ":applied";

    private async Task<EntityState[]> ReadStoredAsync(
        IReadOnlyList<EntityKey> entities, Action<IBatch>? addCommands = null)
    {
        var batch = database.CreateBatch();
        var replies = Array.ConvertAll([.. entities], entity => batch.HashGetAllAsync(GetKey(entity)));
        addCommands?.Invoke(batch);
        batch.Execute();
        _roundTrips.Add(1);
        return [.. entities.Zip(await Task.WhenAll(replies), Decode)];
    }

    private EntityState Decode(EntityKey entity, HashEntry[] hash)
    {
        var state = new EntityState(set, entity.Kind);
        foreach (var entry in hash)
        {
            StateDecoder.Decode(
                state, ((ReadOnlyMemory<byte>)entry.Name).Span, ((ReadOnlyMemory<byte>)entry.Value).Span);
        }

        state.Prune();
        return state;
    }

    private RedisValue[] Arguments(EntityDelta delta, ArrayBufferWriter<byte>? buffer = null)
    {
        buffer ??= new ArrayBufferWriter<byte>();
        buffer.ResetWrittenCount();
        StateCodec.Encode(delta.Partial, buffer);
        var ids = delta.CountedIds;
        var arguments = new RedisValue[ids.Count + 2];
        arguments[0] = buffer.WrittenSpan.ToArray();
        for (var index = 0; index < ids.Count; index++)
        {
            arguments[index + 1] = ids[index].ToByteArray();
        }

        arguments[^1] = clock.GetUtcNow().ToUnixTimeMilliseconds();
        return arguments;
    }
}
