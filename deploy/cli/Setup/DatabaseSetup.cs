using Ecom.Cli.Infrastructure;
using Npgsql;

namespace Ecom.Cli.Setup;

/// <summary>Prepares PostgreSQL for services that run in containers. It can be repeated while they run.</summary>
internal static class DatabaseSetup
{
    public const string BiPasswordName = "BI_PASSWORD";

    /// <param name="administrator">The connection string of a role that may create databases and roles.</param>
    /// <param name="database">The shop's database.</param>
    /// <param name="owners">The services' schemas and roles.</param>
    /// <param name="biPassword">The password of BI tools. Empty disables their login, and null leaves it.</param>
    /// <param name="cancellation">Stops the work.</param>
    public static async Task RunAsync(
        string administrator,
        string database,
        IReadOnlyList<SchemaOwner> owners,
        string? biPassword,
        CancellationToken cancellation)
    {
        try
        {
            await ServiceDatabase.EnsureAsync(administrator, database, owners, cancellation);
            if (biPassword is not null)
            {
                await using var connection = new NpgsqlConnection($"{administrator};Database={database};Pooling=false");
                await connection.OpenAsync(cancellation);
                var login = new BiLogin(connection);
                await (biPassword.Length > 0
                    ? login.EnableAsync(biPassword, cancellation)
                    : login.DisableAsync(cancellation));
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
            throw new SetupException(
                $"PostgreSQL cannot be set up: {failure.GetBaseException().Message}. The command \"doctor\" checks it.",
                failure);
        }
    }
}
