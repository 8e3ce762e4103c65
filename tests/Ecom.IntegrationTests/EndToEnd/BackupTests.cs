using Dapper;
using Ecom.Cli.Backup;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Verify;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing;
using Npgsql;
using StackExchange.Redis;
using Xunit;
using Xunit.Abstractions;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>Restores a shop from its backup on new servers after the old ones are lost.</summary>
[Trait("Length", "Long")]
public sealed class BackupTests(ITestOutputHelper output) : IAsyncLifetime
{
    private static readonly UpOptions _built = new() { Built = true, OwnServers = true };

    private readonly string _folder = Directory.CreateTempSubdirectory("ecom-").FullName;
    private readonly InstanceDirectory _lost = new(Path.Combine(Repository.OwnTestInstances, "backup-lost"));
    private readonly InstanceDirectory _fresh = new(Path.Combine(Repository.OwnTestInstances, "backup-fresh"));

    private long _sold;
    private string? _signingKey;

    private string Backup => Path.Combine(_folder, "monday");

    [Fact]
    public async Task Events_accepted_before_a_backup_under_load_are_restored_exactly_once()
    {
        var manifest = await BackUpUnderLoadAsync();
        await DamagedBackupsAreRejectedAsync();
        await AnInterruptedRestoreIsNotStartedAsync();

        await new SystemRestore(_fresh).RunAsync(Backup, new RestoreOptions { Up = _built }, Log, default);

        var verified = await new Verification(_fresh, TimeProvider.System).RunAsync(null, Log, default);
        Assert.Empty(verified.Differences);
        Assert.Equal(manifest.Events, verified.Events);
        Assert.True(verified.Compared > 1_000, "The recount compared next to nothing.");
        using var client = new SystemClient(_fresh);
        Assert.Equal("Kept", (await client.GetAsync("ingestion", "/v1/shop", default))!["name"]!.GetValue<string>());
        var stats = await client.GetAsync("analytics", "/v1/stats?metrics=orders,conversion", default);
        Assert.Equal(manifest.Events / 3, (double)stats!["totals"]!["orders"]!);
        Assert.Equal(1, (double)stats["totals"]!["conversion"]!);
        var people = await client.GetAsync("console", "/v1/people", default);
        Assert.Equal("invitation_expired", $"{people![0]!["status"]}");
        Assert.NotEqual(_signingKey, $"{await client.GetAsync("console", "/.well-known/jwks.json", default)}");

        // A reader that had read the log up to the backup resumes from there.
        await SendAsync(_fresh, "later", default);

        // An open transaction of any service on the server delays the visible end of the log.
        var page = await Eventually.ReadAsync(
            () => client.GetAsync("ingestion", $"/v1/log?cursor={manifest.LogPosition}", default),
            read => read!["caughtUp"]!.GetValue<bool>());
        var orders = page!["messages"]!.AsArray()
            .Select(message => message!["body"]!["orderId"]?.GetValue<string>())
            .Where(order => order?.StartsWith("o-", StringComparison.Ordinal) == true)
            .ToArray();
        Assert.Equal(40, orders.Length);
        Assert.All(orders, order => Assert.StartsWith("o-later", order, StringComparison.Ordinal));

        var rejected = await Assert.ThrowsAsync<SetupException>(
            () => new SystemRestore(_fresh).RunAsync(Backup, new RestoreOptions { Up = _built }, Log, default));
        Assert.Contains("--replace", rejected.Message, StringComparison.Ordinal);
        await WrongServersLeaveTheShopRunningAsync();

        // A reader whose cursor is past the backup resumes there too.
        var ahead = await client.GetAsync("ingestion", "/v1/log?cursor=5000000000-7", default);
        Assert.Contains("o-later-0", ahead!.ToJsonString(), StringComparison.Ordinal);
        await ReplacingLeavesNothingNewerAsync(manifest);
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await EcomSystem.RemoveAsync(_fresh.Root, default);
        Directory.Delete(_folder, recursive: true);
    }

    // Returns the login's connection string.
    private static async Task<string> EnableBiLoginAsync(string postgres)
    {
        var database = $"{postgres};Pooling=false;Database={EcomSystem.Database}";
        await using var administrator = new NpgsqlConnection(database);
        await administrator.OpenAsync();
        return $"{database};Username=ecom_bi;Password={await new BiLogin(administrator).EnableAsync(default)}";
    }

    private void Log(string line) => output.WriteLine($"{DateTime.UtcNow:HH:mm:ss}  {line}");

    private async Task<BackupManifest> BackUpUnderLoadAsync()
    {
        await using var system = new HostedSystem(_lost);
        await system.StartAsync();
        var postgres = new PostgresServer(_lost, durable: true).ConnectionString;
        await CountTransactionsAsync(postgres);
        await EnableBiLoginAsync(postgres);
        await using (var database = new NpgsqlConnection($"{postgres};Pooling=false;Database={EcomSystem.Database}"))
        {
            // The new server does not have this role.
            await database.ExecuteAsync("create role bi_tool; grant usage on schema analytics to bi_tool");
        }

        using (var client = new SystemClient(_lost))
        {
            await client.PutAsync("ingestion", "/v1/shop", new { name = "Kept" }, default);
            await client.PostAsync(
                "console", "/v1/people", new { email = "ann@shop.example", roles = new[] { "fraud" } }, default);
            _signingKey = $"{await client.GetAsync("console", "/.well-known/jwks.json", default)}";
            await new KeyClient(_lost).RotateAsync("checkout", overlapHours: 0, null, default);
        }

        using var selling = new CancellationTokenSource();
        var shop = SellAsync(selling.Token);

        // Their queues fill up, so the backup is taken with messages that no consumer has stored.
        await system.StopAsync("profiling", "forecasting", "analytics");
        await Eventually.BeTrueAsync(() => Task.FromResult(Interlocked.Read(ref _sold) > 2_000));
        var files = new InstanceFiles(_lost);
        var full = new SystemBackup(files, postgres, TimeProvider.System) { FreeBytes = _ => 1_000 };
        var rejected = await Assert.ThrowsAsync<SetupException>(
            () => full.RunAsync(Backup, BackupSecrets.GetPath(Backup), Log, default));
        Assert.Contains("Make room", rejected.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_folder));

        var manifest = await new SystemBackup(files, postgres, TimeProvider.System).RunAsync(
            Backup, BackupSecrets.GetPath(Backup), _ => AssertPartitionsAreHeld(postgres), default);
        await selling.CancelAsync();
        await shop;
        Assert.True(_sold > manifest.Events, "Nothing was sold during the backup.");
        Assert.DoesNotContain(
            Directory.GetFiles(Backup, "*", SearchOption.AllDirectories).Select(File.ReadAllText),
            text => text.Contains(_lost.Secret(ServiceEnvironment.PrivacyKey), StringComparison.Ordinal));
        return manifest;
    }

    // Holds from the first progress report, which comes before pg_dump starts.
    private static void AssertPartitionsAreHeld(string postgres)
    {
        using var connection = new NpgsqlConnection($"{postgres};Pooling=false;Database={EcomSystem.Database}");
        Assert.Empty(connection.Query<string>("""
            select partrelid::regclass::text from pg_partitioned_table
            where partstrat = 'r' and not exists (select from pg_locks where relation = partrelid)
            """));
    }

    // Makes the transaction ids of the lost server higher than those of its replacement.
    private static async Task CountTransactionsAsync(string postgres)
    {
        await using var connection = new NpgsqlConnection(postgres + ";Pooling=false;Command Timeout=120");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(
            """
            set synchronous_commit = off;
            do $$ begin for i in 1..100000 loop perform pg_current_xact_id(); commit; end loop; end $$
            """,
            connection);
        await command.ExecuteNonQueryAsync();
    }

    private async Task SellAsync(CancellationToken end)
    {
        for (var batch = 0; !end.IsCancellationRequested; batch++)
        {
            // Once there is enough data to back up, a steady load is sufficient.
            if (Interlocked.Add(ref _sold, await SendAsync(_lost, $"batch-{batch}", default)) > 2_000)
            {
                await Task.Delay(200, CancellationToken.None);
            }
        }
    }

    private static async Task<int> SendAsync(InstanceDirectory instance, string name, CancellationToken cancellation)
    {
        using var client = new SystemClient(instance);
        var events = Enumerable.Range(0, 40)
            .SelectMany(i => CreateEvents($"{name}-{i}", $"c-{name[^1]}-{i}", $"p-{i % 7}")).ToArray();
        var response = await client.PostAsync("ingestion", "/v1/batch", new { batch = events }, cancellation);
        Assert.All(
            response!["results"]!.AsArray(), one => Assert.Equal("accepted", one!["status"]!.GetValue<string>()));
        return events.Length;
    }

    private static IEnumerable<object> CreateEvents(string id, string customer, string product)
    {
        yield return Track("Product Viewed", new { product_id = product });
        yield return Track("Order Completed", new
        {
            order_id = $"o-{id}", currency = "GBP", products = new[] { new { product_id = product, price = 2.5 } },
        });
        yield return Track("Payment Attempted", new { payment_id = $"pay-{id}", amount = 2.5, currency = "GBP" });

        object Track(string name, object properties) => new
        {
            type = "track", @event = name, messageId = $"{name}-{id}", userId = customer, properties,
        };
    }

    // Stops after the switch-over, because starting the shop is the same as on new servers.
    private async Task ReplacingLeavesNothingNewerAsync(BackupManifest manifest)
    {
        var system = new EcomSystem(_fresh);
        var servers = await system.StartServersAsync(_built, Log, default);
        await Eventually.BeTrueAsync(HasLaterProfileAsync);
        await using var biTool = new NpgsqlConnection(await EnableBiLoginAsync(servers.Postgres));
        using var done = new CancellationTokenSource();
        var isSwitching = false;

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => new SystemRestore(_fresh).RunAsync(
            Backup, new RestoreOptions { Replace = true, Up = _built }, StopAfterSwitch, done.Token));

        UnfinishedRestore.RequireNone(_fresh);
        var database = new RestoredDatabase(servers.Postgres, new InstanceFiles(_fresh).Identify(servers.Postgres));
        Assert.Equal(manifest.Events, await database.CountEventsAsync(default));
        Assert.False(await HasLaterProfileAsync());
        Assert.NotNull(await biTool.ExecuteScalarAsync("select count(*) from bi_sales"));

        async Task<bool> HasLaterProfileAsync()
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(servers.Redis);
            return await redis.GetDatabase().KeyExistsAsync("profiling:profile:{c-r-0}");
        }

        void StopAfterSwitch(string line)
        {
            if (isSwitching)
            {
                done.Cancel();
            }

            isSwitching |= line.StartsWith("switching", StringComparison.Ordinal);
        }
    }

    private async Task WrongServersLeaveTheShopRunningAsync()
    {
        var elsewhere = new RestoreOptions { Replace = true, Up = _built with { Docker = true } };
        var rejected = await Assert.ThrowsAsync<SetupException>(
            () => new SystemRestore(_fresh).RunAsync(Backup, elsewhere, Log, default));
        Assert.Contains("other servers", rejected.Message, StringComparison.Ordinal);
        Assert.NotNull(_fresh.Processes.Find("ingestion"));

        var servers = await new EcomSystem(_fresh).StartServersAsync(_built, Log, default);
        var wrong = servers with { RabbitMq = new UriBuilder(servers.RabbitMq) { Password = "wrong" }.ToString() };
        rejected = await Assert.ThrowsAsync<SetupException>(() => StaleState.CheckAsync(wrong, default));
        Assert.Contains("ECOM_RABBITMQ", rejected.Message, StringComparison.Ordinal);
    }

    private async Task AnInterruptedRestoreIsNotStartedAsync()
    {
        using var interruption = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => new SystemRestore(_fresh).RunAsync(
            Backup, new RestoreOptions { Up = _built }, InterruptAtSwitch, interruption.Token));

        var rejected = await Assert.ThrowsAsync<SetupException>(
            () => new EcomSystem(_fresh).UpAsync(_built, Log, default));
        Assert.StartsWith($"The restore of {Backup} was interrupted", rejected.Message, StringComparison.Ordinal);

        void InterruptAtSwitch(string line)
        {
            if (line.StartsWith("switching", StringComparison.Ordinal))
            {
                interruption.Cancel();
            }
        }
    }

    private async Task DamagedBackupsAreRejectedAsync()
    {
        var file = Directory.GetFiles(Path.Combine(Backup, BackupManifest.Database)).Max()!;
        var bytes = await File.ReadAllBytesAsync(file);
        bytes[^1] ^= 1;
        await File.WriteAllBytesAsync(file, bytes);
        await AssertRejectedAsync("is damaged");
        bytes[^1] ^= 1;
        await File.WriteAllBytesAsync(file, bytes[..^1]);
        await AssertRejectedAsync("bytes instead of");
        await File.WriteAllBytesAsync(file, bytes);

        async Task AssertRejectedAsync(string reason)
        {
            var rejected = await Assert.ThrowsAsync<SetupException>(
                () => new SystemRestore(_fresh).RunAsync(Backup, new RestoreOptions { Up = _built }, Log, default));
            Assert.Contains(reason, rejected.Message, StringComparison.Ordinal);
        }
    }
}
