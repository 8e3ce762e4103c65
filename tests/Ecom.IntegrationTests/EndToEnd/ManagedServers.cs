using Dapper;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Setup;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.AspNetCore.Builder;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>Servers whose PostgreSQL administrator is no superuser, for installations with a secrets folder.</summary>
public sealed class ManagedServers : IAsyncLifetime
{
    private readonly Backends _backends = new();
    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-").FullName;
    private OwnPostgres _postgres = null!;

    internal InfrastructureAddresses Addresses { get; private set; } = null!;

    internal string Database => $"{Addresses.Postgres};Database={EcomSystem.Database}";

    public async Task InitializeAsync()
    {
        await _backends.InitializeAsync();
        _postgres = await _backends.StartOwnPostgresAsync();
        var password = SecretsFolder.CreatePassword();
        await _postgres.ExecuteAsync($"create role managed login createdb createrole password '{password}'");
        var server = (await _postgres.CreateDatabaseAsync("unused")).ConnectionString;
        Addresses = new InfrastructureAddresses
        {
            Postgres = $"{server};Database=postgres;Username=managed;Password={password};Pooling=false;Timeout=60",
            Redis = "",
            RabbitMq = "",
        };
    }

    public async Task DisposeAsync()
    {
        await _backends.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    internal string CreatePath() => Path.Combine(_folder, $"{Guid.NewGuid():N}");

    /// <summary>Returns the same servers with another database, Redis database and virtual host.</summary>
    internal async Task<InfrastructureAddresses> CreateAddressesAsync(string database) => new()
    {
        Postgres = $"{Addresses.Postgres};Database={database}",
        Redis = await _backends.CreateRedisDatabaseAsync(),
        RabbitMq = $"{await _backends.CreateVirtualHostAsync()}",
    };

    internal SecretsFolder CreateSecrets(InfrastructureAddresses addresses)
    {
        var secrets = new SecretsFolder(CreatePath());
        secrets.Ensure(name => name switch
        {
            "ECOM_POSTGRES" => addresses.Postgres,
            "ECOM_REDIS" => addresses.Redis,
            "ECOM_RABBITMQ" => addresses.RabbitMq,
            _ => null,
        });
        return secrets;
    }

    internal static Task SetUpAsync(SecretsFolder secrets, string? biPassword = null)
    {
        var given = GivenAddresses.FromEnvironment(secrets.Find);
        return DatabaseSetup.RunAsync(given, secrets.Identify(given.Postgres!), biPassword, _ => { }, default);
    }

    /// <summary>Replaces the installation with a new one, as the commands secrets and setup leave it.</summary>
    internal async Task<SecretsFolder> InstallAsync()
    {
        Addresses = await CreateAddressesAsync("postgres");
        var secrets = CreateSecrets(Addresses);
        await ExecuteAsync($"drop database if exists {EcomSystem.Database} with (force)");
        await SetUpAsync(secrets);
        return secrets;
    }

    /// <summary>Replaces the installation with a local one, as a release that left no claims created it.</summary>
    internal async Task<Dictionary<string, SchemaOwner>> InstallReleasedAsync(InstanceDirectory instance)
    {
        var owners = DatabaseSession.Schemas.ToDictionary(
            schema => schema, schema => new SchemaOwner(schema, $"ecom_{schema}", instance.Secret($"ecom_{schema}")));
        await ExecuteAsync($"drop database if exists {EcomSystem.Database} with (force)");
        await ServiceDatabase.EnsureAsync(Addresses.Postgres, EcomSystem.Database, [.. owners.Values], default);
        return owners;
    }

    internal async Task<string> BackUpAsync(IInstallationFiles files)
    {
        var folder = CreatePath();
        await new SystemBackup(files, Addresses.Postgres, TimeProvider.System)
            .RunAsync(folder, BackupSecrets.GetPath(folder), _ => { }, default);
        return folder;
    }

    internal async Task RestoreAsync(string backup, SecretsFolder secrets, bool replace = false)
    {
        var restore = await DataRestore.PrepareAsync(
            new ContainerFiles(secrets), backup, new RestoreOptions { Replace = replace }, _ => { }, default);
        await RunAsync(restore, secrets);
    }

    internal async Task RunAsync(DataRestore restore, SecretsFolder secrets)
    {
        var given = GivenAddresses.FromEnvironment(secrets.Find);
        var addresses = Addresses with { Postgres = given.Postgres!, Redis = given.Redis!, RabbitMq = given.RabbitMq! };
        await restore.RunAsync(addresses, _ => { }, default);
    }

    /// <summary>Runs a statement as the server's superuser.</summary>
    internal Task ExecuteAsync(string sql) => _postgres.ExecuteAsync(sql);

    internal async Task<T?> ReadAsync<T>(string sql)
    {
        await using var connection = new NpgsqlConnection(Database);
        return await connection.ExecuteScalarAsync<T>(sql);
    }

    /// <summary>Starts a service with its database role and privacy key, an empty folder and the test keys.</summary>
    internal Task<ServiceHost> StartAsync(
        SecretsFolder secrets, string schema, Action<WebApplicationBuilder> add, Action<WebApplication> map) =>
        ServiceHost.StartAsync(add, map, new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = secrets.Owners.Single(owner => owner.Schema == schema)
                .GetConnectionString(Addresses.Postgres, EcomSystem.Database) + ";Pooling=true",
            ["ConnectionStrings:RabbitMq"] = Addresses.RabbitMq,
            ["Privacy:HashKey"] = secrets.HashKey,
            ["Storage:Path"] = CreatePath(),
        });
}
