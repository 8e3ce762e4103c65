using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Cli.Verify;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>Tests <c>./ecom demo --shop fashion</c>, with all three years and fewer customers.</summary>
[Collection("System")]
[Trait("Category", "System")]
public sealed class FashionDemoTests : IAsyncLifetime
{
    private readonly InstanceDirectory _instance = new(Path.Combine(Repository.OwnTestInstances, "fashion"));

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => EcomSystem.RemoveAsync(_instance.Root, default);

    [Fact]
    public async Task Every_service_has_results_and_agrees_with_the_event_log()
    {
        // Training three years needs optimised code, so this restores the default delay of 100 ms.
        var variables = new Dictionary<string, string> { ["DOTNET_TC_CallCountingDelayMs"] = "64" };
        var options = new DemoOptions
        {
            Fashion = new FashionOptions { Customers = 600 },
            Instance = _instance,
            Up = new UpOptions { Built = true, OwnServers = true, Variables = variables },
        };

        var summary = await new DemoRun(options, TimeProvider.System).RunAsync(default);

        Assert.All([summary.History, summary.OnTop], report =>
        {
            Assert.Empty(report.RejectedProducts);
            Assert.Empty(report.Tally.RejectedEvents);
            Assert.Empty(report.Tally.RejectedLines);
        });
        Assert.NotEmpty(summary.Recommendations!["items"].Rows());
        Assert.NotEmpty(summary.Segments!["segments"].Rows());
        Assert.NotEmpty(summary.Forecasts);
        Assert.NotEmpty(summary.FraudAlerts);

        using var client = new SystemClient(_instance);
        var suppliers = await client.GetAsync<JsonNode>("forecasting", "/v1/suppliers", default);
        Assert.Equal([7, 90], suppliers.Rows().Select(supplier => (int)supplier["leadTimeDays"]!).Order());

        var onSale = (await client.GetAsync<JsonNode>("console", "/shop/api/products", default)).Rows();
        Assert.Contains(onSale, product => (string?)product["options"]?["size"] == "M");
        Assert.All(onSale, product => Assert.Contains("/shop/pictures/", $"{product["imageUrl"]}"));

        string[] columns = ["measured", "credited", "estimated", "lostSales"];
        await Eventually.ReadAsync(
            () => client.GetAsync<JsonNode>("analytics", "/v1/value", default),
            value => columns.All(column => (long?)value[column]!["amount"] is not (null or 0)));

        await new Backlog(client).DrainAsync(_ => { }, default);
        var verified = await new Verification(_instance, TimeProvider.System).RunAsync(null, _ => { }, default);
        Assert.Empty(verified.Differences);
        Assert.True(verified.Events >= summary.History.Tally.AcceptedEvents);
    }
}
