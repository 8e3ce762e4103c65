using Ecom.Testing;
using Ecom.Testing.Infrastructure;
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
