using System.Security.Cryptography;
using Npgsql;

namespace Ecom.Cli.Infrastructure;

/// <summary>Manages the PostgreSQL role with which a BI tool reads the views of analytics.</summary>
/// <param name="administrator">An open connection to the shop's database that may create roles.</param>
internal sealed class BiLogin(NpgsqlConnection administrator)
{
    public const string Role = "ecom_bi";

    /// <summary>Creates the role and its grants, without changing whether it can log in.</summary>
    public Task EnsureRoleAsync(CancellationToken cancellation) =>
        RunAsync(DeploymentFiles.ReadText("bi-role.sql"), cancellation);

    /// <summary>Allows the role to log in, and returns its new password.</summary>
    public async Task<string> EnableAsync(CancellationToken cancellation)
    {
        var password = RandomNumberGenerator.GetHexString(40, lowercase: true);
        await EnableAsync(password, cancellation);
        return password;
    }

    /// <summary>Allows the role to log in with the given password.</summary>
    public async Task EnableAsync(string password, CancellationToken cancellation)
    {
        await EnsureRoleAsync(cancellation);
        await RunAsync($"alter role {Role} login password {ServiceDatabase.ToLiteral(password)}", cancellation);
    }

    /// <summary>Removes the password and ends the role's sessions.</summary>
    public async Task DisableAsync(CancellationToken cancellation)
    {
        await EnsureRoleAsync(cancellation);

        // An administrator that is not a superuser must be a member of a role to end its sessions.
        await RunAsync($"alter role {Role} nologin password null; grant {Role} to current_user", cancellation);
        await RunAsync(
            $"select pg_terminate_backend(pid, 5000) from pg_stat_activity where usename = '{Role}'", cancellation);
    }

    private async Task RunAsync(string sql, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand(sql, administrator);
        await command.ExecuteNonQueryAsync(cancellation);
    }
}
