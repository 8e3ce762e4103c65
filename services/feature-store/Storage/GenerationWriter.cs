using Ecom.Features;
using Ecom.Features.Online;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.FeatureStore.Storage;

/// <summary>Fills and compares generations while live events are being written.</summary>
internal sealed class GenerationWriter(
    NpgsqlDataSource database, EventRecorder recorder, OnlineFeatures online, RedisEpoch epochs)
{
    // A concurrent read waits behind at most this many writes.
    private const int EntitiesAtOnce = 500;

    /// <summary>Applies recorded messages to one generation.</summary>
    /// <remarks>
    /// An erasure either waits for this or has already committed, so data that was read before the erasure cannot
    /// reappear.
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

    /// <summary>Compares entities in two generations while writes are blocked.</summary>
    public async Task<(int Compared, IReadOnlyList<EntityKey> Differing)> CompareAsync(
        int active, int building, int limit, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await WriterLock.HoldAsync(connection, cancellation);
        return await online.CompareAsync(await epochs.FindServersAsync(), active, building, limit, cancellation);
    }
}
