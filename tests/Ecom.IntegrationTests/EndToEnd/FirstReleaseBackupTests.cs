using System.Reflection;
using Dapper;
using Ecom.Cli.Backup;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>A backup is taken before an upgrade, so a restore works on tables that are not migrated yet.</summary>
public sealed class FirstReleaseBackupTests(Backends backends) : IClassFixture<Backends>
{
    private static readonly (string Schema, string Service, string LastMigration)[] _released =
    [
        ("ingestion", "Ingestion", "102"), ("feature_store", "FeatureStore", "003"), ("training", "Training", "004"),
        ("recommendation", "Recommendation", "020"), ("forecasting", "Forecasting", "001"),
        ("profiling", "Profiling", "002"), ("fraud", "Fraud", "012"), ("console", "Console", "001"),
    ];

    [Fact]
    public async Task Messages_that_were_under_way_are_looked_for_in_the_tables_of_the_first_release()
    {
        var database = (await backends.CreateEmptyDatabaseAsync("ingestion")).AdministratorConnectionString;
        await using var connection = new NpgsqlConnection($"{database};Pooling=false");
        await connection.OpenAsync();
        foreach (var (schema, service, last) in _released)
        {
            await connection.ExecuteAsync($"create schema if not exists {schema}");
            OldDatabase.MigrateTo(
                last, schema, Assembly.Load($"Ecom.{service}"), $"{database};Search Path={schema};Pooling=false");
        }

        Assert.Equal(0, await new UnderWay(connection, DateTimeOffset.UtcNow).SendAgainAsync(default));
    }
}
