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
    public static void MigrateTo(string last, string schema, Assembly service, string connectionString)
    {
        var result = DeployChanges.To
            .PostgresqlDatabase(connectionString)
            .WithScriptsEmbeddedInAssembly(typeof(Migrator).Assembly, IsMigration)
            .WithScriptsEmbeddedInAssembly(
                service,
                name => IsMigration(name)
                    && string.CompareOrdinal(name.Split(".Migrations.")[1][..last.Length], last) <= 0)
            .JournalToPostgresqlTable(schema, "schema_migrations")
            .WithVariablesDisabled()
            .Build()
            .PerformUpgrade();
        Assert.True(result.Successful, result.Error?.Message);
    }

    private static bool IsMigration(string resource) =>
        resource.Contains(".Migrations.", StringComparison.Ordinal)
        && resource.EndsWith(".sql", StringComparison.Ordinal);
}
