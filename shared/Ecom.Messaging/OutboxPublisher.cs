using System.Diagnostics;
using System.Runtime.InteropServices;
using Ecom.Messaging.Bundles;
using Ecom.ServiceDefaults.Messaging.Bundles;
using RabbitMQ.Client;

namespace Ecom.Messaging;

/// <summary>
/// Publishes outbox rows on a dedicated channel and waits for the broker's confirms. Runs of rows with the same type
/// and trace are also published as a bundle, which <see cref="BundleRoute"/> delivers to queues instead of the
/// individual messages.
/// </summary>
internal sealed class OutboxPublisher(IChannel channel) : IAsyncDisposable
{
    private const string ContentType = "application/vnd.masstransit+json";
    private const string TraceHeader = "MT-Activity-Id";
    private const int MinBundleSize = 4;
    private const int MaxBundleSize = 100;
    private const int FullBundleBytes = 256_000;
    private static readonly ActivitySource _source = new("Ecom.Messaging");
    private readonly HashSet<string> _declared = [];

    public ValueTask DisposeAsync() => channel.DisposeAsync();

    /// <summary>
    /// Publishes rows and waits until all are confirmed. Rows may have been published even if this fails.
    /// </summary>
    /// <param name="rows">The rows to publish.</param>
    /// <param name="bundled">Exchanges of the types that may be bundled.</param>
    /// <param name="now">The sent time for the envelopes.</param>
    /// <param name="cancellation">Cancels the wait for confirms.</param>
    public async Task PublishAsync(
        IReadOnlyList<OutboxRow> rows, IReadOnlySet<string> bundled, DateTimeOffset now, CancellationToken cancellation)
    {
        var deliveries = Deliveries(rows, bundled);
        var exchanges = rows.Select(row => row.Exchange)
            .Concat(deliveries.Where(delivery => delivery.Length > 1)
                .Select(delivery => BundleRoute.GetExchange(delivery[0].Exchange)));
        foreach (var exchange in exchanges.Where(exchange => !_declared.Contains(exchange)))
        {
            // Declared the same way as by MassTransit, because a message type without consumers has no exchange yet.
            await channel.ExchangeDeclareAsync(
                exchange, ExchangeType.Fanout, durable: true, cancellationToken: cancellation);
            _declared.Add(exchange);
        }

        await Task.WhenAll(deliveries.Select(delivery =>
            delivery is [var row] ? PublishAsync(row, now, cancellation) : PublishAsync(delivery, now, cancellation)));
    }

    /// <summary>Sends one message from a bundle to a queue and waits for the broker's confirm.</summary>
    public async Task SendAsync(
        string queue, string exchange, BundleItem item, DateTimeOffset now, CancellationToken cancellation)
    {
        var envelope = Envelopes.Wrap(item.MessageId, exchange, JsonMarshal.GetRawUtf8Value(item.Message), now);
        var properties = CreateProperties(item.MessageId, Activity.Current);
        await channel.BasicPublishAsync(string.Empty, queue, mandatory: true, properties, envelope, cancellation);
    }

    /// <summary>
    /// Groups rows into bundles and single deliveries. Only consecutive rows of a type are bundled, which preserves
    /// their order.
    /// </summary>
    internal static OutboxRow[][] Deliveries(IReadOnlyList<OutboxRow> rows, IReadOnlySet<string> bundled)
    {
        var runs = new List<List<OutboxRow>>();
        var open = new Dictionary<string, List<OutboxRow>>();
        foreach (var row in rows)
        {
            if (!open.Remove(row.Exchange, out var run) || run[0].TraceParent != row.TraceParent)
            {
                runs.Add(run = []);
            }

            run.Add(row);
            if (bundled.Contains(row.Exchange) && run.Count < MaxBundleSize
                && run.Sum(one => one.Body.Length) < FullBundleBytes)
            {
                open[row.Exchange] = run;
            }
        }

        return [.. runs.SelectMany(run => run.Chunk(run.Count >= MinBundleSize ? run.Count : 1))];
    }

    private async Task PublishAsync(OutboxRow row, DateTimeOffset now, CancellationToken cancellation)
    {
        using var span = StartSpan(row);
        span?.SetTag("messaging.message.id", row.MessageId);
        await PublishSingleAsync(row, string.Empty, span, now, cancellation);
    }

    private async Task PublishAsync(OutboxRow[] bundle, DateTimeOffset now, CancellationToken cancellation)
    {
        using var span = StartSpan(bundle[0]);
        span?.SetTag("messaging.batch.message_count", bundle.Length);

        // The bundle is published last, so that a queue that is switching to bundles misses nothing.
        var id = Guid.CreateVersion7(now);
        var properties = CreateProperties(id, span);
        (properties.Headers ??= new Dictionary<string, object?>())[BundleRoute.SizeHeader] = bundle.Length;
        properties.Headers[BundleRoute.BulkHeader] = bundle[0].IsBulk ? 1 : 0;
        await Task.WhenAll(
        [
            .. bundle.Select(row => PublishSingleAsync(row, BundleRoute.Bundled, span, now, cancellation)),
            channel.BasicPublishAsync(
                BundleRoute.GetExchange(bundle[0].Exchange),
                string.Empty,
                mandatory: false,
                properties,
                Envelopes.Wrap(id, bundle, now),
                cancellation).AsTask(),
        ]);
    }

    private async Task PublishSingleAsync(
        OutboxRow row, string routingKey, Activity? span, DateTimeOffset now, CancellationToken cancellation) =>
        await channel.BasicPublishAsync(
            row.Exchange,
            routingKey,
            mandatory: false,
            CreateProperties(row.MessageId, span),
            Envelopes.Wrap(row.MessageId, row.Exchange, row.Body, now),
            cancellation);

    private static Activity? StartSpan(OutboxRow row)
    {
        ActivityContext.TryParse(row.TraceParent, null, isRemote: true, out var parent);
        var span = parent == default ? null : _source.StartActivity("relay outbox", ActivityKind.Producer, parent);
        span?.SetTag("messaging.system", "rabbitmq");
        span?.SetTag("messaging.destination.name", row.Exchange);
        return span;
    }

    internal static BasicProperties CreateProperties(Guid messageId, Activity? span) => new()
    {
        MessageId = messageId.ToString(),
        ContentType = ContentType,
        Persistent = true,
        Headers = span is null ? null : new Dictionary<string, object?> { [TraceHeader] = span.Id },
    };
}
