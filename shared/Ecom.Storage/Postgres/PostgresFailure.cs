using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>
/// Distinguishes PostgreSQL server failures, which are transient and can be retried, from errors in a statement, which
/// are not.
/// </summary>
public static class PostgresFailure
{
    private const string IdleInTransaction = "25P03";

    /// <summary>Describes a server failure as a human-readable title.</summary>
    /// <returns>
    /// Null if the error is not a server failure, such as a statement that can never succeed or an error unrelated to
    /// PostgreSQL.
    /// </returns>
    public static string? Describe(Exception error) => error switch
    {
        PostgresException failure => Describe(failure),
        SilentPostgresException => "PostgreSQL does not respond",
        NpgsqlException => PostgresAddress.DescribeTlsFailure(error) ?? "PostgreSQL cannot be reached",
        _ => null,
    };

    /// <summary>
    /// Returns whether a statement was rejected because the server, database or session is read-only, as on a standby
    /// or with <c>default_transaction_read_only</c>.
    /// </summary>
    public static bool IsReadOnly(Exception error) =>
        error is PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction };

    /// <summary>
    /// Returns whether a retry can succeed. Unlike Npgsql, it includes the time of a failover, when no host is the
    /// primary.
    /// </summary>
    public static bool IsTransient(Exception error) =>
        error is NpgsqlException failure
        && (failure.IsTransient || failure.InnerException is AggregateException
            || failure.Message.StartsWith("No suitable host", StringComparison.Ordinal));

    private static string? Describe(PostgresException failure) => failure.SqlState switch
    {
        PostgresErrorCodes.ReadOnlySqlTransaction => "PostgreSQL is read-only",
        PostgresErrorCodes.DiskFull => "The disk of PostgreSQL is full",
        PostgresErrorCodes.OutOfMemory => "PostgreSQL is out of memory",
        PostgresErrorCodes.TooManyConnections => "PostgreSQL has no connection left",
        PostgresErrorCodes.AdminShutdown or PostgresErrorCodes.CrashShutdown => "PostgreSQL is shutting down",
        IdleInTransaction => "PostgreSQL has ended a stalled transaction",
        PostgresErrorCodes.CannotConnectNow => "PostgreSQL is starting",
        PostgresErrorCodes.IoError or PostgresErrorCodes.SystemError => "PostgreSQL cannot use its files",
        _ => failure.IsTransient ? "PostgreSQL is busy" : null,
    };
}
