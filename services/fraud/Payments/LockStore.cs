using System.Buffers.Binary;
using System.Data;
using System.Security.Cryptography;
using System.Text;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Payments;

/// <summary>
/// PostgreSQL advisory locks shared by all replicas. They serialize payments that share an entity, and keep writers out
/// during an erasure.
/// </summary>
internal static class LockStore
{
    /// <summary>A statement that commits the writes made under <see cref="Acquire"/> and keeps the locks.</summary>
    public const string CommitAndKeep = "commit and chain";

    private const string UnlockAll = "select pg_advisory_unlock_all()";
    private static readonly long _erasure = GetKey("erasure");
    private static readonly long _rings = GetKey("rings");

    /// <summary>
    /// Returns the lock keys of a payment and of the entities that no other payment may change while it is assessed.
    /// </summary>
    /// <remarks>Two reports of one attempt always share a key: an id, the order, the card or the mailbox.</remarks>
    public static IEnumerable<long> GetKeys(PaymentAttempted payment, IEnumerable<EntityKey> entities) =>
        entities.Select(entity => $"{entity.Kind}:{entity.Id}")
            .Concat((payment.OtherIds ?? []).Append(payment.PaymentId).Select(id => $"payment:{id}"))
            .Concat(PaymentMatch.GetOrderIds(payment.OrderId, payment.OtherIds).Select(id => $"order:{id}"))
            .Select(GetKey).Distinct();

    /// <summary>
    /// Adds commands to a batch that begin a transaction and wait until no other writer holds any of the keys and no
    /// erasure is running. Later commands in the batch see the previous holders' writes.
    /// </summary>
    /// <remarks>
    /// The locks are held until <see cref="Release"/> or <see cref="AbandonAsync"/>. Until then, commit only with
    /// <see cref="CommitAndKeep"/>: between transactions, a pooler such as PgBouncer hands the session and its locks to
    /// another client.
    /// </remarks>
    public static void Acquire(NpgsqlBatch batch, IEnumerable<long> keys)
    {
        batch.Add("begin");
        batch.Add(
            $"select {Planner.OnePlan}, pg_advisory_lock_shared($1)",
            new NpgsqlParameter<long> { TypedValue = _erasure });

        // Keys are always locked in the same order, to prevent deadlocks.
        batch.Add(
            "select pg_advisory_lock(key) from unnest($1) as key",
            new NpgsqlParameter<long[]> { TypedValue = [.. keys.Distinct().Order()] });
    }

    /// <summary>Adds commands to a batch that commit and release all of the connection's locks.</summary>
    public static void Release(NpgsqlBatch batch)
    {
        batch.Add(CommitAndKeep);
        batch.Add(UnlockAll);
        batch.Add("commit");
    }

    /// <summary>Rolls back the transaction and releases all of the connection's locks.</summary>
    /// <remarks>A broken connection has already lost both.</remarks>
    public static Task AbandonAsync(NpgsqlConnection connection) => connection.State == ConnectionState.Open
        ? connection.ExecuteAsync($"rollback; {UnlockAll}", null, CancellationToken.None)
        : Task.CompletedTask;

    /// <summary>Blocks erasures until the current transaction ends.</summary>
    public static Task ShareErasureAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            "select pg_advisory_xact_lock_shared(@erasure)", new { erasure = _erasure }, cancellation);

    /// <summary>Keeps a payment from being revised until the current transaction ends.</summary>
    public static Task HoldPaymentAsync(NpgsqlConnection connection, string id, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            "select pg_advisory_xact_lock(@key)", new { key = GetKey($"payment:{id}") }, cancellation);

    /// <summary>Waits for all writers and blocks them until the current transaction ends.</summary>
    public static Task HoldErasureAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync("select pg_advisory_xact_lock(@erasure)", new { erasure = _erasure }, cancellation);

    /// <summary>
    /// Adds a command to a batch that acquires the exclusive rings lock until the current transaction ends.
    /// </summary>
    public static void HoldRings(NpgsqlBatch batch) =>
        batch.Add(
            $"select {Planner.OnePlan}, pg_advisory_xact_lock($1)", new NpgsqlParameter<long> { TypedValue = _rings });

    /// <summary>Acquires the exclusive rings lock until the current transaction ends.</summary>
    public static Task HoldRingsAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync("select pg_advisory_xact_lock(@rings)", new { rings = _rings }, cancellation);

    public static long GetKey(string name) =>
        BinaryPrimitives.ReadInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes($"ecom fraud {name}")));
}
