using System.Reflection;
using DbUp;
using Ecom.Storage.Postgres;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>Creates a database as an older release left it.</summary>
internal static class OldDatabase
{
    /// <summary>Runs a service's migrations up to a given one.</summary>
    /// <param name="last">Number of the last migration that runs, for example "003".</param>
    /// <param name="schema">Schema of the service.</param>
    /// <param name="service">The service.</param>
    /// <param name="connectionString">The database.</param>
    /// <param name="lastShared">Number of the last migration of all services that runs.</param>
    public static void MigrateTo(
        string last, string schema, Assembly service, string connectionString, string lastShared = "999")
    {
        var result = DeployChanges.To
            .PostgresqlDatabase(connectionString)
            .WithScriptsEmbeddedInAssembly(typeof(Migrator).Assembly, name => IsMigration(name, lastShared))
            .WithScriptsEmbeddedInAssembly(service, name => IsMigration(name, last))
            .JournalToPostgresqlTable(schema, "schema_migrations")
            .WithVariablesDisabled()
            .Build()
            .PerformUpgrade();
        Assert.True(result.Successful, result.Error?.Message);
    }

    private static bool IsMigration(string resource, string last) =>
        resource.Contains(".Migrations.", StringComparison.Ordinal)
        && resource.EndsWith(".sql", StringComparison.Ordinal)
        && string.CompareOrdinal(resource.Split(".Migrations.")[1][..last.Length], last) <= 0;
}
