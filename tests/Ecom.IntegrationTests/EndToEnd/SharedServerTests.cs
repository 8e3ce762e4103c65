using System.Diagnostics;
using System.Net;
using System.Reflection;
using Dapper;
using Ecom.Cli.Backup;
using Ecom.Cli.Commands;
using Ecom.Cli.Doctor;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Setup;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using StackExchange.Redis;
using Xunit;
using static Ecom.IntegrationTests.EndToEnd.ManagedServers;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>Installations that share PostgreSQL, Redis and RabbitMQ keep apart.</summary>
public sealed class SharedServerTests(ManagedServers servers) : IClassFixture<ManagedServers>
{
    private const string Taken = "belongs to an installation with other secrets";
    private const string CountEvents = "select count(*) from ingestion.events where kind = 'OrderPlaced'";
    private const string Fill = "create table outbox as select 7 as id";
    private const string RemoveClaim = "comment on schema ingestion is null";

    [Fact]
    public async Task Two_installations_are_set_up_filled_backed_up_and_restored_without_the_other_noticing()
    {
        var live = await servers.InstallAsync();
        await SetUpAsync(live, biPassword: "live");
        await using var production = new RunningShop(live);
        await production.StartAsync();
        await production.SellAsync("ann");
        var trial = servers.CreateSecrets(await servers.CreateAddressesAsync("shop_staging"));
        trial.Set(DatabaseSetup.BiPasswordName, "trial");
        Assert.StartsWith("The database shop_staging has", await RunSetupAsync(trial), StringComparison.Ordinal);
        await using var staging = new RunningShop(trial);
        await staging.StartAsync();
        await staging.SellAsync("bob");
        var (liveBackup, trialBackup) = (await BackUpAsync(live), await BackUpAsync(trial));

        await staging.SellAsync("undone");
        await staging.DisposeAsync();
        await servers.RestoreAsync(trialBackup, trial, replace: true);
        Assert.Equal((true, false), (await production.IsCachedAsync("ann"), await staging.IsCachedAsync("undone")));
        await production.SellAsync("cy");
        await staging.StartAsync();
        await staging.SellAsync("dee");
        Assert.Equal(["ann", "cy"], await production.FindCustomersAsync());

        await production.DisposeAsync();
        await servers.RestoreAsync(liveBackup, live, replace: true);
        Assert.Equal((false, true), (await production.IsCachedAsync("cy"), await staging.IsCachedAsync("dee")));
        await staging.SellAsync("eve");

        Assert.Equal(["bob", "dee", "eve"], await staging.FindCustomersAsync());
        Assert.Equal(1, await ReadAsync(Connect(live), CountEvents));
        foreach (var (own, other, bi) in new[] { (live, trial, "live"), (trial, live, "trial") })
        {
            foreach (var role in own.Owners.Append(new SchemaOwner("", BiLogin.GetRole(own.Database), bi)))
            {
                var refused = await Assert.ThrowsAsync<PostgresException>(
                    () => ReadAsync(role.GetConnectionString(servers.Database, other.Database), "select 1"));
                Assert.Equal($"permission denied for database \"{other.Database}\"", refused.MessageText);
            }
        }
    }

    [Fact]
    public async Task A_backup_restored_under_another_name_belongs_only_to_the_new_roles()
    {
        const string CountObjects = """
            select (select count(*) from pg_class where relnamespace <> 'pg_toast'::regnamespace)
                + (select count(*) from pg_proc) + (select count(*) from pg_constraint)
                + (select count(*) from pg_trigger) + (select count(*) from pg_description)
            """;
        var live = await servers.InstallAsync();
        await SetUpAsync(live, biPassword: "live");
        foreach (var service in ServiceDefinition.All)
        {
            await using var schema = NpgsqlDataSource.Create(Connect(live, service.Name));
            var migrations = Assembly.Load(service.Assembly);
            await new Migrator(migrations, schema, new(service.Name), NullLogger<Migrator>.Instance)
                .StartAsync(default);
        }

        await ReadAsync(Connect(live, "fraud"), "create table kept as select 7");
        var backup = await BackUpAsync(live);
        var copy = servers.CreateSecrets(await servers.CreateAddressesAsync("Shop-Copy"));

        await servers.RestoreAsync(backup, copy);
        await SetUpAsync(copy, biPassword: "copy");

        Assert.Equal(7, await ReadAsync(Connect(copy, "fraud"), "table kept"));
        Assert.Equal(await ReadAsync(Connect(live), CountObjects), await ReadAsync(Connect(copy), CountObjects));
        Assert.Equal(0, await ReadAsync(
            $"{Connect(copy)};Username=ecom_Shop-Copy_bi;Password=copy", "select count(*) from bi_sales"));
        Assert.Equal(0, await servers.ReadAsync<int>("""
            select count(*) from pg_shdepend join pg_database on pg_database.oid = dbid
            where datname = 'Shop-Copy' and pg_get_userbyid(refobjid) !~ '^ecom_Shop-Copy_'
            """));

        // The copy now has the same privacy key, which does not give it the running original.
        await using var connected = new NpgsqlConnection(Connect(live));
        await connected.OpenAsync();
        copy.Ensure(name => name == "ECOM_POSTGRES" ? servers.Database : null);
        await AssertRefusedAsync(Taken, () => SetUpAsync(copy));
        await AssertRefusedAsync(Taken, () => servers.RestoreAsync(backup, copy, replace: true));
        var sharing = servers.CreateSecrets(servers.Addresses with { Postgres = $"{servers.Database};Database=third" });
        await AssertRefusedAsync("ECOM_REDIS belongs", () => servers.RestoreAsync(backup, sharing));
        Assert.Equal(7, await ReadAsync(Connect(live, "fraud"), "table kept"));
    }

    [Fact]
    public async Task What_is_taken_is_refused_before_anything_changes()
    {
        var live = await servers.InstallAsync();
        await ReadAsync(Connect(live), Fill);
        var (taken, free) = (servers.Addresses, await servers.CreateAddressesAsync("second"));

        await RefuseAsync(Taken, free with { Postgres = taken.Postgres });
        await RefuseAsync("ECOM_REDIS belongs", free with { Redis = taken.Redis });
        await RefuseAsync("ECOM_RABBITMQ belongs", free with { RabbitMq = taken.RabbitMq });
        await RefuseAsync("must not end in", free with { Postgres = $"{free.Postgres};Database=ecom_replaced" });
        await AssertRefusedAsync(Taken, () => BackUpAsync(servers.CreateSecrets(taken)));
        await AssertRefusedAsync(Taken, () => UpAsync(new InstanceDirectory(servers.CreatePath()), taken));
        Assert.Throws<SetupException>(() => live.Identify(free.Postgres));

        // This is how an earlier release leaves the servers.
        await using var redis = await ConnectionMultiplexer.ConnectAsync(taken.Redis);
        await redis.GetDatabase().KeyRenameAsync(ServerClaims.Key, "fraud:marker");
        var factory = new RabbitMQ.Client.ConnectionFactory { Uri = new Uri(taken.RabbitMq) };
        await using var broker = await factory.CreateConnectionAsync();
        await using var channel = await broker.CreateChannelAsync();
        await channel.ExchangeDeleteAsync(ServerClaims.Exchange);
        await channel.QueueDeclareAsync("profiling-order-placed", true, false, false);
        await servers.ReadAsync<int>(RemoveClaim);
        await RefuseAsync(Taken, free with { Postgres = taken.Postgres });
        await RefuseAsync("ECOM_REDIS belongs", free with { Redis = taken.Redis });
        await RefuseAsync("ECOM_RABBITMQ belongs", free with { RabbitMq = taken.RabbitMq });

        Assert.Equal(0, await servers.ReadAsync<int>("select count(*) from pg_database where datname = 'second'"));
        Assert.Equal(7, await ReadAsync(Connect(live), "table outbox"));
        await SetUpAsync(servers.CreateSecrets(free));

        Task RefuseAsync(string reason, InfrastructureAddresses addresses) =>
            AssertRefusedAsync(reason, () => SetUpAsync(servers.CreateSecrets(addresses)));
    }

    [Fact]
    public async Task Passwords_can_be_rotated_and_lost_secrets_replaced_but_a_wrong_privacy_key_is_refused()
    {
        var live = await servers.InstallAsync();
        await ReadAsync(Connect(live), Fill);
        Array.ForEach(Directory.GetFiles($"{live.Root}/cli", "*_DB_PASSWORD"), File.Delete);
        live.Ensure(name => name == "ECOM_RABBITMQ" ? $"amqp://{new Uri(AbsentService.Address).Authority}" : null);
        await SetUpAsync(live);
        Assert.Equal(7, await ReadAsync(Connect(live), "table outbox"));

        var (heir, stranger) = (servers.CreateSecrets(servers.Addresses), servers.CreateSecrets(servers.Addresses));
        heir.Replace(live.HashKey);
        live.Replace(stranger.HashKey);
        await AssertRefusedAsync("does not match the data", () => SetUpAsync(live));
        await AssertRefusedAsync("does not match the data", () => BackUpAsync(live));
        await SetUpAsync(heir);
        Assert.Equal(7, await ReadAsync(Connect(heir), "table outbox"));

        await RunSetupAsync(stranger, takeOver: "ecom");
        await SetUpAsync(stranger);
        Assert.Equal(7, await ReadAsync(Connect(stranger), "table outbox"));
    }

    [Fact]
    public async Task Earlier_installations_keep_their_database_whatever_they_name()
    {
        await servers.ExecuteAsync("create database sign_in");
        var addresses = await servers.CreateAddressesAsync("sign_in");
        var instance = new InstanceDirectory(servers.CreatePath());
        var owners = await servers.InstallReleasedAsync(instance);
        await ReadAsync(owners["ingestion"].GetConnectionString(servers.Database, "ecom"), Fill);

        await UpAsync(instance, addresses);
        Assert.Equal(7, await ReadAsync(await UpAsync(instance, addresses), "table outbox"));

        await servers.ReadAsync<int>(RemoveClaim);
        var folder = servers.CreateSecrets(addresses);
        File.Delete($"{folder.Root}/cli/{SecretsFolder.DatabaseFileName}");
        File.Delete($"{folder.Root}/cli/{SecretsFolder.IdName}");
        await AssertRefusedAsync(Taken, () => SetUpAsync(folder));
        folder.Set("FRAUD_DB_PASSWORD", owners["fraud"].Password);
        await SetUpAsync(folder);
        folder.Ensure(_ => null);
        await SetUpAsync(folder);
        Assert.Equal(7, await ReadAsync(Connect(folder), "table outbox"));
    }

    [Fact]
    public async Task An_empty_database_of_its_own_is_enough_for_a_role_that_cannot_create_databases()
    {
        await servers.ExecuteAsync("create role tenant login createrole password 'tenant'");
        await servers.ExecuteAsync("create database rented");
        var postgres = $"{servers.Database};Username=tenant;Password=tenant;Database=rented";
        var addresses = servers.Addresses with { Postgres = postgres };
        var instance = new InstanceDirectory(servers.CreatePath());
        await AssertRefusedAsync("belongs to another role", () => UpAsync(instance, addresses));
        await servers.ExecuteAsync("alter database rented owner to tenant");
        await ReadAsync(postgres, "create table posts ()");
        await AssertRefusedAsync("tables of another program", () => UpAsync(instance, addresses));
        await ReadAsync(postgres, "drop table posts");

        var service = new NpgsqlConnectionStringBuilder(await UpAsync(instance, addresses));

        Assert.Equal(("rented", "ecom_rented_ingestion"), (service.Database, service.Username));
        Assert.Equal(7, await ReadAsync(service.ConnectionString, $"{Fill}; table outbox"));
        Assert.Equal(FindingStatus.Warning, await CheckRightsAsync(postgres));
        Assert.Equal(FindingStatus.Ok, await CheckRightsAsync($"{servers.Database};Database=not_yet"));

        static async Task<FindingStatus> CheckRightsAsync(string address) =>
            (await DoctorCommand.CheckAsync(new GivenAddresses { Postgres = address }, 1, default))
            .Single(finding => finding.Check == "rights").Status;
    }

    private static async Task AssertRefusedAsync(string reason, Func<Task> action) =>
        Assert.Contains(reason, (await Assert.ThrowsAsync<SetupException>(action)).Message, StringComparison.Ordinal);

    // Prepares the database as ./ecom up does, and returns ingestion's connection string.
    private static async Task<string> UpAsync(InstanceDirectory instance, InfrastructureAddresses addresses) =>
        (await new EcomSystem(instance).CreateDatabaseAsync(addresses, _ => { }, default))["ingestion"];

    private static async Task<string> RunSetupAsync(SecretsFolder secrets, string takeOver = "")
    {
        var start = new ProcessStartInfo("dotnet", [typeof(SetupCommand).Assembly.Location, "setup"])
        {
            Environment = { ["ECOM_SECRETS"] = secrets.Root, [DatabaseClaim.TakeOverName] = takeOver },
        };
        foreach (var name in new[] { "ECOM_POSTGRES", "ECOM_REDIS", "ECOM_RABBITMQ", AlertAccount.ManagementName })
        {
            start.Environment.Remove(name);
        }

        var result = await ExternalCommand.TryRunAsync(start, _ => { }, default);
        Assert.True(result.ExitCode == 0, result.Output);
        return result.Output;
    }

    private static string Connect(SecretsFolder secrets, string service = "ingestion") =>
        File.ReadAllText($"{secrets.Root}/{service}/ConnectionStrings__Postgres");

    private static async Task<int> ReadAsync(string connectionString, string sql)
    {
        await using var connection = new NpgsqlConnection(connectionString);
        return (await connection.QueryAsync<int>(sql)).SingleOrDefault();
    }

    private Task<string> BackUpAsync(SecretsFolder secrets) => servers.BackUpAsync(new ContainerFiles(secrets));

    /// <summary>Ingestion and profiling, which take an order through all three servers.</summary>
    private sealed class RunningShop(SecretsFolder secrets) : IAsyncDisposable
    {
        private readonly List<ServiceHost> _hosts = [];

        public async Task StartAsync()
        {
            foreach (var name in new[] { "ingestion", "profiling" })
            {
                _hosts.Add(await HostedSystem.StartServiceAsync(name, new Dictionary<string, string?>
                {
                    ["ConnectionStrings:Postgres"] = $"{Connect(secrets, name)};Pooling=true",
                    ["ConnectionStrings:Redis"] = secrets.Find("ECOM_REDIS"),
                    ["ConnectionStrings:RabbitMq"] = secrets.Find("ECOM_RABBITMQ"),
                    ["Privacy:HashKey"] = secrets.HashKey,
                    ["Services:Ingestion"] = _hosts.FirstOrDefault()?.Address.AbsoluteUri,
                    ["Storage:Path"] = $"{secrets.Root}-{name}",
                }));
            }
        }

        public async Task SellAsync(string customer)
        {
            var reply = await IngestionFixture.SendAsync(_hosts[0], "/v1/track", $$"""
                {"event":"Order Completed","userId":"{{customer}}",
                 "properties":{"order_id":"{{customer}}","products":[{"product_id":"mug","price":5}]} }
                """);
            Assert.InRange(reply.Status, 200, 202);
            await Eventually.BeTrueAsync(() => IsCachedAsync(customer));
        }

        public async Task<bool> IsCachedAsync(string customer)
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(secrets.Find("ECOM_REDIS")!);
            return await redis.GetDatabase().KeyExistsAsync($"profiling:profile:{{{customer}}}");
        }

        public async Task<List<string>> FindCustomersAsync()
        {
            using var client = _hosts[1].CreateClient("admin");
            var found = new List<string>();
            foreach (var customer in new[] { "ann", "bob", "cy", "dee", "eve", "undone" })
            {
                using var response = await client.GetAsync($"/v1/customers/{customer}/profile");
                if (response.StatusCode == HttpStatusCode.OK)
                {
                    found.Add(customer);
                }
            }

            return found;
        }

        public async ValueTask DisposeAsync()
        {
            await Task.WhenAll(_hosts.Select(host => host.DisposeAsync().AsTask()));
            _hosts.Clear();
        }
    }
}
