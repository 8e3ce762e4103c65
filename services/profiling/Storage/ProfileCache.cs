using Ecom.ServiceDefaults.Telemetry;
using StackExchange.Redis;

namespace Ecom.Profiling.Storage;

/// <summary>
/// Profiles as they are served, two values per customer in Redis, since predictions are made for all at once; without
/// time to live, since every change replaces them.
/// </summary>
internal sealed class ProfileCache(IConnectionMultiplexer redis)
{
    public const string ProfilePrefix = "profiling:profile:";
    public const string PredictionPrefix = "profiling:prediction:";

    /// <returns>
    /// Null if it is not there, if another release wrote it in a form that is not known here, and while Redis is down.
    /// </returns>
    public async Task<ProfileJson?> TryFindAsync(string customerId)
    {
        // Without a connection a command would wait for one until its time is out.
        if (!redis.IsConnected)
        {
            return null;
        }

        using var span = RedisSpans.Start("MGET");
        try
        {
            var found = await redis.GetDatabase().StringGetAsync([Key(customerId), PredictionKey(customerId)]);
            return ProfileJson.Of(found[0], found[1]);
        }
        catch (Exception error) when (error is RedisException or RedisTimeoutException or RedisCommandException)
        {
            // The last: an id that begins with "}" makes no hash tag, so a cluster cannot read both keys together.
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

    /// <summary>Replaces what customers will do, and nothing else of their profiles.</summary>
    public async Task WriteAsync(IReadOnlyCollection<ScoredCustomer> scored)
    {
        using var span = RedisSpans.Start("SET", scored.Count);
        var database = redis.GetDatabase();

        // One by one: a cluster takes no command with keys of several slots.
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
