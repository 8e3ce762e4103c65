using Ecom.Hosting.Health;
using Ecom.Messaging;
using Ecom.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.UnitTests.Hosting;

[Collection(nameof(TracedService))]
public sealed class StateMetricTests
{
    [Theory]
    [InlineData(HealthStatus.Healthy, "1")]
    [InlineData(HealthStatus.Degraded, "0.5")]
    [InlineData(HealthStatus.Unhealthy, "0")]
    public async Task A_health_check_is_a_metric(HealthStatus status, string value)
    {
        await using var app = await StartAsync();
        var checks = new Dictionary<string, HealthReportEntry> { ["redis"] = new(status, null, default, null, null) };

        HealthMetrics.Record(new HealthReport(checks, TimeSpan.Zero));

        Assert.Matches($"ecom_health_status{{.*ecom_check=\"redis\"}} {value}\\s", await ScrapeAsync(app));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_queue_that_cannot_be_read_does_not_keep_its_old_length()
    {
        await using var app = await StartAsync();
        var metrics = ActivatorUtilities.CreateInstance<QueueMetrics>(
            app.Services, new ConsumerQueues(["orders"]), new InFlightMessages());

        metrics.Update(new() { ["orders"] = 7 });
        Assert.Matches("ecom_queue_messages{.*=\"orders\"} 7\\s", await ScrapeAsync(app));

        metrics.Update([]);
        await Eventually.ReadAsync(
            () => ScrapeAsync(app), page => !page.Contains("ecom_queue_messages{", StringComparison.Ordinal));
    }

    private static Task<WebApplication> StartAsync() =>
        TracedService.StartAsync(app => app.MapPrometheusScrapingEndpoint("/metrics"));

    private static async Task<string> ScrapeAsync(WebApplication app)
    {
        using var client = new HttpClient();
        return await client.GetStringAsync($"{app.Urls.First()}/metrics");
    }
}
