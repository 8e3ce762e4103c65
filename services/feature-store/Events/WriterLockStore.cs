using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.FeatureStore.Events;

/// <summary>
/// The advisory lock that event writers share. An erasure holds it exclusively, so that no event of the erased customer
/// is written during the deletion. A rebuild takes it once before reading history, so that it misses no write in
/// flight.
/// </summary>
internal static class WriterLockStore
{
    public static Task ShareAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            "select pg_advisory_xact_lock_shared(hashtext('writers ' || current_schema()))", null, cancellation);

    public static Task AcquireExclusiveAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            "select pg_advisory_xact_lock(hashtext('writers ' || current_schema()))", null, cancellation);
}
