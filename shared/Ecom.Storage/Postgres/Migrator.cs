using System.Reflection;
using DbUp;
using DbUp.Engine;
using DbUp.Engine.Output;
using Ecom.Hosting;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>Migrates the service's schema before any other part of the service starts.</summary>
/// <remarks>
/// Replicas that start together wait for each other on an advisory lock. PostgreSQL may start up to a minute after the
/// service. There is no timeout, because building an index takes longer the more history there is.
/// </remarks>
internal sealed partial class Migrator(
    Assembly migrations, NpgsqlDataSource database, ServiceIdentity identity, ILogger<Migrator> logger) : IHostedService
{
    private const int MaxAttempts = 12;
    private static readonly TimeSpan _noticeAfter = TimeSpan.FromSeconds(20);

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await MigrateAsync(cancellationToken);
                return;
            }
            catch (NpgsqlException error) when (error.IsTransient && attempt < MaxAttempts)
            {
                LogWaiting(attempt, error.Message);
                await Task.Delay(TimeSpan.FromSeconds(Math.Min(attempt, 8)), cancellationToken);
            }
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private async Task MigrateAsync(CancellationToken cancellation)
    {
        // The lock is always released when its transaction ends.
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await using var locking = connection.CreateCommand();
        locking.CommandText = "select pg_advisory_xact_lock(hashtext('migrations ' || current_schema()))";
        locking.CommandTimeout = 0;
        using var notice = new Timer(_ => LogSlow(), null, _noticeAfter, Timeout.InfiniteTimeSpan);
        await locking.ExecuteNonQueryAsync(cancellation);

        // The common migrations run first, so that a service's own can build on them.
        var first = new SqlScriptOptions { RunGroupOrder = 0 };
        var result = DeployChanges.To
            .PostgresqlDatabase(new DbUp.Postgresql.PostgresqlConnectionManager(database))
            .WithScriptsEmbeddedInAssembly(typeof(Migrator).Assembly, IsMigration, first)
            .WithScriptsEmbeddedInAssembly(migrations, IsMigration)
            .JournalToPostgresqlTable(identity.Schema, "schema_migrations")
            .WithTransactionPerScript()
            .WithExecutionTimeout(TimeSpan.Zero)
            .WithVariablesDisabled()
            .LogTo(new UpgradeLog(logger))
            .Build()
            .PerformUpgrade();
        if (!result.Successful)
        {
            throw new InvalidOperationException($"Migration {result.ErrorScript?.Name} failed.", result.Error);
        }
    }

    private static bool IsMigration(string resource) =>
        resource.Contains(".Migrations.", StringComparison.Ordinal)
        && resource.EndsWith(".sql", StringComparison.Ordinal);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Waiting for PostgreSQL (attempt {Attempt}): {Reason}")]
    private partial void LogWaiting(int attempt, string reason);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Still migrating the tables, which takes minutes with a long history. Leave the service running")]
    private partial void LogSlow();

    private sealed partial class UpgradeLog(ILogger logger) : IUpgradeLog
    {
        public void LogTrace(string format, params object[] args) { }

        public void LogDebug(string format, params object[] args) { }

        public void LogInformation(string format, params object[] args) =>
            Write(LogLevel.Debug, string.Format(System.Globalization.CultureInfo.InvariantCulture, format, args));

        public void LogWarning(string format, params object[] args) =>
            Write(LogLevel.Warning, string.Format(System.Globalization.CultureInfo.InvariantCulture, format, args));

        public void LogError(string format, params object[] args) =>
            Write(LogLevel.Error, string.Format(System.Globalization.CultureInfo.InvariantCulture, format, args));

        public void LogError(Exception ex, string format, params object[] args) => LogError(format, args);

        [LoggerMessage(Message = "Migration: {Text}")]
        private partial void Write(LogLevel level, string text);
    }
}
