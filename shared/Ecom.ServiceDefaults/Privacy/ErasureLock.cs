using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.ServiceDefaults.Privacy;

/// <summary>
/// Keeps a service's writers and erasures apart: a writer that looked before an erasure must not write about the
/// customer after it. Held until the open transaction ends.
/// </summary>
public static class ErasureLock
{
    private const string Shared = "select pg_advisory_xact_lock_shared(hashtext('erasure ' || current_schema()))";

    /// <summary>Holds it together with other writers.</summary>
    public static Task ShareAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync(Shared, null, cancellation);

    /// <summary>Adds the same to a batch.</summary>
    public static void Share(NpgsqlBatch batch) => batch.Add(Shared);

    /// <summary>Waits for the writers of this moment, and keeps later ones away.</summary>
    public static Task TakeAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            "select pg_advisory_xact_lock(hashtext('erasure ' || current_schema()))", null, cancellation);
}
