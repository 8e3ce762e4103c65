using Ecom.ServiceDefaults.Privacy;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Recommendation.Storage;

/// <summary>Takes erased visitors out of Redis.</summary>
internal sealed class RedisErasure(
    NpgsqlDataSource database,
    ErasedIds erased,
    ListStore lists,
    ImportedVisitors imported,
    GenerationStore generations)
{
    private const int KeptGenerations = 20;
    private const int BatchSize = 1_000;

    public async Task EraseAsync(IReadOnlyCollection<string> visitors, CancellationToken cancellation)
    {
        await imported.EraseAsync(visitors);
        var known = await generations.ReadAllAsync(KeptGenerations, cancellation);
        await lists.EraseAsync(visitors, known.Select(generation => generation.Number));
    }

    /// <summary>Erases those who came back with an older state of Redis. Looks at all its keys.</summary>
    public async Task EraseAgainAsync(CancellationToken cancellation)
    {
        if (!await database.ExecuteScalarAsync<bool>("select exists (select from erased_ids)", null, cancellation))
        {
            return;
        }

        await foreach (var visitors in lists.ReadVisitorsAsync(cancellation).Chunk(BatchSize))
        {
            if (await FindErasedAsync(visitors, cancellation) is { Count: > 0 } back)
            {
                await EraseAsync(back, cancellation);
            }
        }
    }

    private async Task<IReadOnlySet<string>> FindErasedAsync(string[] visitors, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await erased.FindAsync(connection, visitors, cancellation);
    }
}
