using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>A request has stopped waiting for PostgreSQL. Its work may still be committed.</summary>
public sealed class SilentPostgresException() : NpgsqlException(
    $"PostgreSQL has not responded for {PostgresWatch.SilentSeconds} seconds.", new TimeoutException());
