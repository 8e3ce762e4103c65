using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Fraud.Payments;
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
    public async Task<long> FillAsync(RedisFeatureStore store, string[] paymentIds, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await Locks.ShareErasureAsync(connection, cancellation);
        var payments = await PaymentLedger.ReadManyAsync(connection, paymentIds, cancellation);
        await store.ApplyAsync(await FoldAsync(connection, payments, cancellation), cancellation);
        return payments.Count;
    }

    /// <summary>Computes all that stored payments add to the features: attempts, outcomes and labels.</summary>
    public static async Task<IReadOnlyList<EntityDelta>> FoldAsync(
        NpgsqlConnection connection, IReadOnlyList<PaymentAttempted> payments, CancellationToken cancellation)
    {
        var counted = payments.Select(payment => new CountedPayment(
            payment.PaymentId, PaymentVector.EventOf(payment), HasAttempt: true, payment.Succeeded is not null));
        var labels = await LabelState.DeltasOfAsync(connection, payments, cancellation);
        return [.. CountedPayment.Fold([.. counted]), .. labels];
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
