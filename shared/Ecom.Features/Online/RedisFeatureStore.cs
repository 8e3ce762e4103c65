using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Globalization;
using StackExchange.Redis;

namespace Ecom.Features.Online;

/// <summary>Feature states in Redis: one hash per entity and generation.</summary>
/// <remarks>
/// <para>
/// Keys: <c>prefix:g1:{customer:42}</c> holds the state, <c>prefix:g1:{customer:42}:applied</c> the ids of the
/// messages in it, by the time they were applied. Both share a hash tag, so that one script changes them together and
/// a cluster works.
/// </para>
/// <para>
/// A message counts once for each entity, in whatever order and however often it comes, as long as it comes again
/// within
/// <see cref="AppliedKept"/> of its first application; after that it would count again, so callers keep an inbox of
/// their own and rebuild a generation when in doubt. Keys expire when nothing was added for the longest window of
/// their kind and seven days; ids after 35 days at the latest.
/// </para>
/// <para>Thread-safe. Each call is one span, and most are one pipelined round trip (two with anonymous ids).</para>
/// </remarks>
/// <param name="database">Redis.</param>
/// <param name="set">The definitions.</param>
/// <param name="prefix">Start of every key, for example <c>feature-store</c>; one owner a prefix.</param>
/// <param name="generation">Which generation of state is read and written, from 1.</param>
/// <param name="clock">Stamps applied ids.</param>
/// <param name="bulk">Another connection to Redis, so that reads do not queue behind large writes.</param>
public sealed class RedisFeatureStore(
    IDatabase database, FeatureSet set, string prefix, int generation, TimeProvider clock, Func<IDatabase>? bulk = null)
{
    /// <summary>Name of the activity source of every round trip.</summary>
    public const string ActivitySourceName = "Ecom.Features";

    /// <summary>How long the id of an applied message is kept: 7 days.</summary>
    public static readonly TimeSpan AppliedKept = TimeSpan.FromDays(7);

    // Deltas that take Redis a few milliseconds, and deltas that it answers well within the client's timeout.
    private const int MostBesideReads = 64;
    private const int MostAtOnce = 2_000;

    private static readonly TimeSpan _expiryMargin = TimeSpan.FromDays(7);
    private static readonly FieldMerge[] _merges = Enum.GetValues<FieldMerge>();
    private static readonly EntityKind[] _kinds = Enum.GetValues<EntityKind>();
    private static readonly ActivitySource _source = new(ActivitySourceName);
    private static readonly Meter _meter = new(ActivitySourceName);
    private static readonly Counter<long> _roundTrips = _meter.CreateCounter<long>(
        "ecom.features.redis.round_trips",
        "{round trip}",
        "Round trips to feature states in Redis; pipelined commands are one.");

    private readonly ApplyScript[] _scripts = Array.ConvertAll(_kinds, kind => new ApplyScript(
        set.RetentionTextOf(kind), set.LongestWindow(kind) + _expiryMargin, AppliedKept, FeatureSet.MemberCap));

    private readonly string[] _prefixes = Array.ConvertAll(_kinds, kind => string.Create(
        CultureInfo.InvariantCulture, $"{prefix}:g{generation}:{{{kind.ToString().ToLowerInvariant()}:"));

    /// <summary>The definitions.</summary>
    public FeatureSet Set => set;

    /// <summary>Which generation of state this reads and writes.</summary>
    public int Generation => generation;

    /// <summary>The same store on another generation.</summary>
    public RedisFeatureStore InGeneration(int other) => new(database, set, prefix, other, clock, bulk);

    /// <summary>The key of an entity's state.</summary>
    public string KeyOf(EntityKey entity) => $"{_prefixes[(int)entity.Kind]}{entity.Id}}}";

    /// <summary>Adds deltas, each once.</summary>
    /// <returns>
    /// How many messages were new, summed over the entities; those without counts or sums always are.
    /// </returns>
    /// <exception cref="RedisException">Redis failed. Some deltas may be in; applying all again adds the
    /// others.</exception>
    public async Task<int> ApplyAsync(IReadOnlyList<EntityDelta> deltas, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(deltas);
        cancellation.ThrowIfCancellationRequested();
        using var span = Start("EVALSHA", deltas.Count);
        var applied = 0;
        while (deltas.Count > 0)
        {
            var again = new List<EntityDelta>();
            foreach (var some in deltas.Chunk(MostAtOnce))
            {
                applied += await ApplyTogetherAsync(some, again);
            }

            deltas = again;
        }

        return applied;
    }

    /// <summary>Reads the states of entities, in their order; an unknown entity has an empty state.</summary>
    /// <remarks>A customer's state includes those of its anonymous ids; they stay apart in Redis.</remarks>
    /// <param name="entities">The entities.</param>
    /// <param name="cancellation">Checked before the round trip.</param>
    /// <param name="also">Adds what else is asked to each round trip, after the states.</param>
    public async Task<IReadOnlyList<EntityState>> ReadAsync(
        IReadOnlyList<EntityKey> entities, CancellationToken cancellation, Action<IBatch>? also = null)
    {
        ArgumentNullException.ThrowIfNull(entities);
        cancellation.ThrowIfCancellationRequested();
        using var span = Start("HGETALL", entities.Count);
        var states = await ReadStoredAsync(entities, also);
        var visitors = states
            .SelectMany(state => state.AnonymousIds.Select(id => (state, new EntityKey(EntityKind.Visitor, id))))
            .ToArray();
        if (visitors.Length > 0)
        {
            var read = await ReadStoredAsync([.. visitors.Select(pair => pair.Item2)], also);
            foreach (var ((customer, _), visitor) in visitors.Zip(read))
            {
                customer.Merge(visitor);
            }
        }

        return states;
    }

    /// <summary>Reads one state as it is stored: without its anonymous ids.</summary>
    public async Task<EntityState> ReadStoredAsync(EntityKey entity, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        using var span = Start("HGETALL", 1);
        return (await ReadStoredAsync([entity]))[0];
    }

    /// <summary>Removes entities: for erasure.</summary>
    public async Task RemoveAsync(IReadOnlyList<EntityKey> entities, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(entities);
        cancellation.ThrowIfCancellationRequested();
        using var span = Start("DEL", entities.Count);
        await Task.WhenAll(entities.Select(entity =>
            database.KeyDeleteAsync([KeyOf(entity), AppliedKeyOf(entity)])));
    }

    /// <summary>Removes the aggregates of an entity, so that they can be recomputed, and keeps its links.</summary>
    public async Task ResetAsync(EntityKey entity, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        using var span = Start("HDEL", 1);
        var fields = await database.HashKeysAsync(KeyOf(entity));
        await database.HashDeleteAsync(KeyOf(entity), [.. fields.Where(name => !name.StartsWith(StateCodec.LinkHead))]);
        await database.KeyDeleteAsync(AppliedKeyOf(entity));
    }

    /// <summary>Takes a person's id out of what other entities hold of it: members of distinct counts, links.</summary>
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
            KeyOf(entity),
            [
                StateCodec.LinkField(member),
                .. set.DefinitionsOf(entity.Kind)
                    .Where(definition => definition.Aggregation == Aggregation.Distinct)
                    .Select(definition => (RedisValue)StateCodec.MemberField(definition.Name, member)),
            ])));
    }

    private static Activity? Start(string operation, int entities)
    {
        var span = _source.StartActivity($"redis {operation}", ActivityKind.Client);
        span?.SetTag("db.system.name", "redis");
        span?.SetTag("db.operation.name", operation);
        span?.SetTag("db.operation.batch.size", entities);
        return span;
    }

    // All messages of an entity in one script, all entities in one round trip. Returns how many messages were new.
    // What needs another round trip is added to the list.
    private async Task<int> ApplyTogetherAsync(EntityDelta[] deltas, List<EntityDelta> again)
    {
        var batch = (deltas.Length > MostBesideReads && bulk is not null ? bulk() : database).CreateBatch();
        var answers = Array.ConvertAll(deltas, delta => batch.ScriptEvaluateAsync(
            _scripts[(int)delta.Entity.Kind].Hash, KeysOf(delta), Arguments(delta)));
        batch.Execute();
        _roundTrips.Add(1);
        await ((Task)Task.WhenAll(answers)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var applied = 0;
        var loaded = new HashSet<EntityKind>();
        foreach (var (delta, answer) in deltas.Zip(answers))
        {
            var lacksScript = answer.Exception?.InnerException is RedisServerException error
                && error.Message.StartsWith("NOSCRIPT", StringComparison.Ordinal);
            if (lacksScript && !loaded.Add(delta.Entity.Kind))
            {
                again.Add(delta);
                continue;
            }

            var result = await (lacksScript ? LoadAndApplyAsync(delta) : answer);
            if (result.Resp2Type == ResultType.Integer)
            {
                applied += delta.MessageIds.Count;
            }
            else if (result.Length < delta.MessageIds.Count)
            {
                again.Add(delta.Without(((byte[][])result!).Select(id => new Guid(id)).ToHashSet()));
            }
        }

        return applied;
    }

    private Task<RedisResult> LoadAndApplyAsync(EntityDelta delta)
    {
        _roundTrips.Add(1);
        return database.ScriptEvaluateAsync(_scripts[(int)delta.Entity.Kind].Text, KeysOf(delta), Arguments(delta));
    }

    private RedisKey[] KeysOf(EntityDelta delta) => [KeyOf(delta.Entity), AppliedKeyOf(delta.Entity)];

    private string AppliedKeyOf(EntityKey entity) => KeyOf(entity) + ":applied";

    private async Task<EntityState[]> ReadStoredAsync(
        IReadOnlyList<EntityKey> entities, Action<IBatch>? also = null)
    {
        var batch = database.CreateBatch();
        var answers = Array.ConvertAll([.. entities], entity => batch.HashGetAllAsync(KeyOf(entity)));
        also?.Invoke(batch);
        batch.Execute();
        _roundTrips.Add(1);
        return [.. entities.Zip(await Task.WhenAll(answers), Decode)];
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

    private RedisValue[] Arguments(EntityDelta delta)
    {
        StateField[] fields = [.. StateCodec.Fields(delta.Partial)];
        var ids = delta.CountedIds;
        var arguments = new RedisValue[2 + ids.Count + _merges.Length + (2 * fields.Length)];
        var at = 0;
        arguments[at++] = ids.Count;
        foreach (var id in ids)
        {
            arguments[at++] = id.ToByteArray();
        }

        arguments[at++] = clock.GetUtcNow().ToUnixTimeMilliseconds();
        foreach (var merge in _merges)
        {
            var count = at++;
            foreach (var field in fields)
            {
                if (field.Merge == merge)
                {
                    arguments[at++] = field.Name;
                    arguments[at++] = field.Value;
                }
            }

            arguments[count] = (at - count - 1) / 2;
        }

        return arguments;
    }
}
