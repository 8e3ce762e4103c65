using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Text;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Npgsql;
using StackExchange.Redis;
using Xunit;

namespace Ecom.Testing.Infrastructure;

/// <summary>A PostgreSQL database for one service of one test class.</summary>
/// <param name="ConnectionString">Connects as the role that owns only the schema, as in production.</param>
/// <param name="AdministratorConnectionString">Connects to the same database as a superuser.</param>
/// <param name="Schema">The service's schema, empty; it is the role's search path.</param>
public sealed record TestDatabase(string ConnectionString, string AdministratorConnectionString, string Schema);

/// <summary>
/// Provides real PostgreSQL, Redis and RabbitMQ to a test class (<c>IClassFixture&lt;Backends&gt;</c>). Resources are
/// private to the class and removed when it finishes. Without a server, tests fail rather than skip.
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

    private static readonly ConcurrentDictionary<int, Backends> _redisOwners = [];

    private readonly List<(string Database, string? Role)> _databases = [];
    private readonly Dictionary<string, TestDatabase> _filled = [];
    private readonly List<string> _virtualHosts = [];
    private readonly List<string> _ownServers = [];
    private InfrastructureAddresses? _addresses;

    private InfrastructureAddresses Addresses =>
        _addresses ?? throw new InvalidOperationException("InitializeAsync has not run.");

    /// <summary>Connection string of a PostgreSQL superuser.</summary>
    public string PostgresAdministrator => Addresses.Postgres;

    /// <summary>The URL of RabbitMQ's management API, with an administrator's name and password.</summary>
    public Uri BrokerManagement => Addresses.RabbitMqManagement
        ?? throw new InvalidOperationException("The broker's management interface is off.");

    /// <inheritdoc />
    public async Task InitializeAsync()
    {
        // Long timeouts keep a stall of a few seconds from failing a test.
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

    /// <summary>Creates a database with the schema, tables and role of one service.</summary>
    /// <param name="schema">For example <c>feature_store</c>.</param>
    public async Task<TestDatabase> CreateDatabaseAsync(string schema)
    {
        return await MigratedDatabase.FindAsync(Addresses.Postgres, schema) is { } migrated
            ? await CopyAsync(migrated)
            : await CreateEmptyDatabaseAsync(schema);
    }

    /// <summary>
    /// Creates a service's database with rows. It is filled once per class, and each call gets a copy.
    /// </summary>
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

    /// <summary>Creates a service's database without tables, for tests that start from an older schema.</summary>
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

    /// <summary>Returns a StackExchange.Redis configuration whose default database is empty and private.</summary>
    public async Task<string> CreateRedisDatabaseAsync()
    {
        await using var connection = await ConnectionMultiplexer.ConnectAsync($"{Addresses.Redis},allowAdmin=true");
        var server = connection.GetServers()[0];
        var count = int.Parse((await server.ConfigGetAsync("databases"))[0].Value, CultureInfo.InvariantCulture);
        int number;
        do
        {
            var ticket = await connection.GetDatabase(0).StringIncrementAsync(RedisCounter);
            number = (int)(1 + (ticket % (count - 1)));
        }
        while (!_redisOwners.TryAdd(number, this));

        await server.FlushDatabaseAsync(number);
        return $"{Addresses.Redis},defaultDatabase={number}";
    }

    /// <summary>Creates an empty RabbitMQ virtual host and returns its address.</summary>
    /// <returns><c>amqp://user:password@host:port/vhost</c></returns>
    public Task<Uri> CreateVirtualHostAsync()
    {
        var name = "test-" + NewSuffix();
        _virtualHosts.Add(name);
        return CreateVirtualHostAsync(name);
    }

    /// <summary>Borrows a virtual host that has no messages but may already have the service's queues.</summary>
    /// <param name="service">For example <c>forecasting</c>.</param>
    public async Task<PooledVirtualHost> BorrowVirtualHostAsync(string service)
    {
        using var client = ManagementClient();
        return await PooledVirtualHost.TakeAsync(service, client, CreateVirtualHostAsync);
    }

    /// <summary>Gives the user all permissions in a virtual host, or all except one.</summary>
    public async Task SetPermissionsAsync(Uri virtualHost, string? except = null)
    {
        string[] names = ["configure", "write", "read"];
        using var client = ManagementClient();
        using var granted = await client.PutAsJsonAsync(
            $"api/permissions{virtualHost.AbsolutePath}/{virtualHost.UserInfo.Split(':')[0]}",
            names.ToDictionary(name => name, name => name == except ? "^$" : ".*"));
        granted.EnsureSuccessStatusCode();
    }

    /// <summary>Whether a queue of a virtual host exists and is bound to an exchange.</summary>
    public async Task<bool> IsBoundAsync(Uri virtualHost, string exchange, string queue)
    {
        using var client = ManagementClient();
        using var response = await client.GetAsync($"api/bindings{virtualHost.AbsolutePath}/e/{exchange}/q/{queue}");
        return response.StatusCode != HttpStatusCode.NotFound
            && await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<object[]>() is [_, ..];
    }

    /// <summary>Starts a dedicated broker that the class may stop and restart.</summary>
    public async Task<OwnBroker> StartOwnBrokerAsync()
    {
        var broker = new OwnBroker(OwnFolder());
        await broker.StartAsync();
        return broker;
    }

    /// <summary>Starts a dedicated PostgreSQL server that the class may stop, restart and configure.</summary>
    public async Task<OwnPostgres> StartOwnPostgresAsync()
    {
        var postgres = new OwnPostgres(OwnFolder());
        await postgres.StartAsync();
        return postgres;
    }

    /// <summary>Starts a copy of a server: a streaming standby, or else a restored snapshot.</summary>
    public Task<OwnPostgres> StartCopyAsync(OwnPostgres source, bool isStandby) =>
        source.StartCopyAsync(OwnFolder(), isStandby);

    /// <summary>Starts a dedicated RabbitMQ cluster whose nodes the class may kill and restart.</summary>
    public async Task<OwnBrokerCluster> StartOwnBrokerClusterAsync()
    {
        var cluster = new OwnBrokerCluster(OwnFolder, await CondaTools.InstallAsync("rabbitmq-server=4.2"));
        await cluster.StartAsync();
        return cluster;
    }

    /// <summary>Puts PgBouncer in front of a database.</summary>
    /// <returns>The service's connection string.</returns>
    public Task<string> StartOwnPgBouncerAsync(TestDatabase database) =>
        OwnPgBouncer.StartAsync(new InstanceDirectory(OwnFolder()), database.ConnectionString);

    /// <summary>Starts a dedicated Redis that the class may kill, empty and restart.</summary>
    public async Task<OwnRedis> StartOwnRedisAsync(string settings = "")
    {
        var redis = new OwnRedis(OwnFolder());
        redis.Configure(settings);
        await redis.StartAsync();
        return redis;
    }

    /// <summary>Starts a dedicated Redis with a replica and a Sentinel.</summary>
    public async Task<OwnRedisSentinel> StartOwnRedisSentinelAsync()
    {
        var sentinel = new OwnRedisSentinel(OwnFolder);
        await sentinel.StartAsync();
        return sentinel;
    }

    /// <summary>Starts a dedicated Redis Cluster with three primaries.</summary>
    public async Task<OwnRedisCluster> StartOwnRedisClusterAsync()
    {
        var cluster = new OwnRedisCluster(OwnFolder);
        await cluster.StartAsync();
        return cluster;
    }

    /// <inheritdoc />
    public async Task DisposeAsync()
    {
        foreach (var owned in _redisOwners.Where(one => one.Value == this))
        {
            _redisOwners.TryRemove(owned);
        }

        // Each drop waits for a checkpoint, and concurrent drops share one.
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
        using var created = await client.PutAsync($"api/vhosts/{name}", content: null);
        created.EnsureSuccessStatusCode();
        var address = new UriBuilder(Addresses.RabbitMq) { Path = name }.Uri;
        await SetPermissionsAsync(address);
        return address;
    }

    // The copy's tables belong to the same role as the template's.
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
        var address = BrokerManagement;
        var user = Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(address.UserInfo)));
        return new HttpClient(NoMetrics.CreateHandler())
        {
            BaseAddress = new UriBuilder(address) { UserName = "", Password = "" }.Uri,
            DefaultRequestHeaders = { Authorization = new AuthenticationHeaderValue("Basic", user) },
        };
    }

    private static string NewSuffix() => Guid.NewGuid().ToString("n")[..12];
}
