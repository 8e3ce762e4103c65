using Ecom.Cli.Infrastructure;
using Npgsql;

namespace Ecom.Testing.Infrastructure;

/// <summary>A dedicated PostgreSQL server for testing outages and other settings.</summary>
/// <remarks>It keeps its address and data across <see cref="StopAsync"/> and <see cref="StartAsync"/>.</remarks>
public sealed class OwnPostgres
{
    private readonly InstanceDirectory _instance;
    private readonly PostgresServer _server;

    internal OwnPostgres(string directory)
    {
        _instance = new InstanceDirectory(directory);
        _server = new PostgresServer(_instance, durable: false);
    }

    /// <summary>Starts the server and waits until it responds. The first start takes a few seconds.</summary>
    public async Task StartAsync()
    {
        await DebianPackages.EnsureAsync([PostgresServer.Name], _ => { }, default);
        if (_instance.Assigned.Count == 0)
        {
            _ = await _instance.Ports.AssignAsync(PostgresServer.Name, default);
        }

        await _server.StartAsync(default);
    }

    /// <summary>Stops the server; connections break, and new ones are refused.</summary>
    public Task StopAsync() => _server.StopAsync(default);

    /// <summary>Creates a database with the schema and role of one service.</summary>
    public async Task<TestDatabase> CreateDatabaseAsync(string schema)
    {
        var owner = new SchemaOwner(schema, $"ecom_{schema}", Guid.NewGuid().ToString("n"));
        var strings = await ServiceDatabase.EnsureAsync(_server.ConnectionString, "ecom", [owner], default);
        var administrator = new NpgsqlConnectionStringBuilder(_server.ConnectionString) { Database = "ecom" };
        return new TestDatabase(strings[0], administrator.ConnectionString, schema);
    }

    /// <summary>Runs one statement as superuser, outside a transaction.</summary>
    public async Task ExecuteAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(_server.ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync();
    }
}
