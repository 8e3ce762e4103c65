using System.Collections.Concurrent;
using System.Text.Json;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Scoring;

/// <summary>Stores every cost policy that has been active, so that old decisions can be verified.</summary>
internal sealed class PolicyStore(
    NpgsqlDataSource database, Shop shop, IOptions<FraudOptions> options, TimeProvider clock)
{
    private const string Current = "select content from policies order by position desc limit 1";

    // Policies never change and few are requested, so they are cached indefinitely.
    private readonly ConcurrentDictionary<string, CostPolicy?> _cache = new(StringComparer.Ordinal);

    /// <summary>Activates the configured costs with the current review price.</summary>
    public async Task ApplyConfigurationAsync(CancellationToken cancellation)
    {
        var content = await database.ExecuteScalarAsync<string?>(Current, null, cancellation);
        await SetPriceAsync(content is null ? 0 : Read(content).ReviewPrice, cancellation);
    }

    /// <summary>Returns the active policy.</summary>
    public async Task<CostPolicy> ReadCurrentAsync(CancellationToken cancellation) =>
        Read(await database.QuerySingleAsync<string>(Current, null, cancellation));

    /// <summary>Activates a policy with the configured costs and a new review price.</summary>
    public async Task<CostPolicy> SetPriceAsync(double price, CancellationToken cancellation)
    {
        const string Sql = """
            insert into policies (version, content, made_at)
            select @Version, @content, @now
            where @Version is distinct from (select version from policies order by position desc limit 1)
            """;

        var policy = options.Value.Costs.ToPolicy(price, shop.BaseCurrency);
        await database.ExecuteAsync(
            Sql,
            new { policy.Version, content = JsonSerializer.Serialize(policy), now = clock.GetUtcNow().UtcDateTime },
            cancellation);
        return policy;
    }

    /// <returns>Null if no policy with that version was ever active.</returns>
    public async Task<CostPolicy?> FindAsync(string version, CancellationToken cancellation)
    {
        const string Sql = "select content from policies where version = @version limit 1";

        if (_cache.TryGetValue(version, out var known))
        {
            return known;
        }

        var content = await database.ExecuteScalarAsync<string?>(Sql, new { version }, cancellation);
        return _cache[version] = content is null ? null : Read(content);
    }

    private static CostPolicy Read(string content) => JsonSerializer.Deserialize<CostPolicy>(content)!;
}
