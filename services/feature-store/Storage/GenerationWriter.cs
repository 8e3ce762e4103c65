using Ecom.Features;
using Ecom.Features.Online;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.FeatureStore.Storage;

/// <summary>Writes and compares generations while events are being written.</summary>
internal sealed class GenerationWriter(
    NpgsqlDataSource database, EventRecorder recorder, OnlineFeatures online, RedisEpoch epochs)
{
    // Whoever reads meanwhile waits behind so many.
    private const int EntitiesAtOnce = 500;

    /// <summary>Puts recorded messages into one generation.</summary>
    /// <remarks>
    /// An erasure waits for this, or was committed before it: what was read before the erasure does not come back.
    /// </remarks>
    public async Task FillAsync(
        RedisFeatureStore store, IReadOnlyList<RecordedMessage> messages, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await WriterLock.ShareAsync(connection, cancellation);
        var kept = await recorder.WithoutErasedAsync(connection, messages, cancellation);
        var deltas = online.FoldForNow([.. kept.Select(m => KeyValuePair.Create(m.MessageId, m.Events))]);
        foreach (var some in deltas.Chunk(EntitiesAtOnce))
        {
            await store.ApplyAsync(some, cancellation);
        }
    }

    /// <summary>Compares entities of two generations while nobody writes.</summary>
    public async Task<(int Compared, IReadOnlyList<EntityKey> Differing)> CompareAsync(
        int active, int building, int limit, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await WriterLock.HoldAsync(connection, cancellation);
        return await online.CompareAsync(await epochs.FindServersAsync(), active, building, limit, cancellation);
    }
}
