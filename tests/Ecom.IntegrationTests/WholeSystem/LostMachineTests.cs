using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Testing;
using Xunit;
using Xunit.Abstractions;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>A system runs on one machine, and second replicas run on another, which is lost or freezes.</summary>
[Collection("System")]
[Trait("Category", "System")]
public sealed class LostMachineTests(ITestOutputHelper output) : IAsyncLifetime
{
    private const int Minute = 60;
    private const int Orders = 10;

    private static readonly string[] _replicated = ["ingestion", "fraud", "recommendation"];
    private static readonly string[] _servers = [PostgresServer.Name, RedisServer.Name, RabbitMqServer.Name];

    private readonly string _checkout = Path.Combine(Repository.OwnTestInstances, Guid.NewGuid().ToString("n")[..12]);
    private readonly Machine _main = new(1);
    private readonly Machine _other = new(2);
    private readonly Stopwatch _fault = new();
    private InstanceDirectory _instance = null!;

    public async Task InitializeAsync()
    {
        // The command works on the checkout that it is in. This one has no sources, and the real one's programs.
        _instance = new InstanceDirectory(Path.Combine(_checkout, ".local"));
        _instance.Save("build.stamp", SourceStamp.Compute([]));
        await File.WriteAllTextAsync(Path.Combine(_checkout, "Ecom.sln"), "");
        var artifacts = Directory.CreateSymbolicLink($"{_checkout}/artifacts", $"{Repository.Root}/artifacts");
        ProgramCopy.Update($"{artifacts.FullName}/bin/Ecom.Cli/release", $"{_checkout}/cli");
    }

    public async Task DisposeAsync()
    {
        await EcomSystem.RemoveAsync(_instance.Root, default);
        Directory.Delete(_checkout, recursive: true);
        await _main.DisposeAsync();
        await _other.DisposeAsync();
    }

    [Fact]
    public async Task The_other_replica_carries_on_within_a_minute_and_everything_counts_once()
    {
        await StartAsync();
        Assert.Equal((3, 3), (await CountServersAsync(_main), await CountServersAsync(_other)));

        await InterruptPaymentAsync("lost", () => DropPacketsAsync(true));
        var refused = await Task.WhenAll(AssessAsync(_other, "refused"), OrderAsync(_other, "lost-0"));
        await Task.WhenAll(
            CarryOnAsync("lost"),
            WaitAsync("The servers have no dead connection", async () => await CountServersAsync(_main) == 0),
            WaitAsync("The replicas have no dead connection", ListsWorkAndConnectionsAreGoneAsync));
        Assert.Equal([503, 503], refused);

        await DropPacketsAsync(false);
        _fault.Restart();
        await WaitAsync("The lost replicas work again", async () =>
            await Task.WhenAll(AssessAsync(_other, "refused"), OrderAsync(_other, "lost-0")) is [200, 202]);

        await InterruptPaymentAsync("frozen", () => SignalAsync("STOP"));
        await CarryOnAsync("frozen");
        await SignalAsync("CONT");

        output.WriteLine(await RunCommandAsync("verify", "--all"));
        Assert.Equal(
            $"{2 * Orders}|{(2 * Orders) + 5}",
            await QueryAsync("""
                select (select count(*) from ingestion.events where kind = 'OrderPlaced'), count(*) from fraud.decisions
                """));
    }

    private async Task StartAsync()
    {
        await _main.ConnectAsync(_other);
        await RunCommandAsync("up");
        await File.AppendAllTextAsync(
            await QueryAsync("show hba_file"), $"host all all {_other.Address}/32 scram-sha-256\n");
        await QueryAsync("select pg_reload_conf()");
        foreach (var service in ServiceDefinition.All.Where(service => _replicated.Contains(service.Name)))
        {
            var programs = ServicePrograms.Copy(_instance, service);
            var first = InstanceProcesses.GetEnvironment(_instance.Processes.Find(service.Name)!);
            _instance.Processes.Start(new DetachedStart
            {
                Name = $"{service.Name}-2",
                Command = _other.Command("dotnet", $"{programs}/{service.Assembly}.dll"),
                LogPath = _instance.GetLogPath($"{service.Name}-2"),
                WorkingDirectory = programs,
                Environment = new Dictionary<string, string>(first)
                {
                    ["ASPNETCORE_URLS"] = GetUrl(_other, service.Name),
                    ["Storage__Path"] = Directory.CreateDirectory($"{first["Storage__Path"]}-2").FullName,
                },
            });
        }

        foreach (var service in _replicated)
        {
            await Eventually.ReadAsync(
                async () => await SendAsync(_other, service, "/health/ready") == 200
                    ? null
                    : _instance.LogTail($"{service}-2"),
                log => log is null);
        }
    }

    // The replica takes the lock of the payment's card and waits for a table. The fault hits it there.
    private async Task InterruptPaymentAsync(string id, Func<Task> fault)
    {
        const string Holder = "from pg_stat_activity where wait_event = 'PgSleep'";
        var holding = QueryAsync("begin; lock table fraud.decisions in share mode; select pg_sleep(600)");
        await Eventually.BeTrueAsync(async () => await QueryAsync($"select count(*) {Holder}") is "1");
        _ = AssessAsync(_other, $"{id}-first", card: id);
        await Eventually.BeTrueAsync(async () => await QueryAsync($"""
            select count(*) > 0 from pg_locks join pg_stat_activity using (pid)
            where client_addr = '{_other.Address}' and wait_event = 'relation'
                and locktype = 'advisory' and mode = 'ExclusiveLock' and granted
            """) is "t");

        await fault();
        _fault.Restart();
        await QueryAsync($"select pg_terminate_backend(pid) {Holder}");
        await Assert.ThrowsAsync<SetupException>(() => holding);
    }

    // The broker still gives the silent replica its share of the payments that arrive as events.
    private async Task CarryOnAsync(string id)
    {
        for (var number = 0; number < Orders; number++)
        {
            var order = $"{id}-{number}";
            await WaitAsync(null, async () => await OrderAsync(_main, order) == 202);
            var payment = new { payment_id = order, amount = 25, currency = "GBP" };
            await WaitAsync(null, async () => await TrackAsync(_main, order, "Payment Attempted", payment) == 202);
        }

        var count = $"select count(*) from fraud.decisions where payment_id ~ '^{id}-[0-9]'";
        await Task.WhenAll(
            WaitAsync($"The {id} replica's lock is free", async () =>
                await AssessAsync(_main, $"{id}-second", card: id) == 200
                && await AssessAsync(_main, $"{id}-first", card: id) == 200),
            WaitAsync($"The {id} replica's messages are handled", async () => await QueryAsync(count) == $"{Orders}"));
    }

    private async Task<bool> ListsWorkAndConnectionsAreGoneAsync()
    {
        Assert.Equal(200, await SendAsync(_other, "recommendation", "/v1/recommendations?customerId=ann"));
        return await CountServersAsync(_other) == 0;
    }

    // Counts the servers that a machine believes to be connected with the second replicas.
    private async Task<int> CountServersAsync(Machine on)
    {
        var ends = (await on.ListConnectionsAsync())
            .Where(pair => pair.Any(end => end.StartsWith($"{_other.Address}:", StringComparison.Ordinal)))
            .SelectMany(pair => pair);
        return ends.Intersect(_servers.Select(server => $"127.0.0.1:{_instance.Ports.Get(server)}")).Count();
    }

    private async Task WaitAsync(string? state, Func<Task<bool>> holds)
    {
        while (!await holds())
        {
            Assert.True(_fault.Elapsed.TotalSeconds < Minute, $"Not within a minute: {state}.");
            await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System);
        }

        if (state is not null)
        {
            output.WriteLine($"{state} after {_fault.Elapsed.TotalSeconds:0} s.");
        }
    }

    private Task DropPacketsAsync(bool drops) =>
        Task.WhenAll(_main.DropPacketsAsync(drops), _other.DropPacketsAsync(drops));

    private Task<string> SignalAsync(string signal) =>
        ExternalCommand.RunAsync("sh", ["-c", $"kill -{signal} {_instance.Processes.Find("fraud-2")!.Id}"], default);

    private Task<int> AssessAsync(Machine on, string paymentId, string card = "other") => SendAsync(
        on, "fraud", "/v1/assess", new { paymentId, cardFingerprint = card, amount = 2500, currency = "GBP" });

    private Task<int> OrderAsync(Machine on, string id) => TrackAsync(
        on, id, "Order Completed", new { order_id = id, products = new[] { new { product_id = "mug", price = 25 } } });

    private Task<int> TrackAsync(Machine on, string id, string name, object properties) =>
        SendAsync(on, "ingestion", "/v1/track", new { messageId = id + name, userId = id, @event = name, properties });

    // Returns 0 if there is no response within ten seconds.
    private async Task<int> SendAsync(Machine on, string service, string path, object? body = null)
    {
        var command = on.Command(
        [
            "curl", "-s", "--noproxy", "*", "-m10", "-o/dev/null", "-w%{http_code}",
            $"-HX-Api-Key: {ApiKeyFile.Read(_instance)["admin"]}", GetUrl(on, service) + path,
            .. body is null ? [] : new[] { "--json", JsonSerializer.Serialize(body) },
        ]);
        var result = await ExternalCommand.TryRunAsync(command[0], command[1..], default);
        return int.Parse(result.Output, CultureInfo.InvariantCulture);
    }

    private string GetUrl(Machine on, string service) =>
        $"http://{(on == _main ? "127.0.0.1" : on.Address)}:{_instance.Ports.Get(service)}";

    private Task<string> QueryAsync(string sql) => _main.RunAsync(
        DebianPackages.FindPostgresClient("psql", serverVersion: 0)!,
        $"postgresql://postgres:{_instance.Secret(PostgresServer.Name)}@127.0.0.1:"
            + $"{_instance.Ports.Get(PostgresServer.Name)}/{EcomSystem.Database}",
        "-XAtc",
        sql);

    private async Task<string> RunCommandAsync(params string[] arguments)
    {
        var printed = await _main.RunAsync(["dotnet", $"{_checkout}/cli/ecom-cli.dll", .. arguments]);

        // Reads the ports that the command has chosen.
        _instance = new InstanceDirectory(_instance.Root);
        return printed;
    }
}
