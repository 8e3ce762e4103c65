using System.Reflection;
using Dapper;
using Ecom.Cli.Backup;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>A backup is taken before an upgrade, so a restore works on tables that are not migrated yet.</summary>
public sealed class ReleasedBackupTests(Backends backends) : IClassFixture<Backends>
{
    // The last migration of each service in 931966d and in 284be759.
    private static readonly (string Schema, string Service, string[] LastMigrations)[] _released =
    [
        ("ingestion", "Ingestion", ["102", "110"]), ("feature_store", "FeatureStore", ["003", "011"]),
        ("training", "Training", ["004", "006"]), ("recommendation", "Recommendation", ["020", "032"]),
        ("forecasting", "Forecasting", ["001", "035"]), ("profiling", "Profiling", ["002", "033"]),
        ("fraud", "Fraud", ["012", "019"]), ("console", "Console", ["001", "001"]),
    ];

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_restore_looks_for_messages_in_flight_in_the_tables_of_a_release(int release)
    {
        var database = (await backends.CreateEmptyDatabaseAsync("ingestion")).AdministratorConnectionString;
        await using var connection = new NpgsqlConnection($"{database};Pooling=false");
        await connection.OpenAsync();
        foreach (var (schema, service, last) in _released)
        {
            await connection.ExecuteAsync($"create schema if not exists {schema}");
            OldDatabase.MigrateTo(
                last[release], schema, Assembly.Load($"Ecom.{service}"),
                $"{database};Search Path={schema};Pooling=false");
        }

        Assert.Equal(0, await new MessageRecovery(connection, DateTimeOffset.UtcNow).RepublishAsync(default));
    }
}
