using Ecom.Hosting.Telemetry;
using Ecom.OnlineState;
using StackExchange.Redis;

namespace Ecom.Profiling.Profiles;

/// <summary>
/// Caches profiles in Redis. Each customer has two values, because predictions are refreshed separately for everyone.
/// They have no time to live, because every change replaces them.
/// </summary>
internal sealed class ProfileCache(IConnectionMultiplexer redis, RefillCheck refill)
{
    public const string ProfilePrefix = "profiling:profile:";
    public const string PredictionPrefix = "profiling:prediction:";

    /// <returns>
    /// Null if the profile is not cached, another release wrote it in an unknown format, or Redis is unavailable.
    /// </returns>
    public async Task<ProfileJson?> TryFindAsync(string customerId)
    {
        // Without a connection, the command would wait until it times out.
        if (!redis.IsConnected)
        {
            return null;
        }

        using var span = RedisSpans.Start("MGET");
        try
        {
            var found = await redis.GetDatabase().StringGetAsync([Key(customerId), PredictionKey(customerId)]);

            // Redis may have evicted the predictions and kept the rest.
            return found[1].IsNull && refill.IsRunning ? null : ProfileJson.From(found[0], found[1]);
        }
        catch (Exception error) when (error is RedisException or RedisTimeoutException or RedisCommandException)
        {
            // RedisCommandException: an id that starts with "}" has no hash tag, so a cluster cannot read both keys
            // together.
            return null;
        }
    }

    public async Task WriteAsync(IReadOnlyCollection<CustomerProfile> profiles)
    {
        using var span = RedisSpans.Start("SET", profiles.Count);
        var database = redis.GetDatabase();
        await Task.WhenAll(profiles.SelectMany(profile => new Task[]
        {
            database.StringSetAsync(Key(profile.CustomerId), ProfileJson.Write(profile with { Predictions = null })),
            profile.Predictions is null
                ? database.KeyDeleteAsync(PredictionKey(profile.CustomerId))
                : database.StringSetAsync(PredictionKey(profile.CustomerId), ProfileJson.Write(profile.Predictions)),
        }));
    }

    /// <summary>Replaces customers' predictions without changing the rest of their profiles.</summary>
    public async Task WriteAsync(IReadOnlyCollection<ScoredCustomer> scored)
    {
        using var span = RedisSpans.Start("SET", scored.Count);
        var database = redis.GetDatabase();

        // One command per key, because a cluster rejects commands with keys in several slots.
        await Task.WhenAll(
            scored.Select(one => database.StringSetAsync(PredictionKey(one.CustomerId), ProfileJson.Write(one))));
    }

    public Task DeletePredictionsAsync(IEnumerable<string> customerIds) =>
        Task.WhenAll(customerIds.Select(id => redis.GetDatabase().KeyDeleteAsync(PredictionKey(id))));

    public async Task DeleteAsync(string customerId)
    {
        using var span = RedisSpans.Start("DEL");
        var database = redis.GetDatabase();
        await Task.WhenAll(
            database.KeyDeleteAsync(Key(customerId)), database.KeyDeleteAsync(PredictionKey(customerId)));
    }

    private static RedisKey Key(string customerId) => $"{ProfilePrefix}{{{customerId}}}";

    private static RedisKey PredictionKey(string customerId) => $"{PredictionPrefix}{{{customerId}}}";
}
