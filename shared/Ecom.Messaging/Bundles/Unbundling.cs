using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Reflection;
using System.Text.Json;
using Ecom.Hosting.Telemetry;
using Ecom.ServiceDefaults.Messaging.Bundles;
using MassTransit;
using MassTransit.Configuration;
using MassTransit.Context;
using MassTransit.Serialization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Ecom.Messaging.Bundles;

/// <summary>Passes the messages in bundles to their consumers, each with its own id.</summary>
/// <remarks>
/// A failed message is requeued individually and is retried and parked like any other. The rest of its bundle
/// completes.
/// </remarks>
internal sealed partial class Unbundling(
    IServiceProvider services, Broker broker, TimeProvider clock, ILogger<Unbundling> logger)
{
    // Enough to fill a consumer's batches. More would only wait for its database connections.
    private const int MaxConcurrentBundles = 6;
    private static readonly Meter _meter = new("Ecom.Messaging");
    private static readonly Counter<long> _unbundled = _meter.CreateCounter<long>(
        "ecom.messages.unbundled",
        "{message}",
        "Messages consumed from bundles. Attributes: `messaging.destination.name`.");

    /// <summary>Lets a queue receive bundles of the message type that its consumer handles.</summary>
    public void AddTo(IReceiveEndpointConfigurator endpoint, string queue, Type consumer)
    {
        // Bulk bundles wait among themselves, so that live messages pass them.
        var (live, bulk) = (new SemaphoreSlim(MaxConcurrentBundles), new SemaphoreSlim(MaxConcurrentBundles));
        endpoint.AddPrePipeSpecification(new InlineFilterPipeSpecification<ConsumeContext>(
            (delivery, next) => ThrottleAsync(delivery, next, IsBulk(delivery) ? bulk : live)));
        var message = consumer.GetInterface(typeof(IConsumer<>).Name)!.GenericTypeArguments[0];
        typeof(Unbundling).GetMethod(nameof(Add), BindingFlags.Instance | BindingFlags.NonPublic)!
            .MakeGenericMethod(consumer, message)
            .Invoke(this, [endpoint, queue]);
    }

    /// <summary>Requeues the messages of a failed bundle individually.</summary>
    /// <returns>False if the envelope is not a readable bundle.</returns>
    public async Task<bool> TrySplitAsync(string queue, ReadOnlyMemory<byte> envelope, CancellationToken cancellation)
    {
        if (Envelopes.ReadBundle(envelope) is not { } bundle)
        {
            return false;
        }

        await RequeueEachAsync(queue, bundle.Exchange, bundle.Items, cancellation);
        LogRequeued(bundle.Items.Count, bundle.Items.Count, queue, "the bundle failed");
        return true;
    }

    private static bool IsBulk(ConsumeContext delivery) =>
        delivery.ReceiveContext.TransportHeaders.Get<int>(BundleRoute.BulkHeader) == 1;

    // An individual message holds no slot, but it must not overtake live bundles that wait for one, because fraud
    // scores a payment using the payments before it.
    private static async Task ThrottleAsync(ConsumeContext delivery, IPipe<ConsumeContext> next, SemaphoreSlim slots)
    {
        await slots.WaitAsync(delivery.CancellationToken);
        if (delivery.ReceiveContext.TransportHeaders.Get<int>(BundleRoute.SizeHeader) is null)
        {
            slots.Release();
            await next.Send(delivery);
            return;
        }

        try
        {
            await next.Send(delivery);
        }
        finally
        {
            slots.Release();
        }
    }

    private void Add<TConsumer, T>(IReceiveEndpointConfigurator endpoint, string queue)
        where TConsumer : IConsumer<T>
        where T : class
    {
        endpoint.ConnectReceiveEndpointObserver(
            ActivatorUtilities.CreateInstance<BundleRoute>(services, Envelopes.GetExchange(typeof(T)), queue));
        endpoint.Handler<Bundle<T>>(async bundle =>
        {
            await using var scope = services.CreateAsyncScope();
            await ConsumeAsync(scope.ServiceProvider.GetRequiredService<TConsumer>(), bundle, queue);
        });
    }

    private async Task ConsumeAsync<T>(IConsumer<T> consumer, ConsumeContext<Bundle<T>> bundle, string queue)
        where T : class
    {
        var items = bundle.Message.Items;

        // The async lambda captures every exception in its task.
        Task[] consuming =
        [
            .. items.Select(async item => await consumer.Consume(new MessageConsumeContext<T>(
                new BundleItemContext(bundle, item.MessageId),
                item.Message.Deserialize<T>(SystemTextJsonMessageSerializer.Options)!))),
        ];
        await Task.WhenAll(consuming).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        BundleItem[] failed = [.. items.Where((_, at) => !consuming[at].IsCompletedSuccessfully)];
        if (failed.Length > 0)
        {
            await RequeueEachAsync(queue, bundle.Message.Exchange, failed, bundle.CancellationToken);
            var error = consuming.First(task => !task.IsCompletedSuccessfully).Exception?.InnerException;
            Activity.Current.Fail(error ?? new OperationCanceledException());
            LogRequeued(failed.Length, items.Count, queue, error?.Message ?? "cancelled");
        }

        _unbundled.Add(
            items.Count - failed.Length, new KeyValuePair<string, object?>("messaging.destination.name", queue));
    }

    private async Task RequeueEachAsync(
        string queue, string exchange, IEnumerable<BundleItem> items, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        await using var publisher = new OutboxPublisher(await broker.OpenChannelAsync(cancellation));
        await Task.WhenAll(
            items.Select(item => publisher.SendAsync(queue, exchange, item, clock.GetUtcNow(), cancellation)));
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Failed} of {All} messages in a bundle of {Queue} failed and are retried separately: {Reason}")]
    private partial void LogRequeued(int failed, int all, string queue, string reason);

    private sealed class BundleItemContext(ConsumeContext bundle, Guid messageId) : ConsumeContextProxy(bundle)
    {
        public override Guid? MessageId => messageId;
    }
}
