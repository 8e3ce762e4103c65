using Ecom.Features;
using StackExchange.Redis;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Reads fraud's state in Redis, field by field.</summary>
internal static class StoredHashes
{
    // Reads every hash of a generation, except the shop's hash, which changes with each payment, and the pruning
    // marker, which depends on the order of arrival.
    public static async Task<Dictionary<string, SortedDictionary<string, string>>> ReadAsync(
        IConnectionMultiplexer redis, int generation)
    {
        var states = new Dictionary<string, SortedDictionary<string, string>>();
        var prefix = $"fraud:g{generation}:";
        var database = redis.GetDatabase();
        await foreach (var key in redis.GetServers()[0].KeysAsync(database.Database, prefix + "{*"))
        {
            var name = key.ToString();
            if (!name.EndsWith(":applied", StringComparison.Ordinal)
                && !name.Contains($":{ShopEvent.Shop}}}", StringComparison.Ordinal))
            {
                states[name[prefix.Length..]] = new(
                    (await database.HashGetAllAsync(key)).Where(field => field.Name != "~size")
                        .ToDictionary(field => field.Name.ToString(), field => field.Value.ToString()),
                    StringComparer.Ordinal);
            }
        }

        return states;
    }
}
