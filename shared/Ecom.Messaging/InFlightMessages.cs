using System.Collections.Concurrent;
using Ecom.Messaging.Pages;
using MassTransit;
using MassTransit.Configuration;

namespace Ecom.Messaging;

/// <summary>
/// Counts messages that were delivered to this replica and are not finished. The broker's queue depth excludes them.
/// </summary>
internal sealed class InFlightMessages
{
    private readonly ConcurrentDictionary<string, int> _held = [];

    /// <summary>Returns the number of in-flight messages of a queue, counting each message in a page.</summary>
    public int Count(string queue) => _held.GetValueOrDefault(queue);

    /// <summary>Counts the deliveries of a queue, and reports the end of each.</summary>
    public void AddTo(IReceiveEndpointConfigurator endpoint, string queue, Action finished) =>
        endpoint.AddPrePipeSpecification(new InlineFilterPipeSpecification<ConsumeContext>(async (delivery, next) =>
        {
            var size = delivery.ReceiveContext.TransportHeaders.Get<int>(PageRoutes.SizeHeader) ?? 1;
            Add(queue, size);
            try
            {
                await next.Send(delivery);
            }
            finally
            {
                Add(queue, -size);
                finished();
            }
        }));

    private void Add(string queue, int messages) =>
        _held.AddOrUpdate(queue, static (_, more) => more, static (_, held, more) => held + more, messages);
}
