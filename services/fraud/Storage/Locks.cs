using System.Buffers.Binary;
using System.Data;
using System.Security.Cryptography;
using System.Text;
using Ecom.Features;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Fraud.Storage;

/// <summary>
/// Advisory locks of a connection, for all replicas: payments that share anything are decided one after the other, and
/// an erasure has no concurrent writer.
/// </summary>
internal static class Locks
{
    /// <summary>A statement: commits what was written under <see cref="Hold"/>, and keeps the locks.</summary>
    public const string CommitAndKeep = "commit and chain";

    private const string UnlockAll = "select pg_advisory_unlock_all()";
    private static readonly long _erasure = KeyOf("erasure");
    private static readonly long _rings = KeyOf("rings");

    /// <summary>Keys of a payment and of the entities that no other payment may change while it is decided.</summary>
    public static IEnumerable<long> KeysOf(string paymentId, IEnumerable<EntityKey> entities) =>
        entities.Select(entity => KeyOf($"{entity.Kind}:{entity.Id}")).Append(KeyOf($"payment:{paymentId}"));

    /// <summary>
    /// Adds to a batch: begins a transaction, and waits until no other writer holds one of the keys and no erasure
    /// runs. What follows in the batch sees what those before have written.
    /// </summary>
    /// <remarks>
    /// Held until <see cref="Release"/> or <see cref="AbandonAsync"/>. Until then, commit only with
    /// <see cref="CommitAndKeep"/>: a pooler such as PgBouncer hands a session that is between two transactions to its
    /// next client, locks and all.
    /// </remarks>
    public static void Hold(NpgsqlBatch batch, IEnumerable<long> keys)
    {
        batch.Add("begin");
        batch.Add(
            $"select {Planner.OnePlan}, pg_advisory_lock_shared($1)",
            new NpgsqlParameter<long> { TypedValue = _erasure });

        // In one order everywhere, so that two never wait for each other.
        batch.Add(
            "select pg_advisory_lock(key) from unnest($1) as key",
            new NpgsqlParameter<long[]> { TypedValue = [.. keys.Distinct().Order()] });
    }

    /// <summary>Adds to a batch: commits, and gives back whatever its connection holds.</summary>
    public static void Release(NpgsqlBatch batch)
    {
        batch.Add(CommitAndKeep);
        batch.Add(UnlockAll);
        batch.Add("commit");
    }

    /// <summary>Drops what is not committed, and gives back whatever the connection holds.</summary>
    /// <remarks>A connection that broke has lost both already.</remarks>
    public static Task AbandonAsync(NpgsqlConnection connection) => connection.State == ConnectionState.Open
        ? connection.ExecuteAsync($"rollback; {UnlockAll}", null, CancellationToken.None)
        : Task.CompletedTask;

    /// <summary>Keeps erasures away until the open transaction ends.</summary>
    public static Task ShareErasureAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            "select pg_advisory_xact_lock_shared(@erasure)", new { erasure = _erasure }, cancellation);

    /// <summary>Waits for all writers and keeps them away until the open transaction ends.</summary>
    public static Task HoldErasureAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync("select pg_advisory_xact_lock(@erasure)", new { erasure = _erasure }, cancellation);

    /// <summary>
    /// Adds to a batch: waits until nobody else changes rings, and keeps them away until the open transaction ends.
    /// </summary>
    public static void HoldRings(NpgsqlBatch batch) =>
        batch.Add(
            $"select {Planner.OnePlan}, pg_advisory_xact_lock($1)", new NpgsqlParameter<long> { TypedValue = _rings });

    /// <summary>The same at once.</summary>
    public static Task HoldRingsAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync("select pg_advisory_xact_lock(@rings)", new { rings = _rings }, cancellation);

    public static long KeyOf(string name) =>
        BinaryPrimitives.ReadInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes($"ecom fraud {name}")));
}
