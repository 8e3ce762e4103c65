using System.Collections.Concurrent;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Rules;

/// <summary>Stores every rule set that has been active, so that old decisions can be evaluated again.</summary>
internal sealed class RuleSetStore(NpgsqlDataSource database, TimeProvider clock)
{
    // Rule sets never change and there is only one per rule change, so they are cached indefinitely.
    private readonly ConcurrentDictionary<string, RuleSet?> _cache = new(StringComparer.Ordinal);

    /// <summary>Stores a rule set before it makes its first decision.</summary>
    public async Task SaveAsync(RuleSet rules, CancellationToken cancellation)
    {
        const string Sql = """
            insert into rule_sets (version, content, first_used_at)
            values (@Version, @Json, @Now)
            on conflict do nothing
            """;

        await database.ExecuteAsync(
            Sql, new { rules.Version, rules.Json, Now = clock.GetUtcNow().UtcDateTime }, cancellation);
        _cache[rules.Version] = rules;
    }

    /// <summary>Returns a rule set, or null if it is not stored or uses features that no longer exist.</summary>
    public async Task<RuleSet?> FindAsync(string version, CancellationToken cancellation)
    {
        if (_cache.TryGetValue(version, out var known))
        {
            return known;
        }

        var content = await database.ExecuteScalarAsync<string?>(
            "select content from rule_sets where version = @version", new { version }, cancellation);
        return _cache[version] = content is null ? null : RuleSet.FromJson(content, version);
    }
}
