using System.Collections.Concurrent;
using Ecom.Messaging;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;

namespace Ecom.Testing;

/// <summary>Proves that no further message is on its way to a test's queue, by sending one behind all others.</summary>
public sealed class Sentinel
{
    private readonly ConcurrentDictionary<Guid, bool> _received = [];

    /// <summary>Makes a queue receive sentinels, and handle its messages in order.</summary>
    public void AddTo(IReceiveEndpointConfigurator queue)
    {
        queue.PrefetchCount = 1;
        queue.Handler<SentinelSent>(context =>
        {
            _received[context.Message.Id] = true;
            return Task.CompletedTask;
        });
    }

    /// <summary>Waits until the queue has handled every message that the service has committed to its outbox.</summary>
    public async Task WaitAsync(ServiceHost service)
    {
        var outbox = service.Services.GetRequiredService<Outbox>();
        await Eventually.BeTrueAsync(async () => (await outbox.ReadBacklogAsync(default)).Rows == 0);
        var sentinel = new SentinelSent(Guid.NewGuid());
        await service.Services.GetRequiredService<IBus>().Publish(sentinel);
        await Eventually.BeTrueAsync(() => _received.ContainsKey(sentinel.Id));
    }
}

/// <summary>The message of a <see cref="Sentinel"/>.</summary>
public sealed record SentinelSent(Guid Id);
