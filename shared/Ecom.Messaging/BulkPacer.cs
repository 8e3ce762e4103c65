using System.Collections.Concurrent;
using MassTransit;
using Microsoft.Extensions.Options;

namespace Ecom.Messaging;

/// <summary>
/// Holds bulk messages in the outbox until the subscribers have fetched the previous ones. A live message can overtake
/// them there, but not in a queue.
/// </summary>
/// <remarks>
/// A subscriber that is stopped or stuck must not hold up the others. Its queue is ignored until it is empty again.
/// </remarks>
internal sealed class BulkPacer(
    Broker broker, Outbox outbox, OutboxMonitor monitor, IOptions<MessagingOptions> options, TimeProvider clock)
{
    private static readonly TimeSpan _pollInterval = TimeSpan.FromMilliseconds(100);
    private readonly ConcurrentDictionary<string, bool> _isIgnored = [];

    /// <summary>How long a queue is waited for although it gets no shorter.</summary>
    internal TimeSpan StallTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>Waits until the queues that receive messages of the same types as these rows are empty.</summary>
    public async Task WaitAsync(IEnumerable<OutboxRow> published, CancellationToken cancellation)
    {
        var suffixes = published.Select(row => row.Exchange).Distinct()
            .Select(exchange => $"-{KebabCaseEndpointNameFormatter.Instance.SanitizeName(exchange.Split(':')[1])}")
            .ToList();
        foreach (var queue in options.Value.Subscribers)
        {
            if (suffixes.Exists(suffix => queue.EndsWith(suffix, StringComparison.Ordinal)))
            {
                await WaitAsync(queue, cancellation);
            }
        }
    }

    private async Task WaitAsync(string queue, CancellationToken cancellation)
    {
        var (shortest, shortestAt) = (uint.MaxValue, clock.GetTimestamp());
        while (monitor.Rows < options.Value.MaxHeldMessages
            && await broker.ReadQueueAsync(queue, cancellation) is { } state)
        {
            outbox.NoteBulkRelayed();
            if (state is { IsUnknown: false, Messages: 0 })
            {
                _isIgnored[queue] = false;
                return;
            }

            if (!state.IsUnknown && state.Messages < shortest)
            {
                (shortest, shortestAt) = (state.Messages, clock.GetTimestamp());
            }

            if (_isIgnored.GetValueOrDefault(queue) || state is { IsUnknown: false, Consumers: 0 }
                || clock.GetElapsedTime(shortestAt) > StallTimeout)
            {
                _isIgnored[queue] = true;
                return;
            }

            await Task.Delay(_pollInterval, clock, cancellation);
        }
    }
}
