using System.Reflection;
using System.Text.RegularExpressions;
using DbUp;
using DbUp.Builder;
using DbUp.Engine;
using Ecom.Hosting;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Npgsql;
using Polly;

namespace Ecom.Storage.Postgres;

/// <summary>Migrates the service's schema before any other part of the service starts.</summary>
/// <remarks>
/// Replicas that start together wait for each other on an advisory lock. PostgreSQL may start up to a minute after the
/// service. There is no timeout, because building an index takes longer the more history there is. Migrations that
/// only a later release knows are ignored.
/// </remarks>
internal sealed partial class Migrator(
    Assembly migrations, NpgsqlDataSource database, ServiceIdentity identity, ILogger<Migrator> logger) : IHostedService
{
    private const int MaxRetries = 11;
    private static readonly TimeSpan _noticeAfter = TimeSpan.FromSeconds(20);

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var retry = new ResiliencePipelineBuilder().AddRetry(new()
        {
            ShouldHandle = new PredicateBuilder().Handle<NpgsqlException>(error =>
                PostgresFailure.IsTransient(error) && PostgresAddress.DescribeTlsFailure(error) is null),
            MaxRetryAttempts = MaxRetries,
            BackoffType = DelayBackoffType.Linear,
            Delay = TimeSpan.FromSeconds(1),
            MaxDelay = TimeSpan.FromSeconds(8),
            OnRetry = failed =>
            {
                LogWaiting(failed.AttemptNumber + 1, failed.Outcome.Exception!.Message);
                return default;
            },
        });
        try
        {
            await retry.Build().ExecuteAsync(MigrateAsync, cancellationToken);
        }
        catch (NpgsqlException error) when (PostgresAddress.DescribeTlsFailure(error) is { } reason)
        {
            throw new NpgsqlException($"{reason}. The command ecom doctor shows the details.", error);
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Returns whether a script builds or drops indexes concurrently, which no transaction allows.</summary>
    internal static bool IsConcurrent(string script) => ConcurrentStatement().IsMatch(script);

    private async ValueTask MigrateAsync(CancellationToken cancellation)
    {
        // A replica of the previous release must be able to start while the next release holds the lock.
        await using var connection = await database.OpenConnectionAsync(cancellation);
        if (FindPending().Count == 0)
        {
            return;
        }

        using var notice = new Timer(_ => LogSlow(), null, _noticeAfter, Timeout.InfiniteTimeSpan);
        await using var locked = await LockAsync(connection, cancellation);
        foreach (var script in FindPending())
        {
            var retry = new ResiliencePipelineBuilder<bool>().AddRetry(new()
            {
                ShouldHandle = new PredicateBuilder<bool>().HandleResult(false),
                MaxRetryAttempts = int.MaxValue,
                BackoffType = DelayBackoffType.Exponential,
                MaxDelay = TimeSpan.FromSeconds(30),
                OnRetry = failed =>
                {
                    LogBlocked(script.Name, failed.AttemptNumber + 1);
                    return default;
                },
            });
            await retry.Build().ExecuteAsync(async token => await TryApplyAsync(script, token), cancellation);
        }
    }

    // A concurrent index build waits for every older snapshot, so neither the holder of the lock nor those who wait for
    // it may keep one. That rules out a blocking call, and the second statement releases the snapshot of the first.
    private static async Task<NpgsqlTransaction> LockAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        var transaction = await connection.BeginTransactionAsync(cancellation);
        await using var locking = connection.CreateCommand();
        locking.CommandText = """
            select pg_try_advisory_xact_lock(hashtext('migrations ' || current_schema()));
            set local idle_in_transaction_session_timeout = 0
            """;
        while (await locking.ExecuteScalarAsync(cancellation) is false)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(200), cancellation);
        }

        return transaction;
    }

    // The common migrations run first, so that a service's own can build on them.
    private List<SqlScript> FindPending() => CreateBuilder()
        .WithScriptsEmbeddedInAssembly(
            typeof(Migrator).Assembly, IsMigration, new SqlScriptOptions { RunGroupOrder = 0 })
        .WithScriptsEmbeddedInAssembly(migrations, IsMigration)
        .Build()
        .GetScriptsToExecute();

    /// <returns>False if the script was rolled back because a table is in use.</returns>
    private async Task<bool> TryApplyAsync(SqlScript script, CancellationToken cancellation)
    {
        // All other queries on a table queue behind a statement that waits for its lock, so the wait must be short.
        // It is longer than the second after which autovacuum gives way.
        var (builder, preparation) = IsConcurrent(script.Contents)
            ? (CreateBuilder().WithoutTransaction(), await GetCleanupAsync(script, cancellation))
            : (CreateBuilder().WithTransactionPerScript(), "set local lock_timeout = '2s';");
        return builder.WithScript(script.Name, $"{preparation}\n{script.Contents}").Build().PerformUpgrade() switch
        {
            { Successful: true } => true,
            {
                Error: PostgresException
                {
                    SqlState: PostgresErrorCodes.LockNotAvailable or PostgresErrorCodes.DeadlockDetected,
                },
            } => false,
            var failed => throw new InvalidOperationException(
                $"Migration {script.Name} failed: {failed.Error.Message}", failed.Error),
        };
    }

    // An interrupted build leaves an invalid index, which "if not exists" would accept.
    private async Task<string> GetCleanupAsync(SqlScript script, CancellationToken cancellation)
    {
        await using var command = database.CreateCommand("""
            select string_agg(format('drop index concurrently %s;', indexrelid::regclass), ' ')
            from unnest($1) name join pg_index on indexrelid = to_regclass(name) where not indisvalid
            """);
        command.Parameters.AddWithValue(ConcurrentStatement().Matches(script.Contents)
            .Select(statement => statement.Groups["index"].Value).Distinct().ToArray());
        return await command.ExecuteScalarAsync(cancellation) as string ?? "";
    }

    private UpgradeEngineBuilder CreateBuilder() => DeployChanges.To
        .PostgresqlDatabase(new DbUp.Postgresql.PostgresqlConnectionManager(database))
        .JournalToPostgresqlTable(identity.Schema, "schema_migrations")
        .WithExecutionTimeout(TimeSpan.Zero)
        .WithVariablesDisabled()
        .LogToNowhere();

    [GeneratedRegex(
        @"^\s*(create|drop)\s+(unique\s+)?index\s+concurrently\s+(if\s+(not\s+)?exists\s+)?(?<index>\w+)",
        RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex ConcurrentStatement();

    private static bool IsMigration(string resource) =>
        resource.Contains(".Migrations.", StringComparison.Ordinal)
        && resource.EndsWith(".sql", StringComparison.Ordinal);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Waiting for PostgreSQL (attempt {Attempt}): {Reason}")]
    private partial void LogWaiting(int attempt, string reason);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Still migrating the tables, which takes minutes with a long history. Leave the service running")]
    private partial void LogSlow();

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Migration {Script} waits for a table that a long query or a backup is using (attempt {Attempt})")]
    private partial void LogBlocked(string script, int attempt);
}
