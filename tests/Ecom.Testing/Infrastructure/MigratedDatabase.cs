using System.Collections.Concurrent;
using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using Ecom.Cli.Infrastructure;
using Ecom.Hosting;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;

namespace Ecom.Testing.Infrastructure;

/// <summary>
/// A migrated template database that tests copy, which takes a fifth of the time of running all migrations.
/// </summary>
internal static class MigratedDatabase
{
    private static readonly ConcurrentDictionary<string, Lazy<Task<TestDatabase>>> _templates = [];

    /// <summary>Returns a service's template database, creating it on the first call.</summary>
    /// <param name="administrator">Connection string of a superuser.</param>
    /// <param name="schema">The service's schema, for example "feature_store".</param>
    /// <returns>Null if no service has this schema.</returns>
    public static async Task<TestDatabase?> FindAsync(string administrator, string schema)
    {
        var service = string.Concat(schema.Split('_').Select(word => $"{char.ToUpperInvariant(word[0])}{word[1..]}"));
        var file = Path.Combine(AppContext.BaseDirectory, $"Ecom.{service}.dll");
        return File.Exists(file)
            ? await _templates.GetOrAdd(schema, _ => new(() => MakeAsync(
                administrator, schema, Assembly.LoadFrom(file)))).Value
            : null;
    }

    private static async Task<TestDatabase> MakeAsync(string administrator, string schema, Assembly service)
    {
        // The servers may outlive this test run, and the next run may have different migrations.
        var version = $"{service.ManifestModule.ModuleVersionId}{typeof(Migrator).Module.ModuleVersionId}";
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(version + administrator)));
        var name = $"migrated_{schema}_{hash[..12]}";
        var owner = new SchemaOwner(schema, $"{name}_owner", hash[12..]);
        var strings = await ServiceDatabase.EnsureAsync(administrator, name, [owner], default);
        var made = new TestDatabase(
            new NpgsqlConnectionStringBuilder(strings[0]) { SearchPath = schema }.ConnectionString,
            new NpgsqlConnectionStringBuilder(administrator) { Database = name }.ConnectionString,
            schema);
        await using var database = NpgsqlDataSource.Create(made.ConnectionString);
        var migrator = new Migrator(
            service, database, new ServiceIdentity(schema.Replace('_', '-')), NullLogger<Migrator>.Instance);
        await migrator.StartAsync(default);
        return made;
    }
}
