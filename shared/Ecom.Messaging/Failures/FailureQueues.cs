using System.Globalization;
using Ecom.Hosting;
using Microsoft.Extensions.Options;
using RabbitMQ.Client;

namespace Ecom.Messaging.Failures;

/// <summary>
/// Declares the queues for failed messages. Each service has one error queue, which is drained into the table
/// <c>parked_messages</c>. Each retry delay has one queue per service, where a message waits until its time to live
/// expires and the broker returns it to its original queue.
/// </summary>
internal sealed class FailureQueues(
    Broker broker, ConsumerQueues queues, ServiceIdentity identity, IOptions<MessagingOptions> options)
{
    // A message that crashes its consumer this many times is parked. Without a limit it would crash it forever.
    private const int DeliveryLimit = 20;

    /// <summary>The delay queues, one per retry, shortest first.</summary>
    public IReadOnlyList<DelayQueue> Delays { get; } =
        [.. options.Value.LaterRetries.Select(delay => new DelayQueue(GetDelayQueueName(identity.Name, delay), delay))];

    /// <summary>The error queue, which also names the exchange for messages that exceed the delivery limit.</summary>
    public string Errors => QueueNames.GetErrors(identity.Name);

    /// <summary>The queue that takes replayed messages.</summary>
    public string Live => QueueNames.GetLive(identity.Name);

    /// <summary>The arguments of a service's live queue and history queue.</summary>
    public static Dictionary<string, object?> GetArguments(string service) => new()
    {
        ["x-queue-type"] = "quorum",
        ["x-delivery-limit"] = DeliveryLimit,
        ["x-dead-letter-exchange"] = QueueNames.GetErrors(service),
        ["x-dead-letter-strategy"] = "at-least-once",
        ["x-overflow"] = "reject-publish",
    };

    /// <summary>
    /// Declares the error queue and the delay queues. This must happen first, because a message dead-lettered to a
    /// missing queue is lost.
    /// </summary>
    public async Task DeclareAsync(CancellationToken cancellation)
    {
        if (queues.Names.Count == 0)
        {
            return;
        }

        await using var channel = await broker.OpenChannelAsync(cancellation);
        await broker.DeclareRetainingQueueAsync(Errors, cancellation);
        await BindAsync(channel, Errors, cancellation);
        foreach (var (name, delay) in Delays)
        {
            var arguments = DelayArguments(delay);
            await channel.QueueDeclareAsync(
                name, durable: true, exclusive: false, autoDelete: false, arguments, cancellationToken: cancellation);
            await BindAsync(channel, name, cancellation);
        }
    }

    /// <summary>Name of a delay queue: <c>fraud_retry_10s</c>.</summary>
    internal static string GetDelayQueueName(string service, TimeSpan delay)
    {
        var text = delay.TotalMilliseconds switch
        {
            var ms when ms % 3_600_000 == 0 => Text(ms / 3_600_000, "h"),
            var ms when ms % 60_000 == 0 => Text(ms / 60_000, "m"),
            var ms when ms % 1_000 == 0 => Text(ms / 1_000, "s"),
            var ms => Text(ms, "ms"),
        };
        return $"{service}_retry_{text}";

        static string Text(double count, string unit) => count.ToString("0", CultureInfo.InvariantCulture) + unit;
    }

    // There is no dead-letter routing key, so the message keeps its own, which names the queue it returns to. The
    // strategy is at-least-once because the default strategy can lose messages.
    private static Dictionary<string, object?> DelayArguments(TimeSpan delay) => new()
    {
        ["x-queue-type"] = "quorum",
        ["x-message-ttl"] = (long)delay.TotalMilliseconds,
        ["x-dead-letter-exchange"] = string.Empty,
        ["x-dead-letter-strategy"] = "at-least-once",
        ["x-overflow"] = "reject-publish",
    };

    /// <summary>Binds a queue to an exchange of the same name.</summary>
    public static async Task BindAsync(IChannel channel, string name, CancellationToken cancellation)
    {
        await channel.ExchangeDeclareAsync(
            name, ExchangeType.Fanout, durable: true, cancellationToken: cancellation);
        await channel.QueueBindAsync(name, name, string.Empty, cancellationToken: cancellation);
    }
}

/// <summary>A queue in which a message waits for its retry.</summary>
/// <param name="Name">The name of the queue and of its exchange.</param>
/// <param name="Delay">How long a message waits.</param>
internal sealed record DelayQueue(string Name, TimeSpan Delay);
