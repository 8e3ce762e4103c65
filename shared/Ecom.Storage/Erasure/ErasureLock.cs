using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Storage.Erasure;

/// <summary>
/// Serializes erasures against a service's writers, so that a writer that checked before an erasure cannot write about
/// the customer after it. The lock is held until the open transaction ends.
/// </summary>
public static class ErasureLock
{
    private const string Shared = "select pg_advisory_xact_lock_shared(hashtext('erasure ' || current_schema()))";

    /// <summary>Acquires the lock in shared mode, for a writer.</summary>
    public static Task ShareAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync(Shared, null, cancellation);

    /// <summary>Adds the acquisition of the shared lock to a batch.</summary>
    public static void Share(NpgsqlBatch batch) => batch.Add(Shared);

    /// <summary>Acquires the lock exclusively, waiting for current writers and blocking new ones.</summary>
    public static Task TakeAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            "select pg_advisory_xact_lock(hashtext('erasure ' || current_schema()))", null, cancellation);
}
