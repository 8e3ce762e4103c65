using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Services;
using Ecom.Cli.Training;
using Ecom.Import.Sending;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.Simulator;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

[Collection("System")]
[Trait("Category", "System")]
public sealed class ComposeTests(ComposeStack stack) : IClassFixture<ComposeStack>
{
    [Fact]
    public async Task A_shop_is_loaded_every_default_model_is_trained_and_all_services_respond()
    {
        using var client = new SystemClient(stack.Instance);
        var gateway = IngestionGateway.Connect(
            client.Address("ingestion"), ApiKeyFile.Read(stack.Instance)["simulator"], TimeProvider.System);
        var simulation = new SimulationRun(gateway, TimeProvider.System, stack.Instance.Root);
        var shop = new ShopOptions { Products = 80, Customers = 600, StolenShare = 0.06 };

        var history = await simulation.LoadHistoryAsync(shop, rate: 0, (_, _, _) => { }, default);
        await new Backlog(client).DrainAsync(_ => { }, default);
        await new TrainingRuns(client, "test").RunAsync(DemoRun.Models, _ => { }, default);
        var live = await simulation.RunOnTopAsync(new OnTopOptions(), rate: 0, (_, _, _) => { }, default);
        await new Backlog(client).DrainAsync(_ => { }, default);
        await new FirstDecisions(client).PrepareAsync(_ => { }, default);
        var responses = await new DemoResults(client).CollectAsync(
            history, live, SavedShop.Load(stack.Instance.Root)!, () => 0, default);

        var runs = (await client.GetAsync("training", "/v1/runs", default)).Rows()
            .Select(run => $"{run["trainer"]} {run["state"]}{run["error"]}").ToArray();
        Assert.All(DemoRun.Models, model => Assert.True(
            runs.Contains($"{model.Trainer} succeeded"), string.Join('\n', runs)));
        Assert.True(history.AddsUp);
        Assert.Contains(
            responses.Features!["features"].Rows(),
            feature => $"{feature["name"]}".StartsWith("customer_orders", StringComparison.Ordinal)
                && (double?)feature["value"] > 0);
        Assert.Equal("personal", (string?)responses.Recommendations!["items"]![0]!["source"]);
        Assert.Equal(responses.Customer, (string?)responses.Profile!["customerId"]);
        Assert.NotEmpty(responses.Segments.Rows());
        Assert.Equal(3, responses.Forecasts.Count);
        Assert.NotEmpty(responses.FraudAlerts);
        var payment = new { paymentId = "first", customerId = "new", amount = 700, currency = "GBP" };
        Assert.Equal("Allow", (string?)(await client.PostAsync("fraud", "/v1/assess", payment, default))!["decision"]);
        await InstalledConsole.AssertWorksAsync(client);
    }

    [Theory]
    [InlineData("forecasting", "lightgbm")]
    [InlineData("training", "lightgbm")]
    [InlineData("training", "libtorch")]
    public async Task The_image_loads_its_native_libraries(string service, string library)
    {
        using var client = new SystemClient(stack.Instance);

        await Eventually.ReadAsync(
            async () => (await client.TryReadHealthAsync(service, default)).Rows()
                .Single(check => (string?)check["name"] == library),
            check => (string?)check["status"] == "Healthy" && check["description"] is null);
    }

    [Fact]
    public async Task The_servers_read_the_shared_settings()
    {
        Assert.Equal("off", await stack.ComposeAsync("exec", "postgres", "psql", "-U", "postgres", "-Atc", "show jit"));
        Assert.Equal(
            "appendonly\nyes", await stack.ComposeAsync("exec", "redis", "redis-cli", "config", "get", "appendonly"));
    }
}
