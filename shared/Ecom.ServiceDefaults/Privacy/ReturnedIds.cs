using System.Runtime.CompilerServices;
using Ecom.ServiceDefaults.Storage;
using Npgsql;
using StackExchange.Redis;

namespace Ecom.ServiceDefaults.Privacy;

/// <summary>Erased ids that came back into Redis: with an older state of it, or with a write under way.</summary>
public sealed class ReturnedIds(
    NpgsqlDataSource database, ErasedIds erased, IConnectionMultiplexer redis, RedisEpoch epochs)
{
    private const int BatchSize = 1_000;

    /// <summary>Finds them, some at a time. Once anybody was erased, this looks at every key of Redis.</summary>
    /// <param name="prefix">What stands before <c>{id}</c> in the keys; may be a pattern.</param>
    /// <param name="cancellation">Ends the search.</param>
    public async IAsyncEnumerable<IReadOnlySet<string>> FindAsync(
        string prefix, [EnumeratorCancellation] CancellationToken cancellation)
    {
        if (!await database.ExecuteScalarAsync<bool>("select exists (select from erased_ids)", null, cancellation))
        {
            yield break;
        }

        foreach (var server in await epochs.FindServersAsync())
        {
            var ids = server.KeysAsync(redis.GetDatabase().Database, pattern: prefix + "{*}", pageSize: BatchSize)
                .Select(key => key.ToString().Split('{', 2)[1][..^1]);
            await foreach (var some in ids.Chunk(BatchSize).WithCancellation(cancellation))
            {
                if (await FindAmongAsync(some, cancellation) is { Count: > 0 } back)
                {
                    yield return back;
                }
            }
        }
    }

    /// <summary>How many ids were erased longer ago than this.</summary>
    public Task<long> CountErasedAsync(TimeSpan ago, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<long>(
            "select count(*) from erased_ids where erased_at < now() - @ago", new { ago }, cancellation);

    /// <summary>Finds them among ids that were just written.</summary>
    public async Task<IReadOnlySet<string>> FindAmongAsync(IEnumerable<string> ids, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await erased.FindAsync(connection, ids, cancellation);
    }
}
