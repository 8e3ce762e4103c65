using System.Text.Json;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>A queue that lost its consumers is consumed again, usually without a restart of the service.</summary>
public sealed class ConsumerWatchTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task Lost_consumers_are_restarted()
    {
        await using var service = await TrialService.StartAsync(backends, broker: null);
        await service.StopAsync();
        service.MissingConsumerTimeout = "00:00:02";
        await service.StartAsync();
        await service.PublishAsync("before");
        await Eventually.BeTrueAsync(async () => (await service.ReadEffectsAsync()).Length == 1);

        for (var time = 1; time <= 2; time++)
        {
            await service.DropConsumersAsync();
            await service.PublishAsync($"meanwhile-{time}");
            await Eventually.BeTrueAsync(async () => (await service.ReadEffectsAsync()).Length == 1 + time);

            // If the consumers were lost again before the monitor saw them recover, the service would stop.
            await service.WatchedAsync();
        }
    }

    [Fact]
    public async Task A_queue_that_is_too_busy_to_respond_is_neither_unconsumed_nor_empty()
    {
        var broker = await backends.StartOwnBrokerAsync();
        await using var service = await TrialService.StartAsync(backends, broker.Address);
        await service.StopAsync();
        service.MissingConsumerTimeout = "00:00:02";
        await service.StartAsync();
        await service.WatchedAsync();

        await broker.SuspendAsync(TrialService.Queue, isSuspended: true);

        // The first check may have read the queue before it was suspended.
        await service.WatchedAsync();
        await service.WatchedAsync();
        var report = await service.Services.GetRequiredService<HealthCheckService>()
            .CheckHealthAsync(check => check.Name == "queues");
        await broker.SuspendAsync(TrialService.Queue, isSuspended: false);

        var queues = report.Entries["queues"];
        var counts = JsonSerializer.SerializeToElement(queues.Data[TrialService.Queue]);
        Assert.False(service.IsStopping);
        Assert.Equal(HealthStatus.Degraded, queues.Status);
        Assert.Equal(1, counts.GetProperty("messages").GetInt32());
    }

    [Fact]
    public async Task A_service_stops_when_its_consumers_cannot_be_restarted()
    {
        await using var service = await TrialService.StartAsync(backends, broker: null);
        await service.StopAsync();
        service.MissingConsumerTimeout = "00:00:02";
        await service.StartAsync();
        var released = new TaskCompletionSource();
        service.Script.Before = (_, _) => released.Task;
        try
        {
            await service.PublishAsync("hangs");
            await service.Script.SeenAsync("fragile", "hangs", 1);
            await service.DropConsumersAsync(timeout: TimeSpan.FromSeconds(1));
            await Eventually.BeTrueAsync(() => Task.FromResult(service.IsStopping));

            Assert.Equal(1, Environment.ExitCode);
        }
        finally
        {
            Environment.ExitCode = 0;
            released.SetResult();
        }
    }
}
