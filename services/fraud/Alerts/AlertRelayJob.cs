using System.Text;
using Ecom.Messaging;
using Ecom.Storage.Jobs;
using RabbitMQ.Client;

namespace Ecom.Fraud.Alerts;

/// <summary>
/// Publishes alert events to the fraud team's exchange in commit order, from one replica at a time, and waits for the
/// broker to confirm each one. After a crash between the confirmation and marking the event as published, the event is
/// published again with the same message id.
/// </summary>
internal sealed class AlertRelayJob(
    EventLogStore events, Broker broker, Leases leases, ILogger<AlertRelayJob> logger)
    : LeasedJob("alert-relay", TimeSpan.FromMilliseconds(250), leases, logger)
{
    public const string Exchange = "fraud.alerts";

    /// <summary>
    /// The queue that retains alerts until a consumer connects. An exchange without a queue would drop them.
    /// </summary>
    public const string Queue = "fraud-alerts";

    /// <summary>The dead-letter queue for messages that the consumer rejected or requeued too often.</summary>
    public const string DeadLetterQueue = "fraud-alerts-dead";

    private const int BatchSize = 100;
    private const int MaxDeliveries = 20;

    public override IReadOnlyList<string> Tables => ["alert_events"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        await DeclareAsync(cancellation);
        await using var channel = await broker.OpenChannelAsync(cancellation);
        while (await RelayAsync(channel, cancellation) || await WaitAsync(cancellation))
        {
        }

        cancellation.ThrowIfCancellationRequested();
    }

    /// <returns>Whether more events may be waiting.</returns>
    private async Task<bool> RelayAsync(IChannel channel, CancellationToken cancellation)
    {
        var waiting = await events.ListUnpublishedAsync(BatchSize, cancellation);
        foreach (var logged in waiting)
        {
            await PublishAsync(channel, logged, cancellation);
            await events.MarkPublishedAsync([logged.Position], cancellation);
            Telemetry.AlertsPublished.Add(1);
        }

        return waiting.Count == BatchSize;
    }

    private async Task DeclareAsync(CancellationToken cancellation)
    {
        await broker.DeclareRetainingQueueAsync(DeadLetterQueue, cancellation);
        var arguments = new Dictionary<string, object?>
        {
            ["x-queue-type"] = "quorum",
            ["x-delivery-limit"] = MaxDeliveries,
            ["x-dead-letter-exchange"] = string.Empty,
            ["x-dead-letter-routing-key"] = DeadLetterQueue,
            ["x-dead-letter-strategy"] = "at-least-once",
            ["x-overflow"] = "reject-publish",
        };
        await using var channel = await broker.OpenChannelAsync(cancellation);
        await channel.ExchangeDeclareAsync(
            Exchange, ExchangeType.Topic, durable: true, cancellationToken: cancellation);
        await channel.QueueDeclareAsync(
            Queue, durable: true, exclusive: false, autoDelete: false, arguments, cancellationToken: cancellation);
        await channel.QueueBindAsync(Queue, Exchange, "alert.#", cancellationToken: cancellation);
    }

    // The publish is mandatory: an unroutable alert fails here and is retried after the queue is declared.
    private static async Task PublishAsync(IChannel channel, LoggedEvent logged, CancellationToken cancellation)
    {
        var properties = new BasicProperties
        {
            MessageId = logged.EventId.ToString(),
            Type = logged.MessageType,
            ContentType = "application/json",
            Persistent = true,
            Headers = new Dictionary<string, object?>
            {
                ["kind"] = logged.Kind,
                ["version"] = logged.Version,
                ["position"] = logged.Position,
            },
        };
        if (logged.TraceParent is { } traceParent)
        {
            properties.Headers["traceparent"] = traceParent;
        }

        await channel.BasicPublishAsync(
            Exchange,
            logged.RoutingKey!,
            mandatory: true,
            properties,
            Encoding.UTF8.GetBytes(logged.Body),
            cancellation);
    }
}
