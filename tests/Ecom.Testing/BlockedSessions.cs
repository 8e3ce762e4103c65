using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Testing;

/// <summary>PostgreSQL sessions that wait for a lock that a test holds.</summary>
public static class BlockedSessions
{
    /// <summary>
    /// Waits until a connection has blocked at least the given number of sessions for at least the given time.
    /// </summary>
    public static Task WaitAsync(NpgsqlConnection holder, int count = 1, TimeSpan duration = default)
    {
        const string Sql = """
            select count(*) from pg_locks
            where not granted and waitstart <= clock_timestamp() - @duration
              and pg_backend_pid() = any(pg_blocking_pids(pid))
            """;

        return Eventually.ReadAsync(
            () => holder.ExecuteScalarAsync<long>(Sql, new { duration }, default), blocked => blocked >= count);
    }
}
