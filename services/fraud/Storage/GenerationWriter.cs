using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Fraud.Storage;

/// <summary>Writes and compares generations while events and decisions are being written.</summary>
internal sealed class GenerationWriter(NpgsqlDataSource database, OnlineFeatures online, RedisEpoch epochs)
{
    /// <summary>Waits until every writer under way when this was called has ended.</summary>
    public async Task AwaitWritersAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await Locks.HoldErasureAsync(connection, cancellation);
    }

    /// <summary>Puts payments, and their labels, into one generation.</summary>
    /// <remarks>
    /// With erasures kept away: one before has deleted what is read here, one after takes out what was put in.
    /// </remarks>
    /// <returns>How many of them still exist.</returns>
    public async Task<long> FillAsync(
        RedisFeatureStore store,
        Func<IEnumerable<PaymentAttempted>, IReadOnlyList<EntityDelta>> fold,
        string[] paymentIds,
        CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await Locks.ShareErasureAsync(connection, cancellation);
        var payments = await PaymentLedger.ReadManyAsync(connection, paymentIds, cancellation);
        var labels = await LabelState.DeltasOfAsync(connection, payments, cancellation);
        await store.ApplyAsync([.. fold(payments), .. labels], cancellation);
        return payments.Count;
    }

    /// <summary>Compares entities of two generations while nobody writes.</summary>
    public async Task<(int Compared, IReadOnlyList<EntityKey> Differing)> CompareAsync(
        int active, int building, int limit, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await Locks.HoldErasureAsync(connection, cancellation);
        return await online.CompareAsync(await epochs.FindServersAsync(), active, building, limit, cancellation);
    }
}
