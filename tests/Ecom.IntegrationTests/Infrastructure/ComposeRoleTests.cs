using System.Diagnostics;
using Dapper;
using Ecom.Cli.Infrastructure;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>Tests the script that creates the services' roles under Compose.</summary>
public sealed class ComposeRoleTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task A_new_service_gets_its_role_and_schema_in_an_existing_database()
    {
        var database = (await backends.CreateEmptyDatabaseAsync("ingestion")).AdministratorConnectionString;
        var (old, added) = ($"old_{Guid.NewGuid():N}", $"new_{Guid.NewGuid():N}");
        await RunScriptAsync(database, SetPassword(old));
        await QueryAsync(old, "create table orders as select 'kept' as id");

        await RunScriptAsync(database, SetPassword(old), SetPassword(added));

        Assert.Equal("kept", await QueryAsync(old, "select id from orders"));
        Assert.Equal(added, await QueryAsync(added, "create table orders (); select current_schema()"));
        await Assert.ThrowsAsync<PostgresException>(() => QueryAsync(added, $"select id from {old}.orders"));

        static string SetPassword(string service) => $"{service.ToUpperInvariant()}_DB_PASSWORD={service}";

        async Task<string?> QueryAsync(string service, string sql)
        {
            await using var connection =
                new NpgsqlConnection($"{database};Username=ecom_{service};Password={service};Pooling=false");
            return await connection.ExecuteScalarAsync<string>(sql);
        }
    }

    internal static async Task RunScriptAsync(string database, params string[] variables)
    {
        var server = new NpgsqlConnectionStringBuilder(database);
        var start = new ProcessStartInfo(
            "env",
            [
                "-i", $"PATH={Environment.GetEnvironmentVariable("PATH")}", $"PGHOST={server.Host}",
                $"PGPORT={server.Port}", $"PGDATABASE={server.Database}", $"PGUSER={server.Username}",
                $"PGPASSWORD={server.Password}",
                .. variables,
                "bash", Path.Combine(Repository.Root, "deploy/compose/create-roles.sh"),
            ]);
        var result = await ExternalCommand.TryRunAsync(start, _ => { }, default);
        Assert.True(result.ExitCode == 0, result.Output);
    }
}
