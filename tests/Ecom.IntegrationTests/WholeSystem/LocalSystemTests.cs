using System.Diagnostics;
using Dapper;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Simulator;
using Ecom.Cli.Training;
using Ecom.Testing;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>Tests the system as <c>./ecom up</c> starts it.</summary>
[Collection("System")]
[Trait("Category", "System")]
public sealed class LocalSystemTests : IAsyncLifetime
{
    private readonly InstanceDirectory _instance =
        new(Path.Combine(Repository.OwnTestInstances, Guid.NewGuid().ToString("n")[..12]));

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => EcomSystem.RemoveAsync(_instance.Root, default);

    [Fact]
    public async Task Payments_are_assessed_again_after_each_server_is_killed()
    {
        using var client = await StartAsync([]);
        foreach (var server in new[] { RedisServer.Name, PostgresServer.Name, RabbitMqServer.Name })
        {
            using var process = Process.GetProcessById(_instance.Processes.Find(server)!.Id);
            process.Kill();
            await process.WaitForExitAsync();

            var payment = new { paymentId = server, customerId = server, amount = 700, currency = "GBP" };
            await Eventually.ReadAsync(
                () => client.TryPostAsync("fraud", "/v1/assess", payment, default),
                response => (string?)response?["decision"] == "Allow");

            // A payment sent as an event needs all three servers.
            var properties = new { payment_id = $"event-{server}", amount = 9, currency = "GBP" };
            var sent = new { messageId = server, userId = server, @event = "Payment Attempted", properties };
            await Eventually.ReadAsync(
                () => client.TryPostAsync("ingestion", "/v1/track", sent, default), response => response is not null);
            await Eventually.ReadAsync(
                () => client.TryGetAsync("fraud", $"/v1/decisions/event-{server}", default),
                decision => decision is not null);
        }
    }

    [Fact]
    public async Task Without_LightGBM_forecasts_and_models_are_made_and_status_names_the_cause()
    {
        var libraries = Path.GetDirectoryName(_instance.WritePrivate("libraries/libgomp.so.1", "not a library"))!;
        using var client = await StartAsync(new()
        {
            ["LD_LIBRARY_PATH"] = libraries,
            ["Forecasting__BacktestOrigins"] = "10",
        });
        await AddEnoughSalesForTreesAsync();

        await client.PostAsync("forecasting", "/v1/forecast-runs", null, default);
        await Eventually.ReadAsync(
            () => client.GetAsync("forecasting", "/v1/products/p-99/forecast", default),
            forecast => (int?)forecast?["historyDays"] >= 400);

        var status = await new EcomSystem(_instance).StatusAsync(default);
        var warned = status.Where(process => process.Warning?.Contains("libgomp1", StringComparison.Ordinal) is true);
        Assert.Equal([("training", true), ("forecasting", true)], warned.Select(one => (one.Name, one.Ready)));

        var gateway = IngestionGateway.Connect(
            client.Address("ingestion"), ApiKeyFile.Read(_instance)["simulator"], TimeProvider.System);
        await new SimulationRun(gateway, TimeProvider.System, _instance.Root).LoadHistoryAsync(
            new ShopOptions { Products = 80, Customers = 600, StolenShare = 0.06 }, 0, (_, _, _) => { }, default);
        await new Backlog(client).DrainAsync(_ => { }, default);
        var errors = await new TrainingRuns(client, "test").RunAsync(
            [new TrainingConfig("purchases", MustSucceed: false), DemoRun.Fraud], _ => { }, default);

        Assert.Null(errors["purchases"]);
        Assert.Null(errors[DemoRun.Fraud.Trainer]);
    }

    private async Task<SystemClient> StartAsync(Dictionary<string, string> variables)
    {
        await new EcomSystem(_instance).UpAsync(
            new UpOptions { Built = true, OwnServers = true, Variables = variables }, _ => { }, default);
        return new SystemClient(_instance);
    }

    private async Task AddEnoughSalesForTreesAsync()
    {
        var server = new PostgresServer(_instance, durable: true).ConnectionString;
        await using var connection = new NpgsqlConnection(
            $"{server};Database={EcomSystem.Database};Search Path=forecasting;Pooling=false;Command Timeout=0");
        await connection.ExecuteAsync("""
            insert into order_lines (order_id, product_id, placed_at, day, units, revenue)
            select 'o-' || product || '-' || back, 'p-' || product, now() - make_interval(days => back),
                   current_date - back, 7 + (hashtext(product || '/' || back) & 7), 100
            from generate_series(1, 130) as product, generate_series(1, 420) as back
            """);
    }
}
