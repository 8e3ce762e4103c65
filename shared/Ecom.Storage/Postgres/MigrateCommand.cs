using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>Lets a job migrate a service's schema before the replicas of a new release start.</summary>
public static partial class MigrateCommand
{
    /// <summary>Runs the service. With the argument <c>migrate</c>, only applies its migrations.</summary>
    /// <returns>The program's exit code.</returns>
    public static async Task<int> RunOrMigrateAsync(this WebApplication app, string[] args)
    {
        if (args is not ["migrate", ..])
        {
            await app.RunAsync();
            return 0;
        }

        await using (app)
        {
            try
            {
                await app.Services.GetRequiredService<Migrator>().StartAsync(CancellationToken.None);
                LogMigrated(app.Logger);
                return 0;
            }
            catch (Exception error) when (error is NpgsqlException or InvalidOperationException)
            {
                LogFailed(app.Logger, error);
                return 1;
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The schema is up to date")]
    private static partial void LogMigrated(ILogger logger);

    [LoggerMessage(Level = LogLevel.Error, Message = "The schema could not be migrated")]
    private static partial void LogFailed(ILogger logger, Exception error);
}
