using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Npgsql;

namespace Ecom.Cli.Setup;

/// <summary>Claims the servers and prepares PostgreSQL. It can be repeated while the services run.</summary>
internal static class DatabaseSetup
{
    public const string BiPasswordName = "BI_PASSWORD";

    /// <param name="servers">PostgreSQL's administrator, and the other servers unless they are private.</param>
    /// <param name="own">The installation.</param>
    /// <param name="biPassword">The password of BI tools. Empty disables their login, and null leaves it.</param>
    /// <param name="report">Receives warnings.</param>
    /// <param name="cancellation">Stops the work.</param>
    public static async Task RunAsync(
        GivenAddresses servers,
        InstallationIdentity own,
        string? biPassword,
        Action<string> report,
        CancellationToken cancellation)
    {
        var administrator = servers.Postgres!;
        if (DatabaseName.Find(administrator) is { } named && named != own.Database)
        {
            report($"This installation keeps its data in the database {own.Database}, as before, and not in {named}.");
        }

        try
        {
            // An existing shop must be able to start while Redis or RabbitMQ is down.
            var claim = await DatabaseClaim.CheckAsync(administrator, own, replacesData: false, cancellation);
            var isEstablished = claim.HasTables && (claim.Id ?? own.Id) == own.Id;
            var others = new ServerClaims(servers, own, claim) { Warn = isEstablished ? report : null };
            await others.CheckAsync(cancellation);

            await ServiceDatabase.EnsureAsync(administrator, own.Database, own.Owners, cancellation);
            await others.WriteAsync(cancellation);
            await using var database = await DatabaseSession.OpenAsync(administrator, own.Database, cancellation);
            await DatabaseClaim.WriteAsync(database, own);
            if (biPassword is not null)
            {
                await new BiLogin(database.Connection, own.Database).SetPasswordAsync(biPassword, cancellation);
            }
        }
        catch (PostgresException failure) when (failure.SqlState == PostgresErrorCodes.InvalidPassword)
        {
            throw new SetupException(
                "PostgreSQL rejects the password in ECOM_POSTGRES. If the secrets folder is newer than the database, "
                + "put the original folder back.",
                failure);
        }
        catch (Exception failure) when (failure is NpgsqlException or System.Net.Sockets.SocketException)
        {
            var reason = PostgresAddress.DescribeTlsFailure(failure) ?? failure.GetBaseException().Message;
            throw new SetupException(
                $"PostgreSQL cannot be set up: {reason}. The command \"doctor\" checks it.", failure);
        }
    }
}
