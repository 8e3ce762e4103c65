using MassTransit;
using Microsoft.Extensions.Logging;
using RabbitMQ.Client;

namespace Ecom.ServiceDefaults.Messaging.Bundles;

/// <summary>Keeps from a queue the single messages that it also gets in a bundle.</summary>
/// <remarks>
/// <para>
/// Every message is published by itself, since any program may subscribe to it; those of a bundle carry the routing key
/// <see cref="Bundled"/>. Between their exchange and the queue stands a sieve, which drops that key and passes all else
/// on to the exchange of the bundles.
/// </para>
/// <para>
/// MassTransit binds the queue to both exchanges whenever it connects; the sieve replaces the first binding afterwards.
/// Until then, or if that fails, messages come twice, which consumers expect. None is missed, since a bundle is
/// published after its messages.
/// </para>
/// </remarks>
internal sealed partial class BundleRoute(string exchange, string queue, Broker broker, ILogger<BundleRoute> logger)
    : IReceiveEndpointObserver
{
    /// <summary>Routing key of a message that is in a bundle too.</summary>
    public const string Bundled = "bundled";

    /// <summary>Header of a bundle: how many messages it holds.</summary>
    public const string SizeHeader = "Bundle-Size";

    /// <summary>The exchange of the bundles of a type, as MassTransit names it.</summary>
    public static string ExchangeOf(string exchange) => $"{typeof(Bundle<>).Namespace}:Bundle--{exchange}--";

    /// <summary>What an envelope calls the bundles of a type.</summary>
    public static string TypeOf(string exchange) => $"{typeof(Bundle<>).Namespace}:Bundle[[{exchange}]]";

    public async Task Ready(ReceiveEndpointReady ready)
    {
        if (!ready.IsStarted)
        {
            return;
        }

        try
        {
            var sieve = $"{exchange}_unbundled";
            await using var channel = await broker.OpenChannelAsync(CancellationToken.None);
            await channel.ExchangeDeclareAsync(
                sieve,
                ExchangeType.Direct,
                durable: true,
                arguments: new Dictionary<string, object?> { ["alternate-exchange"] = ExchangeOf(exchange) });

            // What is routed back to where it is goes nowhere, and does not count as unrouted.
            await channel.ExchangeBindAsync(destination: sieve, source: sieve, Bundled);
            await channel.ExchangeBindAsync(destination: sieve, source: exchange, string.Empty);
            await channel.ExchangeUnbindAsync(destination: queue, source: exchange, string.Empty);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            LogTwice(queue, error.Message);
        }
    }

    public Task Stopping(ReceiveEndpointStopping stopping) => Task.CompletedTask;

    public Task Completed(ReceiveEndpointCompleted completed) => Task.CompletedTask;

    public Task Faulted(ReceiveEndpointFaulted faulted) => Task.CompletedTask;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Until it connects again, {Queue} gets bundled messages twice, which only costs time: {Reason}")]
    private partial void LogTwice(string queue, string reason);
}
