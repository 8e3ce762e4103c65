using Ecom.ServiceDefaults.Messaging.Bundles;
using MassTransit;
using Microsoft.Extensions.Logging;
using RabbitMQ.Client;

namespace Ecom.Messaging.Bundles;

/// <summary>Prevents a queue from receiving individual messages that it also receives in a bundle.</summary>
/// <remarks>
/// <para>
/// Every message is published individually, because any program may subscribe to it. Messages that are also in a bundle
/// carry the routing key <see cref="Bundled"/>. A filter exchange between their exchange and the queue drops that key
/// and forwards everything else to the bundle exchange.
/// </para>
/// <para>
/// MassTransit binds the queue to both exchanges whenever it connects, and the filter then replaces the first binding.
/// Until then, or if that fails, messages arrive twice, which consumers tolerate. None is missed, because a bundle is
/// published after its messages.
/// </para>
/// </remarks>
internal sealed partial class BundleRoute(string exchange, string queue, Broker broker, ILogger<BundleRoute> logger)
    : IReceiveEndpointObserver
{
    /// <summary>The routing key of a message that is also in a bundle.</summary>
    public const string Bundled = "bundled";

    /// <summary>The header that holds the number of messages in a bundle.</summary>
    public const string SizeHeader = "Bundle-Size";

    /// <summary>The header that marks a bundle of an import or a feed.</summary>
    public const string BulkHeader = "Bundle-Bulk";

    /// <summary>Returns MassTransit's name for the exchange of a type's bundles.</summary>
    public static string GetExchange(string exchange) => $"{typeof(Bundle<>).Namespace}:Bundle--{exchange}--";

    /// <summary>Returns the envelope type name of a type's bundles.</summary>
    public static string GetTypeName(string exchange) => $"{typeof(Bundle<>).Namespace}:Bundle[[{exchange}]]";

    public async Task Ready(ReceiveEndpointReady ready)
    {
        if (!ready.IsStarted)
        {
            return;
        }

        try
        {
            var filter = $"{exchange}_unbundled";
            await using var channel = await broker.OpenChannelAsync(CancellationToken.None);
            await channel.ExchangeDeclareAsync(
                filter,
                ExchangeType.Direct,
                durable: true,
                arguments: new Dictionary<string, object?> { ["alternate-exchange"] = GetExchange(exchange) });

            // A message routed back to the same exchange is dropped and does not count as unrouted.
            await channel.ExchangeBindAsync(destination: filter, source: filter, Bundled);
            await channel.ExchangeBindAsync(destination: filter, source: exchange, string.Empty);
            await channel.ExchangeUnbindAsync(destination: queue, source: exchange, string.Empty);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            LogDuplicateDelivery(queue, error.Message);
        }
    }

    public Task Stopping(ReceiveEndpointStopping stopping) => Task.CompletedTask;

    public Task Completed(ReceiveEndpointCompleted completed) => Task.CompletedTask;

    public Task Faulted(ReceiveEndpointFaulted faulted) => Task.CompletedTask;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Until it connects again, {Queue} gets bundled messages twice, which only costs time: {Reason}")]
    private partial void LogDuplicateDelivery(string queue, string reason);
}
