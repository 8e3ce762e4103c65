using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Reflection;
using MassTransit;
using MassTransit.Context;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Ecom.ServiceDefaults.Messaging.Bundles;

/// <summary>Hands the messages of bundles to their consumers, each under its own id.</summary>
/// <remarks>
/// A message that fails goes back into the queue alone, and is retried and parked like any other: its bundle is done
/// without it.
/// </remarks>
internal sealed partial class Unbundling(
    IServiceProvider services, Broker broker, TimeProvider clock, ILogger<Unbundling> logger)
{
    // Enough to fill a consumer's groups; more would only wait for its connections.
    private const int BundlesAtOnce = 6;
    private static readonly Meter _meter = new("Ecom.Messaging");
    private static readonly Counter<long> _unbundled = _meter.CreateCounter<long>(
        "ecom.messages.unbundled", "{message}", "Messages that were consumed from bundles.");

    private readonly ConcurrentDictionary<string, int> _held = [];

    /// <summary>Messages of a queue that came in bundles and are not done: the broker no longer counts them.</summary>
    public int HeldOf(string queue) => _held.GetValueOrDefault(queue);

    /// <summary>Lets a queue take bundles of what its consumer consumes.</summary>
    public void AddTo(IReceiveEndpointConfigurator endpoint, string queue, Type consumer)
    {
        var message = consumer.GetInterface(typeof(IConsumer<>).Name)!.GenericTypeArguments[0];
        typeof(Unbundling).GetMethod(nameof(Add), BindingFlags.Instance | BindingFlags.NonPublic)!
            .MakeGenericMethod(consumer, message)
            .Invoke(this, [endpoint, queue]);
    }

    private void Add<TConsumer, T>(IReceiveEndpointConfigurator endpoint, string queue)
        where TConsumer : IConsumer<T>
        where T : class
    {
        endpoint.ConnectReceiveEndpointObserver(
            ActivatorUtilities.CreateInstance<BundleRoute>(services, Envelopes.ExchangeOf(typeof(T)), queue));
        var places = new SemaphoreSlim(BundlesAtOnce);
        endpoint.Handler<Bundle<T>>(async bundle =>
        {
            Hold(queue, bundle.Message.Items.Count);
            try
            {
                await places.WaitAsync(bundle.CancellationToken);
                try
                {
                    await using var scope = services.CreateAsyncScope();
                    await ConsumeAsync(scope.ServiceProvider.GetRequiredService<TConsumer>(), bundle, queue);
                }
                finally
                {
                    places.Release();
                }
            }
            finally
            {
                Hold(queue, -bundle.Message.Items.Count);
            }
        });
    }

    private void Hold(string queue, int messages) => _held.AddOrUpdate(queue, messages, (_, held) => held + messages);

    private async Task ConsumeAsync<T>(IConsumer<T> consumer, ConsumeContext<Bundle<T>> bundle, string queue)
        where T : class
    {
        var items = bundle.Message.Items;

        // As tasks, whatever is thrown.
        Task[] consuming =
        [
            .. items.Select(async item =>
                await consumer.Consume(new MessageConsumeContext<T>(new Alone(bundle, item.MessageId), item.Message))),
        ];
        await Task.WhenAll(consuming).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        BundleItem<T>[] failed = [.. items.Where((_, at) => !consuming[at].IsCompletedSuccessfully)];
        if (failed.Length > 0)
        {
            bundle.CancellationToken.ThrowIfCancellationRequested();
            await using var publisher = new OutboxPublisher(await broker.OpenChannelAsync(bundle.CancellationToken));
            await Task.WhenAll(failed.Select(item => publisher.SendAsync(
                queue, new OutboxMessage(item.MessageId, item.Message), clock.GetUtcNow(), bundle.CancellationToken)));
            var fault = consuming.First(task => !task.IsCompletedSuccessfully).Exception?.InnerException;
            LogAlone(failed.Length, items.Count, queue, fault?.Message ?? "cancelled");
        }

        _unbundled.Add(
            items.Count - failed.Length, new KeyValuePair<string, object?>("messaging.destination.name", queue));
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Failed} of {All} messages in a bundle of {Queue} failed and are tried again alone: {Reason}")]
    private partial void LogAlone(int failed, int all, string queue, string reason);

    private sealed class Alone(ConsumeContext bundle, Guid messageId) : ConsumeContextProxy(bundle)
    {
        public override Guid? MessageId => messageId;
    }
}
