using Ecom.Console.Metrics;
using Ecom.Hosting.Keys;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Console;

public sealed class MetricHistoryTests(ConsoleFixture console) : IClassFixture<ConsoleFixture>
{
    [Fact]
    public async Task A_week_is_summed_by_the_hour_until_it_is_pruned()
    {
        var store = console.Host.Services.GetRequiredService<MetricStore>();
        var day = new DateTimeOffset(TimeProvider.System.GetUtcNow().Date.AddDays(-5), TimeSpan.Zero);
        foreach (var minute in new[] { 1, 59, 61 })
        {
            var sample = new MetricSample
            {
                Service = "fraud",
                At = day.AddMinutes(minute),
                Seconds = 60,
                Requests = 10,
                Errors = 1,
                LatencyBuckets = [0, .. Enumerable.Repeat(10.0, MetricSample.Bounds.Count - 1)],
                Outbox = minute,
            };
            await store.AddAsync(sample, default);
        }

        var fraud = Assert.Single(await ReadAsync(hours: 168));
        Assert.Equal(new MetricPoint(day, 120, 20, 2, 1.5, 1.95, 1.99, 0, 0, 0, 59, 0), fraud.Points[0]);
        Assert.Equal(new MetricPoint(day, 180, 30, 3, 1.5, 1.95, 1.99, 0, 0, 0, 61, 0), fraud.Total);
        Assert.Empty(await ReadAsync(hours: 24));

        await store.PruneAsync(day.AddHours(1), default);
        Assert.Equal(10, Assert.Single(await ReadAsync(hours: 168)).Total.Requests);
    }

    private async Task<IReadOnlyList<ServiceMetrics>> ReadAsync(int hours)
    {
        using var client = console.Host.CreateClient(Scopes.Ops);
        return (await client.GetFromJsonAsync<MetricHistory>($"/v1/metrics?hours={hours}"))!.Services;
    }
}
