using Dapper;
using Ecom.Hosting;
using Ecom.Ingestion;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Storage;

public sealed class MigratorTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task A_migration_may_take_longer_than_any_other_statement()
    {
        var made = await backends.CreateDatabaseAsync("ingestion");
        await using var other = new NpgsqlConnection(made.ConnectionString);
        await other.OpenAsync();
        await other.ExecuteAsync("""
            drop index ix_events_customer_of_order;
            delete from schema_migrations where scriptname like '%109_customers_with_orders%';
            """);
        await using var database = NpgsqlDataSource.Create($"{made.ConnectionString};Command Timeout=2");
        var migrator = new Migrator(
            typeof(IngestionOptions).Assembly,
            database,
            new ServiceIdentity("ingestion"),
            NullLogger<Migrator>.Instance);

        // The lock makes the index as slow to build as a long log does.
        await other.ExecuteAsync("begin; lock table events");
        var migration = Task.Run(() => migrator.StartAsync(default));
        await BlockedSessions.WaitAsync(other, duration: TimeSpan.FromSeconds(4));
        await other.ExecuteAsync("commit");
        await migration;

        Assert.True(await other.ExecuteScalarAsync<bool>("select to_regclass('ix_events_customer_of_order') notnull"));
    }
}
