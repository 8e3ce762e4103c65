using Ecom.Hosting;
using Ecom.Hosting.Jobs;
using Ecom.Messaging.Failures;
using Ecom.Messaging.Pages;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using RabbitMQ.Client;

namespace Ecom.Messaging;

/// <summary>Empties and deletes the queues of releases before 1.3, which had one for each consumer.</summary>
/// <remarks>A message is acknowledged after its copy is confirmed, so a crash delivers it twice with one id.</remarks>
internal sealed partial class OldQueueDrain(
    ServiceIdentity identity,
    Subscriptions subscriptions,
    Topology topology,
    FailureQueues failures,
    PageReader pages,
    Broker broker,
    ILogger<OldQueueDrain> logger) : BackgroundService
{
    private const int BatchSize = 100;
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(3);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var outage = new Outage();
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await DrainAsync(stoppingToken);
                return;
            }
            catch (Exception error) when (!stoppingToken.IsCancellationRequested)
            {
                if (outage.ShouldLog(error))
                {
                    LogFailed(error.Message);
                }

                await Task.Delay(_interval, stoppingToken);
            }
        }
    }

    private async Task DrainAsync(CancellationToken cancellation)
    {
        var old = await subscriptions.GetNames(identity.Name)
            .SelectMany(name => (string[])[name, $"{name}_error"]).ToAsyncEnumerable()
            .Where(async (name, token) => await broker.ReadQueueAsync(name, token) is not null)
            .ToArrayAsync(cancellation);
        if (old is [])
        {
            return;
        }

        await using var channel = await broker.OpenChannelAsync(cancellation);
        await failures.DeclareAsync(cancellation);
        await topology.DeclareAsync(channel, cancellation);
        await DisconnectAsync(channel, old, cancellation);

        // A message that waits for a retry returns to its old queue, which is therefore needed until none waits.
        for (var unusedPasses = 0; unusedPasses < 2;)
        {
            await Task.Delay(unusedPasses * _interval, cancellation);
            foreach (var queue in old)
            {
                await MoveAsync(channel, queue, cancellation);
            }

            var isUnused = await old.Concat(failures.Delays.Select(delay => delay.Name)).ToAsyncEnumerable().AllAsync(
                async (name, token) =>
                    await broker.ReadQueueAsync(name, token) is null or { Messages: 0, Consumers: 0, IsUnknown: false },
                cancellation);
            unusedPasses = isUnused ? unusedPasses + 1 : 0;
            await Task.Delay(isUnused ? TimeSpan.Zero : _interval, cancellation);
        }

        foreach (var queue in old)
        {
            await channel.ExchangeDeleteAsync(queue, cancellationToken: cancellation);
            await channel.QueueDeleteAsync(queue, cancellationToken: cancellation);
        }

        LogDeleted(old.Length);
    }

    private async Task DisconnectAsync(IChannel channel, string[] old, CancellationToken cancellation)
    {
        // Until it is upgraded too, ingestion gives this key to the messages that it also sends in a bundle.
        foreach (var exchange in subscriptions.Exchanges.Where(PageRoutes.IsPaged).Select(PageRoutes.GetUnpaged))
        {
            await channel.QueueBindAsync(
                QueueNames.GetLive(identity.Name), exchange, "bundled", cancellationToken: cancellation);
        }

        foreach (var queue in old.Intersect(subscriptions.GetNames(identity.Name)))
        {
            await channel.ExchangeDeleteAsync(queue, cancellationToken: cancellation);
        }
    }

    private async Task MoveAsync(IChannel channel, string queue, CancellationToken cancellation)
    {
        var target = queue.EndsWith("_error", StringComparison.Ordinal)
            ? QueueNames.GetErrors(identity.Name)
            : QueueNames.GetLive(identity.Name);
        for (var isFull = true; isFull;)
        {
            var (copies, last) = (new List<Task>(), 0ul);
            while (copies.Count < BatchSize && await channel.BasicGetAsync(queue, false, cancellation) is { } message)
            {
                last = message.DeliveryTag;
                copies.Add(CopyAsync(message));
            }

            await Task.WhenAll(copies);
            await (last > 0 ? channel.BasicAckAsync(last, multiple: true, cancellation) : ValueTask.CompletedTask);
            isFull = copies.Count == BatchSize;
        }

        async Task CopyAsync(BasicGetResult message)
        {
            if (Envelopes.Read<Bundle>(message.Body, "Ecom.ServiceDefaults.Messaging.Bundles:Bundle[[") is
                { Exchange: { } exchange, Items: { } items })
            {
                await pages.SplitAsync(items.Select(item => item with { Exchange = exchange }), cancellation);
                return;
            }

            var properties = new BasicProperties(message.BasicProperties);
            properties.Headers = properties.Headers?.Where(one => !FailureHeaders.IsOfBroker(one.Key)).ToDictionary();
            properties.ClearUserId();
            await channel.BasicPublishAsync(
                string.Empty, target, mandatory: true, properties, message.Body, cancellation);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Emptied and deleted {Count} queues of an earlier release")]
    private partial void LogDeleted(int count);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot check for queues of an earlier release: {Reason}")]
    private partial void LogFailed(string reason);

    private sealed record Bundle(string? Exchange, PageItem[]? Items);
}
