using System.Buffers;
using System.Text;
using Ecom.Cli.Infrastructure;
using Ecom.Storage.Postgres;
using StackExchange.Redis;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Searches every table, Redis key and log file of a shop for marked values.</summary>
internal sealed class StoredValues(TestShop shop, params MarkedCustomer[] customers)
{
    // Most values share a prefix, which makes the search for candidates cheap.
    private readonly SearchValues<string> _needles = SearchValues.Create(
        customers.SelectMany(customer => customer.Values.Values)
            .Where(value => !value.StartsWith(MarkedCustomer.Prefix, StringComparison.Ordinal))
            .Append(MarkedCustomer.Prefix).SelectMany(Spell).ToArray(),
        StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns each place with the name of a value that it holds, by customer.</summary>
    public async Task<ILookup<MarkedCustomer, (string Place, string Name)>> FindAsync() => (
        from found in await ReadTablesAsync().Concat(ReadRedisAsync()).Concat(ReadLogsAsync())
            .Where(one => one.Text.AsSpan().ContainsAny(_needles)).ToListAsync()
        from customer in customers
        from value in customer.Values
        where Spell(value.Value).Any(text => found.Text.Contains(text, StringComparison.OrdinalIgnoreCase))
        select (customer, found.Place, value.Key)).ToLookup(one => one.customer, one => (one.Place, one.Key));

    /// <summary>Returns the tables, and the services' parts of Redis, that hold a value.</summary>
    public async Task<string[]> FindPlacesAsync(string value)
    {
        var spellings = SearchValues.Create(Spell(value), StringComparison.OrdinalIgnoreCase);
        return await ReadTablesAsync().Concat(ReadRedisAsync())
            .Where(one => one.Text.AsSpan().ContainsAny(spellings)).Select(one => one.Place).Distinct().ToArrayAsync();
    }

    // Binary content is read as hex, in which a hash can appear as text or as its bytes.
    private static string[] Spell(string value) => [value, Convert.ToHexStringLower(Encoding.UTF8.GetBytes(value))];

    // A row's text has every column, decompressed.
    private async IAsyncEnumerable<(string Place, string Text)> ReadTablesAsync()
    {
        const string Tables = """
            select format('%I.%I', nspname, relname) from pg_class join pg_namespace n on n.oid = relnamespace
            where relkind in ('r', 'p', 'm') and not relispartition and nspname !~ '^(pg_|information_schema)'
            """;

        await using var connection = await shop.ConsoleDatabase.OpenConnectionAsync();
        foreach (var table in await shop.ConsoleDatabase.QueryAsync<string>(Tables, null, default))
        {
            using var rows = await connection.BeginTextExportAsync($"copy (select * from {table}) to stdout");
            while (await rows.ReadLineAsync() is { } row)
            {
                yield return (table, row);
            }
        }
    }

    // DUMP serializes a value of any type, and Ecom's configuration turns its compression off.
    private async IAsyncEnumerable<(string Place, string Text)> ReadRedisAsync()
    {
        await using var redis = await ConnectionMultiplexer.ConnectAsync(
            new RedisServer(shop.Instance, durable: true).Configuration + ",asyncTimeout=120000");
        await foreach (var keys in redis.GetServers()[0].KeysAsync(pageSize: 1_000).Chunk(1_000))
        {
            var dumps = await Task.WhenAll(keys.Select(key => redis.GetDatabase().KeyDumpAsync(key)));
            foreach (var text in keys.Zip(dumps, (key, dump) => $"{key} {Convert.ToHexStringLower(dump ?? [])}"))
            {
                yield return ($"redis.{text.Split(':', 2)[0]}", text);
            }
        }
    }

    private async IAsyncEnumerable<(string Place, string Text)> ReadLogsAsync()
    {
        foreach (var file in Directory.GetFiles(shop.Instance.Logs))
        {
            yield return (Path.GetFileName(file), await File.ReadAllTextAsync(file));
        }
    }
}
