using Ecom.Hosting.Telemetry;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Redis;
using Microsoft.Extensions.Options;
using StackExchange.Redis;

namespace Ecom.Recommendation.Lists;

/// <summary>
/// Stores everything that a response needs as plain Redis strings: the lists of a generation, each visitor's state and
/// the popular products. One round trip reads a request's values.
/// </summary>
/// <remarks>
/// Customers' lists have no time to live. They are replaced by the next generation and deleted with their own. A
/// visitor's values share a hash tag, so that a cluster can read them together.
/// </remarks>
internal sealed partial class ListStore(
    IConnectionMultiplexer redis,
    RedisEpoch epochs,
    IOptions<RecommendationOptions> options,
    TimeProvider clock,
    ILogger<ListStore> logger)
{
    /// <summary>The pattern that matches the prefixes of a visitor's state and list keys.</summary>
    public const string VisitorPrefixes = "recommendation:[lv]is*:";

    private const string StatePrefix = "recommendation:visitor:";
    private const string PopularKey = "recommendation:popular";
    private const string TrendingKey = "recommendation:trending";
    private const string SegmentsKey = "recommendation:segments";
    private const string ListsAndSimilar = "recommendation:[ls]i*";
    private const int MaxCachedVisitors = 8_192;
    private const int WriteBatchSize = 500;

    // A value with a lower sequence number never replaces one with a higher number, because it is based on older data.
    private const string SetIfNewer = """
        local old = redis.call('GETRANGE', KEYS[1], 1, 8)
        if #old == 8 and struct.unpack('<i8', old) > tonumber(ARGV[2]) then return 0 end
        if ARGV[3] == '0' then redis.call('SET', KEYS[1], ARGV[1])
        else redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[3]) end
        return 1
        """;

    // How long an unresponsive Redis is bypassed.
    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(500);

    // The last values read, direct-mapped by the visitor's hash. They are used while Redis is unavailable.
    private readonly VisitorValues?[] _lastKnown = new VisitorValues?[MaxCachedVisitors];
    private long _bypassUntil;

    /// <summary>Reads the values that one response needs.</summary>
    /// <param name="model">The served model, or null to read no lists.</param>
    /// <param name="visitor">The visitor, or null if there is none.</param>
    /// <param name="anchors">The model positions of the products whose similar products are needed.</param>
    /// <returns>
    /// The values. If Redis fails, they are the last known ones or missing, and no exception is thrown.
    /// </returns>
    public ValueTask<VisitorValues> ReadAsync(ServedModel? model, string? visitor, IReadOnlyList<int> anchors)
    {
        var isMissing = false;
        for (var at = 0; at < anchors.Count; at++)
        {
            isMissing |= model!.Similar[anchors[at]] is null;
        }

        if (visitor is null && !isMissing)
        {
            return new(redis.IsConnected ? VisitorValues.Nobody : VisitorValues.Unavailable);
        }

        // Without a connection, a command would wait until it times out.
        return redis.IsConnected && !IsBypassed()
            ? ReadConnectedAsync(model, visitor, isMissing ? anchors : [])
            : new(GetLastKnown(visitor));
    }

    /// <summary>Reads the shared lists. Missing lists are empty, and missing segments are null.</summary>
    public async Task<PopularValues> ReadPopularAsync()
    {
        if (!redis.IsConnected)
        {
            return new PopularValues([], [], null);
        }

        var database = redis.GetDatabase();
        var popular = database.StringGetAsync(PopularKey);
        var trending = database.StringGetAsync(TrendingKey);
        var segments = database.StringGetAsync(SegmentsKey);
        return new PopularValues(
            ListCodec.Decode(await popular),
            ListCodec.Decode(await trending),
            ListCodec.DecodeSegments(await segments));
    }

    /// <summary>Writes lists of a generation, unless newer ones are there.</summary>
    public Task WriteListsAsync(long generation, IEnumerable<VisitorValue> lists) =>
        WriteIfNewerAsync(lists.Select(list => (ListPrefix(generation) + list.Visitor + "}", list)));

    /// <summary>Writes the visitors' states, unless newer ones are already stored.</summary>
    public Task WriteStatesAsync(IEnumerable<VisitorValue> states) =>
        WriteIfNewerAsync(states.Select(state => (StateKey(state.Visitor), state)));

    /// <summary>Reads the similar products of a generation. A missing list is null.</summary>
    public async Task<byte[]?[]> ReadSimilarAsync(long generation, IEnumerable<string> products)
    {
        var reads = products.Select(product => redis.GetDatabase().StringGetAsync(SimilarKey(generation, product)));
        return Array.ConvertAll(await Task.WhenAll(reads), value => (byte[]?)value);
    }

    public Task WriteSimilarAsync(long generation, IReadOnlyCollection<(string Product, byte[] List)> lists) =>
        WriteAsync([.. lists.Select(list => ((RedisKey)SimilarKey(generation, list.Product), list.List))]);

    public Task WritePopularAsync(IReadOnlyCollection<ListItem> popular, IReadOnlyCollection<ListItem> trending) =>
        WriteAsync([(PopularKey, ListCodec.Encode(popular)), (TrendingKey, ListCodec.Encode(trending))]);

    public Task WriteSegmentsAsync(IReadOnlyCollection<SegmentItems> segments) =>
        WriteAsync([(SegmentsKey, ListCodec.Encode(segments))]);

    /// <summary>Deletes the lists of dropped generations in one scan over all keys.</summary>
    public async Task DeleteAsync(IEnumerable<long> generations, CancellationToken cancellation)
    {
        using var span = RedisSpans.Start("SCAN and UNLINK");
        var prefixes = generations.SelectMany(one => new[] { ListPrefix(one), SimilarPrefix(one) }).ToHashSet();
        var database = redis.GetDatabase();
        foreach (var server in await epochs.FindServersAsync())
        {
            var keys = server.KeysAsync(database.Database, ListsAndSimilar, pageSize: 1_000)
                .Select(key => key.ToString())
                .Where(key => prefixes.Contains(key[..(key.IndexOf('{', StringComparison.Ordinal) + 1)]));
            await foreach (var some in keys.Chunk(WriteBatchSize).WithCancellation(cancellation))
            {
                await Task.WhenAll(some.Select(key => database.KeyDeleteAsync(key)));
            }
        }
    }

    /// <summary>Removes everything about visitors.</summary>
    public async Task EraseAsync(IReadOnlyCollection<string> visitors, IEnumerable<long> generations)
    {
        using var span = RedisSpans.Start("UNLINK");
        RedisKey[] keys =
        [
            .. visitors.Select(StateKey),
            .. generations.SelectMany(generation => visitors.Select(visitor => ListPrefix(generation) + visitor + "}")),
        ];
        await Task.WhenAll(keys.Select(key => redis.GetDatabase().KeyDeleteAsync(key)));
        foreach (var visitor in visitors)
        {
            _lastKnown[GetSlot(visitor)] = null;
        }
    }

    // After Redis has failed, no request waits for it. A separate task detects when it is available again.
    private bool IsBypassed()
    {
        var until = Volatile.Read(ref _bypassUntil);
        if (until == 0)
        {
            return false;
        }

        if (clock.GetTimestamp() >= until
            && Interlocked.CompareExchange(ref _bypassUntil, PauseFromNow(), until) == until)
        {
            _ = ProbeAsync();
        }

        return true;
    }

    private async Task ProbeAsync()
    {
        try
        {
            await redis.GetDatabase().PingAsync().WaitAsync(ReadTimeout);
            Volatile.Write(ref _bypassUntil, 0);
        }
        catch (Exception error) when (error is RedisException or TimeoutException)
        {
            LogUnavailable(error.Message);
        }
    }

    private TimeSpan ReadTimeout => options.Value.RedisTimeout;

    private long PauseFromNow() => clock.GetTimestamp() + (long)(_pause.TotalSeconds * clock.TimestampFrequency);

    private async ValueTask<VisitorValues> ReadConnectedAsync(
        ServedModel? model, string? visitor, IReadOnlyList<int> anchors)
    {
        var database = redis.GetDatabase();
        using var span = RedisSpans.Start("read lists", anchors.Count + (visitor is null ? 0 : 1));
        try
        {
            var generation = model?.Generation.Number ?? 0;
            var similar = anchors.Count == 0 ? null : ReadSimilarAsync(database, model!, anchors);
            var found = VisitorValues.Nobody;
            if (visitor is not null)
            {
                RedisKey[] keys = [StateKey(visitor), ListPrefix(generation) + visitor + "}"];
                var values = await database.StringGetAsync(keys).WaitAsync(ReadTimeout);
                found = new VisitorValues
                {
                    Visitor = visitor,
                    Generation = generation,
                    State = values[0],
                    List = values[1],
                };
                Cache(found);
            }

            if (similar is not null)
            {
                await similar.WaitAsync(ReadTimeout);
            }

            return found;
        }
        catch (Exception error) when (error is RedisException or TimeoutException)
        {
            Volatile.Write(ref _bypassUntil, PauseFromNow());
            LogUnavailable(error.Message);
            return GetLastKnown(visitor);
        }
    }

    private static async Task ReadSimilarAsync(IDatabase database, ServedModel model, IReadOnlyList<int> anchors)
    {
        var missing = anchors.Where(anchor => model.Similar[anchor] is null).Distinct().ToArray();
        var reads = missing
            .Select(anchor => database.StringGetAsync(SimilarKey(model.Generation.Number, model.Products[anchor].Id)))
            .ToArray();
        foreach (var (at, value) in (await Task.WhenAll(reads)).Index())
        {
            // A missing value is not cached, because it may have been lost and be rebuilt later.
            model.Similar[missing[at]] = (byte[]?)value;
        }
    }

    // An unchanged entry is not replaced, because long-lived objects make garbage collection expensive.
    private void Cache(VisitorValues found)
    {
        ref var cached = ref _lastKnown[GetSlot(found.Visitor!)];
        if (cached is not { } known
            || (known.Visitor, known.Generation) != (found.Visitor, found.Generation)
            || !known.State.AsSpan().SequenceEqual(found.State)
            || !known.List.AsSpan().SequenceEqual(found.List))
        {
            cached = found;
        }
    }

    private VisitorValues GetLastKnown(string? visitor) =>
        visitor is not null && _lastKnown[GetSlot(visitor)] is { } known && known.Visitor == visitor
            ? known with { IsUnavailable = true }
            : VisitorValues.Unavailable;

    private async Task WriteIfNewerAsync(IEnumerable<(string Key, VisitorValue Value)> values)
    {
        var database = redis.GetDatabase();
        foreach (var chunk in values.Chunk(WriteBatchSize))
        {
            using var span = RedisSpans.Start("SET if newer", chunk.Length);
            await Task.WhenAll(chunk.Select(entry => database.ScriptEvaluateAsync(
                SetIfNewer,
                [entry.Key],
                [entry.Value.Value, entry.Value.Sequence, LifetimeMs(entry.Value)])));
        }
    }

    private long LifetimeMs(VisitorValue value) =>
        value.Lifetime is { } lifetime ? (long)lifetime.TotalMilliseconds
        : Visitor.IsCustomer(value.Visitor) ? 0
        : (long)options.Value.SessionLifetime.TotalMilliseconds;

    private async Task WriteAsync(IReadOnlyCollection<(RedisKey Key, byte[] Value)> values)
    {
        using var span = RedisSpans.Start("SET", values.Count);
        await Task.WhenAll(values.Select(value => redis.GetDatabase().StringSetAsync(value.Key, value.Value)));
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Redis cannot be read, responses are degraded: {Reason}")]
    private partial void LogUnavailable(string reason);

    private static int GetSlot(string visitor) => (int)(IdHash.Compute(visitor) % MaxCachedVisitors);

    private static string ListPrefix(long generation) => $"recommendation:list:{generation}:{{";

    private static string SimilarPrefix(long generation) => $"recommendation:similar:{generation}:{{";

    private static string SimilarKey(long generation, string product) => SimilarPrefix(generation) + product + "}";

    private static string StateKey(string visitor) => StatePrefix + "{" + visitor + "}";
}

/// <summary>The lists in Redis that all visitors share.</summary>
/// <param name="Popular">The most popular products.</param>
/// <param name="Trending">The products in higher demand than usual.</param>
/// <param name="Segments">The popular products of each segment, or null if Redis has none.</param>
internal sealed record PopularValues(
    IReadOnlyList<ListItem> Popular, IReadOnlyList<ListItem> Trending, IReadOnlyList<SegmentItems>? Segments);
