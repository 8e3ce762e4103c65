using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Npgsql;
using StackExchange.Redis;
using Xunit;

namespace Ecom.Testing.Infrastructure;

/// <summary>A PostgreSQL database for one service of one test class.</summary>
/// <param name="ConnectionString">Of the role that owns the schema and nothing else, as in production.</param>
/// <param name="AdministratorConnectionString">Of a superuser, in the same database.</param>
/// <param name="Schema">The service's schema, empty; it is the role's search path.</param>
public sealed record TestDatabase(string ConnectionString, string AdministratorConnectionString, string Schema);

/// <summary>
/// Real PostgreSQL, Redis and RabbitMQ for a test class (<c>IClassFixture&lt;Backends&gt;</c>). What a class creates
/// here is its own, and is removed when the class is done. Without a server the tests fail; none is skipped.
/// </summary>
/// <remarks>
/// Servers are taken in this order: addresses in <c>ECOM_TEST_POSTGRES</c>, <c>ECOM_TEST_REDIS</c>,
/// <c>ECOM_TEST_RABBITMQ</c> and <c>ECOM_TEST_RABBITMQ_MANAGEMENT</c> (set by <c>./ecom test</c>); a Docker engine
/// through Testcontainers; private instances in <c>.local/test</c>, which keep running for the next run until
/// <c>./ecom down</c>.
/// </remarks>
public sealed class Backends : IAsyncLifetime
{
    private const string RedisCounter = "ecom:test:databases";

    private readonly List<(string Database, string? Role)> _databases = [];
    private readonly Dictionary<string, TestDatabase> _filled = [];
    private readonly List<string> _virtualHosts = [];
    private readonly List<string> _ownServers = [];
    private InfrastructureAddresses? _addresses;

    private InfrastructureAddresses Addresses =>
        _addresses ?? throw new InvalidOperationException("InitializeAsync has not run.");

    /// <summary>Connection string of a PostgreSQL superuser.</summary>
    public string PostgresAdministrator => Addresses.Postgres;

    /// <inheritdoc />
    public async Task InitializeAsync()
    {
        // No test fails because the machine stood still for some seconds.
        var found = await BackendAddresses.GetAsync();
        _addresses = found with
        {
            Postgres = new NpgsqlConnectionStringBuilder(found.Postgres)
            {
                Timeout = 60, CommandTimeout = 120,
            }.ConnectionString,
            Redis = found.Redis + ",connectTimeout=60000,asyncTimeout=60000,syncTimeout=60000",
        };
    }

    /// <summary>A fresh database with the schema, the tables and the role of one service.</summary>
    /// <param name="schema">For example <c>feature_store</c>.</param>
    public async Task<TestDatabase> CreateDatabaseAsync(string schema)
    {
        return await MigratedDatabase.FindAsync(Addresses.Postgres, schema) is { } migrated
            ? await CopyAsync(migrated)
            : await CreateEmptyDatabaseAsync(schema);
    }

    /// <summary>The same with rows. They are made once a class: each further call gets a copy.</summary>
    /// <param name="schema">For example <c>feature_store</c>.</param>
    /// <param name="fill">SQL that a superuser runs in the schema.</param>
    public async Task<TestDatabase> CreateFilledDatabaseAsync(string schema, string fill)
    {
        if (!_filled.TryGetValue(schema + fill, out var filled))
        {
            _filled[schema + fill] = filled = await CreateDatabaseAsync(schema);

            // A database is copied only while nobody is connected to it.
            await using var connection = new NpgsqlConnection(
                $"{filled.AdministratorConnectionString};Search Path={schema};Pooling=false");
            await connection.OpenAsync();
            await using var command = new NpgsqlCommand(fill, connection) { CommandTimeout = 0 };
            await command.ExecuteNonQueryAsync();
        }

        return await CopyAsync(filled);
    }

    /// <summary>The same without tables, for what starts on older ones.</summary>
    /// <param name="schema">For example <c>feature_store</c>.</param>
    public async Task<TestDatabase> CreateEmptyDatabaseAsync(string schema)
    {
        var suffix = NewSuffix();
        var database = $"test_{schema}_{suffix}";
        var owner = new SchemaOwner(schema, $"{database}_owner", Guid.NewGuid().ToString("n"));
        _databases.Add((database, owner.Role));
        var strings = await ServiceDatabase.EnsureAsync(Addresses.Postgres, database, [owner], default);
        var administrator = new NpgsqlConnectionStringBuilder(Addresses.Postgres) { Database = database };
        return new TestDatabase(strings[0], administrator.ConnectionString, schema);
    }

    /// <summary>StackExchange.Redis configuration with an empty database of its own as the default one.</summary>
    public async Task<string> CreateRedisDatabaseAsync()
    {
        await using var connection = await ConnectionMultiplexer.ConnectAsync($"{Addresses.Redis},allowAdmin=true");
        var server = connection.GetServers()[0];
        var count = int.Parse((await server.ConfigGetAsync("databases"))[0].Value, CultureInfo.InvariantCulture);
        var ticket = await connection.GetDatabase(0).StringIncrementAsync(RedisCounter);
        var number = (int)(1 + (ticket % (count - 1)));
        await server.FlushDatabaseAsync(number);
        return $"{Addresses.Redis},defaultDatabase={number}";
    }

    /// <summary>Address of an empty RabbitMQ virtual host.</summary>
    /// <returns><c>amqp://user:password@host:port/vhost</c></returns>
    public Task<Uri> CreateVirtualHostAsync()
    {
        var name = "test-" + NewSuffix();
        _virtualHosts.Add(name);
        return CreateVirtualHostAsync(name);
    }

    /// <summary>A virtual host without messages that may have the queues of a service already.</summary>
    /// <param name="service">For example <c>forecasting</c>.</param>
    public async Task<LentVirtualHost> BorrowVirtualHostAsync(string service)
    {
        using var client = ManagementClient();
        return await LentVirtualHost.TakeAsync(service, client, CreateVirtualHostAsync);
    }

    /// <summary>Whether a queue of a virtual host exists and is bound to an exchange.</summary>
    public async Task<bool> IsBoundAsync(Uri virtualHost, string exchange, string queue)
    {
        using var client = ManagementClient();
        using var answer = await client.GetAsync($"api/bindings{virtualHost.AbsolutePath}/e/{exchange}/q/{queue}");
        return answer.StatusCode != HttpStatusCode.NotFound
            && await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<object[]>() is [_, ..];
    }

    /// <summary>A broker that only this class uses, and that it may stop and start.</summary>
    public async Task<OwnBroker> StartOwnBrokerAsync()
    {
        var broker = new OwnBroker(OwnFolder());
        await broker.StartAsync();
        return broker;
    }

    /// <summary>A PostgreSQL server that only this class uses, and that it may stop, start and set.</summary>
    public async Task<OwnPostgres> StartOwnPostgresAsync()
    {
        var postgres = new OwnPostgres(OwnFolder());
        await postgres.StartAsync();
        return postgres;
    }

    /// <summary>Puts PgBouncer in front of a database.</summary>
    /// <returns>The service's connection string.</returns>
    public Task<string> StartOwnPgBouncerAsync(TestDatabase database) =>
        OwnPgBouncer.StartAsync(new InstanceDirectory(OwnFolder()), database.ConnectionString);

    /// <summary>A Redis that only this class uses, and that it may kill, empty and start.</summary>
    public async Task<OwnRedis> StartOwnRedisAsync()
    {
        var redis = new OwnRedis(OwnFolder());
        await redis.StartAsync();
        return redis;
    }

    /// <summary>A Redis Cluster of three primaries that only this class uses.</summary>
    public async Task<OwnRedisCluster> StartOwnRedisClusterAsync()
    {
        var cluster = new OwnRedisCluster(OwnFolder);
        await cluster.StartAsync();
        return cluster;
    }

    /// <inheritdoc />
    public async Task DisposeAsync()
    {
        // Each one waits for a checkpoint: those that are dropped together wait for the same.
        await Task.WhenAll(_databases.Select(one =>
            ServiceDatabase.DropAsync(Addresses.Postgres, one.Database, one.Role)));

        await Task.WhenAll(_ownServers.Select(folder => EcomSystem.RemoveAsync(folder, default)));
        if (_virtualHosts.Count > 0)
        {
            using var client = ManagementClient();
            foreach (var name in _virtualHosts)
            {
                using var deleted = await client.DeleteAsync($"api/vhosts/{name}");
            }
        }
    }

    private async Task<Uri> CreateVirtualHostAsync(string name)
    {
        using var client = ManagementClient();
        var user = Uri.UnescapeDataString(Addresses.RabbitMq.UserInfo.Split(':')[0]);
        using var created = await client.PutAsync($"api/vhosts/{name}", content: null);
        created.EnsureSuccessStatusCode();
        using var granted = await client.PutAsJsonAsync(
            $"api/permissions/{name}/{user}", new { configure = ".*", write = ".*", read = ".*" });
        granted.EnsureSuccessStatusCode();
        return new UriBuilder(Addresses.RabbitMq) { Path = name }.Uri;
    }

    // Its tables belong to the same role.
    private async Task<TestDatabase> CopyAsync(TestDatabase template)
    {
        var name = $"test_{template.Schema}_{NewSuffix()}";
        var owner = new NpgsqlConnectionStringBuilder(template.ConnectionString);
        _databases.Add((name, null));
        await using var server = new NpgsqlConnection(Addresses.Postgres);
        await server.OpenAsync();
        await using var copy = new NpgsqlCommand(
            $"create database \"{name}\" template \"{owner.Database}\" strategy file_copy", server);
        copy.CommandTimeout = 0;
        await copy.ExecuteNonQueryAsync();

        owner.Database = name;
        var administrator = new NpgsqlConnectionStringBuilder(Addresses.Postgres) { Database = name };
        return new TestDatabase(owner.ConnectionString, administrator.ConnectionString, template.Schema);
    }

    private string OwnFolder()
    {
        var folder = Path.Combine(Repository.OwnTestInstances, NewSuffix());
        _ownServers.Add(folder);
        return folder;
    }

    private HttpClient ManagementClient()
    {
        var address = Addresses.RabbitMqManagement
            ?? throw new InvalidOperationException("The broker's management interface is off.");
        var user = Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(address.UserInfo)));
        return new HttpClient
        {
            BaseAddress = new UriBuilder(address) { UserName = "", Password = "" }.Uri,
            DefaultRequestHeaders = { Authorization = new AuthenticationHeaderValue("Basic", user) },
        };
    }

    private static string NewSuffix() => Guid.NewGuid().ToString("n")[..12];
}
