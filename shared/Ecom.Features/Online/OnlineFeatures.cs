using System.Collections.Concurrent;
using System.Globalization;
using StackExchange.Redis;

namespace Ecom.Features.Online;

/// <summary>
/// Accesses feature states in Redis across generations. Reads use the active generation, and writes also go to the one
/// being built.
/// </summary>
/// <param name="redis">The Redis connection.</param>
/// <param name="bulk">A second connection, so that reads do not queue behind large writes.</param>
/// <param name="set">The definitions.</param>
/// <param name="prefix">The prefix of every key, for example <c>feature-store</c>. Each prefix has one owner.</param>
/// <param name="written">Numbers of the generations that are written, the active one first.</param>
/// <param name="refresh">Refreshes <paramref name="written"/> if needed before each write.</param>
/// <param name="clock">The clock for the timestamps of applied ids and for expiry.</param>
public sealed class OnlineFeatures(
    IConnectionMultiplexer redis,
    Func<IDatabase> bulk,
    FeatureSet set,
    string prefix,
    Func<IReadOnlyList<int>> written,
    Func<CancellationToken, ValueTask> refresh,
    TimeProvider clock)
{
    private const int PageSize = 1000;
    private const string AppliedSuffix = ":applied";

    private readonly ConcurrentDictionary<int, RedisFeatureStore> _stores = new();

    /// <summary>The definitions.</summary>
    public FeatureSet Set => set;

    /// <summary>The store of the active generation, which serves reads.</summary>
    public RedisFeatureStore Active => InGeneration(written()[0]);

    /// <summary>The store of the generation that is being built, if there is one.</summary>
    public IEnumerable<RedisFeatureStore> Building => written().Skip(1).Select(InGeneration);

    /// <summary>Returns the store of one generation, for the job that fills it.</summary>
    public RedisFeatureStore InGeneration(int generation) => _stores.GetOrAdd(
        generation, number => new RedisFeatureStore(redis.GetDatabase(), set, prefix, number, clock, bulk));

    /// <summary>Returns an instance with the same definitions and no generations to read or write.</summary>
    public OnlineFeatures WithoutWriting() =>
        new(redis, bulk, set, prefix, () => [], _ => ValueTask.CompletedTask, clock);

    /// <summary>Folds messages into deltas for a service that reads only current values.</summary>
    public IReadOnlyList<EntityDelta> FoldForNow(
        IReadOnlyList<KeyValuePair<Guid, IReadOnlyList<ShopEvent>>> messages) => set.Fold(messages, clock.GetUtcNow());

    /// <summary>Adds deltas to the active generation and to the one that is being built.</summary>
    /// <exception cref="RedisException">
    /// Redis failed. Some deltas may have been applied, and applying all again adds only the rest.
    /// </exception>
    public Task ApplyAsync(IReadOnlyList<EntityDelta> deltas, CancellationToken cancellation) =>
        deltas is [] ? Task.CompletedTask : WriteAsync(store => store.ApplyAsync(deltas, cancellation), cancellation);

    /// <summary>Replaces some aggregates of an entity in every generation that is written.</summary>
    public Task ReplaceAsync(
        EntityKey entity,
        IReadOnlyList<FeatureDefinition> definitions,
        EntityDelta? delta,
        CancellationToken cancellation) =>
        WriteAsync(store => store.ReplaceAsync(entity, definitions, delta), cancellation);

    /// <summary>Removes entities from every generation that is written.</summary>
    public Task RemoveAsync(IReadOnlyList<EntityKey> entities, CancellationToken cancellation) =>
        WriteAsync(store => store.RemoveAsync(entities, cancellation), cancellation);

    /// <summary>Removes an entity's aggregates, but not its links, from every generation that is written.</summary>
    public Task ResetAsync(EntityKey entity, CancellationToken cancellation) =>
        WriteAsync(store => store.ResetAsync(entity, cancellation), cancellation);

    /// <summary>Merges two customers in every generation that is written. Writers must be blocked.</summary>
    public Task MergeCustomerAsync(
        string source, string target, IReadOnlyList<EntityKey> seenAt, CancellationToken cancellation) =>
        WriteAsync(store => store.MergeCustomerAsync(source, target, seenAt, cancellation), cancellation);

    /// <summary>Removes an id from the entities' distinct counts in every generation that is written.</summary>
    public Task RemoveMemberAsync(
        IReadOnlyList<EntityKey> entities, string member, CancellationToken cancellation) =>
        WriteAsync(store => store.RemoveMemberAsync(entities, member, cancellation), cancellation);

    /// <summary>
    /// Compares the stored states of two generations exactly. No writes may happen during the comparison.
    /// </summary>
    /// <remarks>
    /// Data that no read can use any more is ignored, because it may have expired in only one generation.
    /// </remarks>
    /// <param name="primaries">The servers that hold all keys.</param>
    /// <param name="one">The first generation.</param>
    /// <param name="other">The second generation.</param>
    /// <param name="limit">The maximum number of entities to take from each generation, in no particular order.</param>
    /// <param name="cancellation">The cancellation token.</param>
    /// <returns>How many entities were compared, and which ones differed.</returns>
    public async Task<(int Compared, IReadOnlyList<EntityKey> Differing)> CompareAsync(
        IEnumerable<IServer> primaries, int one, int other, int limit, CancellationToken cancellation)
    {
        var entities = new HashSet<EntityKey>();
        foreach (var generation in new[] { one, other })
        {
            entities.UnionWith(await EntitiesAsync(primaries, generation).Take(limit).ToListAsync(cancellation));
        }

        var differing = new List<EntityKey>();
        foreach (var page in entities.Chunk(PageSize))
        {
            var left = await StoredAsync(one, page);
            var right = await StoredAsync(other, page);
            differing.AddRange(page.Where((_, i) => !SameFields(left[i], right[i], clock.GetUtcNow())));
        }

        return (entities.Count, differing);

        Task<EntityState[]> StoredAsync(int generation, IEnumerable<EntityKey> page) => Task.WhenAll(
            page.Select(entity => InGeneration(generation).ReadStoredAsync(entity, cancellation)));
    }

    private static bool SameFields(EntityState left, EntityState right, DateTimeOffset now)
    {
        left.AgeTo(now);
        right.AgeTo(now);
        var (one, other) = (left.Fields(), right.Fields());
        return one.Count == other.Count
            && one.All(field => other.TryGetValue(field.Key, out var value) && value == field.Value);
    }

    private async Task WriteAsync(Func<RedisFeatureStore, Task> write, CancellationToken cancellation)
    {
        await refresh(cancellation);
        foreach (var generation in written())
        {
            await write(InGeneration(generation));
        }
    }

    private string KeyPrefix(int generation) =>
        string.Create(CultureInfo.InvariantCulture, $"{prefix}:g{generation}:{{");

    private async IAsyncEnumerable<EntityKey> EntitiesAsync(IEnumerable<IServer> primaries, int generation)
    {
        var begin = KeyPrefix(generation).Length;
        var keys = primaries.ToAsyncEnumerable().SelectMany(
            primary => primary.KeysAsync(redis.GetDatabase().Database, $"{KeyPrefix(generation)}*", PageSize));
        await foreach (var key in keys)
        {
            var name = key.ToString();
            if (name.EndsWith(AppliedSuffix, StringComparison.Ordinal) && name[^(AppliedSuffix.Length + 1)] == '}')
            {
                continue;
            }

            var colon = name.IndexOf(':', begin);
            yield return new EntityKey(
                Enum.Parse<EntityKind>(name[begin..colon], ignoreCase: true), name[(colon + 1)..^1]);
        }
    }
}
