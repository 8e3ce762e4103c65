using Ecom.Features;
using StackExchange.Redis;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>What fraud holds in Redis, field by field.</summary>
internal static class StoredHashes
{
    // Every stored hash of a generation but that of the shop, which has each payment meanwhile too, and the note on
    // pruning, which differs with the order of arrival.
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
