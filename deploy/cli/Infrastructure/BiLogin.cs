using System.Security.Cryptography;
using Npgsql;

namespace Ecom.Cli.Infrastructure;

/// <summary>Manages the PostgreSQL role with which a BI tool reads the views of analytics.</summary>
/// <param name="administrator">An open connection to the shop's database that may create roles.</param>
/// <param name="database">The database after which the role is named.</param>
internal sealed class BiLogin(NpgsqlConnection administrator, string database = DatabaseName.Default)
{
    private readonly string _quoted = ServiceDatabase.Quoted(GetRole(database));

    public static string GetRole(string database) => DatabaseName.GetRole(database, "bi");

    /// <summary>Creates the role and its grants, without changing whether it can log in.</summary>
    public Task EnsureRoleAsync(CancellationToken cancellation) => RunAsync(
        DeploymentFiles.ReadText("bi-role.sql").Replace("ecom_bi", _quoted, StringComparison.Ordinal), cancellation);

    /// <summary>Enables the login with a password, or disables it if the password is empty.</summary>
    public Task SetPasswordAsync(string password, CancellationToken cancellation) =>
        password.Length > 0 ? EnableAsync(password, cancellation) : DisableAsync(cancellation);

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
        await RunAsync($"alter role {_quoted} login password {ServiceDatabase.ToLiteral(password)}", cancellation);
    }

    /// <summary>Removes the password and ends the role's sessions.</summary>
    public async Task DisableAsync(CancellationToken cancellation)
    {
        await EnsureRoleAsync(cancellation);

        // An administrator that is not a superuser must be a member of a role to end its sessions.
        await RunAsync($"alter role {_quoted} nologin password null; grant {_quoted} to current_user", cancellation);
        await RunAsync(
            $"select pg_terminate_backend(pid, 5000) from pg_stat_activity where usename = '{GetRole(database)}'",
            cancellation);
    }

    private Task RunAsync(string sql, CancellationToken cancellation) =>
        ServiceDatabase.RunAsync(administrator, sql, cancellation);
}
