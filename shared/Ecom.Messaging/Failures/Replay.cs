using RabbitMQ.Client;

namespace Ecom.Messaging.Failures;

/// <summary>Returns parked messages to the live queue.</summary>
internal sealed class Replay(Broker broker, FailureQueues queues, ParkedMessages parked, ParkedCounts counts)
{
    /// <summary>Replays one message, even if it was already replayed or discarded.</summary>
    /// <returns>False if no message has this id.</returns>
    /// <exception cref="RabbitMQ.Client.Exceptions.PublishReturnException">
    /// The message's queue no longer exists.
    /// </exception>
    public async Task<bool> OneAsync(Guid id, string by, CancellationToken cancellation)
    {
        await using var channel = await broker.OpenChannelAsync(cancellation);
        var found = await parked.ReplayAsync(id, by, row => PublishAsync(channel, row, cancellation), cancellation);
        await counts.ReloadAsync(cancellation);
        return found;
    }

    /// <summary>Replays parked messages, oldest first.</summary>
    /// <returns>The number of messages replayed.</returns>
    /// <exception cref="RabbitMQ.Client.Exceptions.PublishReturnException">A queue no longer exists.</exception>
    public async Task<int> ManyAsync(ParkedFilter filter, int limit, string by, CancellationToken cancellation)
    {
        await using var channel = await broker.OpenChannelAsync(cancellation);
        var replayed = await parked.ReplayAsync(
            filter, limit, by, row => PublishAsync(channel, row, cancellation), cancellation);
        await counts.ReloadAsync(cancellation);
        return replayed;
    }

    // Published directly to the queue, because the message's other subscribers did not fail.
    private async Task PublishAsync(IChannel channel, ParkedMessage row, CancellationToken cancellation) =>
        await channel.BasicPublishAsync(
            exchange: string.Empty,
            routingKey: queues.Live,
            mandatory: true,
            FailedDelivery.CreateProperties(row),
            row.Body,
            cancellation);
}
