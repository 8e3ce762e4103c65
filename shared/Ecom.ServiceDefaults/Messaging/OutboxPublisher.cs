using System.Diagnostics;
using Ecom.ServiceDefaults.Messaging.Bundles;
using RabbitMQ.Client;

namespace Ecom.ServiceDefaults.Messaging;

/// <summary>
/// Publishes outbox rows over a channel of its own, each until the broker confirmed it. Many small ones of a type and
/// trace also go out as a bundle, which <see cref="BundleRoute"/> gives to queues in their place.
/// </summary>
internal sealed class OutboxPublisher(IChannel channel) : IAsyncDisposable
{
    private const string ContentType = "application/vnd.masstransit+json";
    private const string TraceHeader = "MT-Activity-Id";
    private const int FewestInBundle = 4;
    private const int MostInBundle = 100;
    private const int LargestBundled = 16_000;
    private static readonly ActivitySource _source = new("Ecom.Messaging");
    private readonly HashSet<string> _declared = [];

    public ValueTask DisposeAsync() => channel.DisposeAsync();

    /// <summary>Returns when all are confirmed. What fails may have been published all the same.</summary>
    /// <param name="rows">What to publish.</param>
    /// <param name="bundled">Exchanges of the types that may be bundled.</param>
    /// <param name="now">When they are sent.</param>
    /// <param name="cancellation">Stops waiting.</param>
    public async Task PublishAsync(
        IReadOnlyList<OutboxRow> rows, IReadOnlySet<string> bundled, DateTimeOffset now, CancellationToken cancellation)
    {
        OutboxRow[][] bundles =
        [
            .. rows.Where(row => bundled.Contains(row.Exchange) && row.Body.Length <= LargestBundled)
                .GroupBy(row => (row.Exchange, row.TraceParent))
                .SelectMany(alike => alike.Chunk(MostInBundle))
                .Where(bundle => bundle.Length >= FewestInBundle),
        ];
        var exchanges = rows.Select(row => row.Exchange)
            .Concat(bundles.Select(bundle => BundleRoute.ExchangeOf(bundle[0].Exchange)));
        foreach (var exchange in exchanges.Where(exchange => !_declared.Contains(exchange)))
        {
            // As MassTransit declares it; a message that nobody consumes yet has no exchange either.
            await channel.ExchangeDeclareAsync(
                exchange, ExchangeType.Fanout, durable: true, cancellationToken: cancellation);
            _declared.Add(exchange);
        }

        var inBundles = bundles.SelectMany(bundle => bundle).Select(row => row.MessageId).ToHashSet();
        await Task.WhenAll(rows.Where(row => !inBundles.Contains(row.MessageId))
            .Select(row => PublishAsync(row, now, cancellation))
            .Concat(bundles.Select(bundle => PublishAsync(bundle, now, cancellation))));
    }

    /// <summary>Puts a message into one queue; returns when the broker confirmed it.</summary>
    public async Task SendAsync(string queue, OutboxMessage message, DateTimeOffset now, CancellationToken cancellation)
    {
        var envelope = Envelopes.Of(message.MessageId, Envelopes.ExchangeOf(message.Type), message.Json, now);
        var properties = PropertiesOf(message.MessageId, Activity.Current);
        await channel.BasicPublishAsync(string.Empty, queue, mandatory: true, properties, envelope, cancellation);
    }

    private async Task PublishAsync(OutboxRow row, DateTimeOffset now, CancellationToken cancellation)
    {
        using var span = StartSpan(row);
        span?.SetTag("messaging.message.id", row.MessageId);
        await PublishAloneAsync(row, string.Empty, span, now, cancellation);
    }

    private async Task PublishAsync(OutboxRow[] bundle, DateTimeOffset now, CancellationToken cancellation)
    {
        using var span = StartSpan(bundle[0]);
        span?.SetTag("messaging.batch.message_count", bundle.Length);

        // The bundle comes last: a queue that is just being switched to bundles then misses nothing.
        var id = Guid.CreateVersion7(now);
        await Task.WhenAll(
        [
            .. bundle.Select(row => PublishAloneAsync(row, BundleRoute.Bundled, span, now, cancellation)),
            channel.BasicPublishAsync(
                BundleRoute.ExchangeOf(bundle[0].Exchange),
                string.Empty,
                mandatory: false,
                PropertiesOf(id, span),
                Envelopes.Of(id, bundle, now),
                cancellation).AsTask(),
        ]);
    }

    private async Task PublishAloneAsync(
        OutboxRow row, string routingKey, Activity? span, DateTimeOffset now, CancellationToken cancellation) =>
        await channel.BasicPublishAsync(
            row.Exchange,
            routingKey,
            mandatory: false,
            PropertiesOf(row.MessageId, span),
            Envelopes.Of(row.MessageId, row.Exchange, row.Body, now),
            cancellation);

    private static Activity? StartSpan(OutboxRow row)
    {
        ActivityContext.TryParse(row.TraceParent, null, isRemote: true, out var parent);
        var span = parent == default ? null : _source.StartActivity("relay outbox", ActivityKind.Producer, parent);
        span?.SetTag("messaging.system", "rabbitmq");
        span?.SetTag("messaging.destination.name", row.Exchange);
        return span;
    }

    private static BasicProperties PropertiesOf(Guid messageId, Activity? span) => new()
    {
        MessageId = messageId.ToString(),
        ContentType = ContentType,
        Persistent = true,
        Headers = span is null ? null : new Dictionary<string, object?> { [TraceHeader] = span.Id },
    };
}

/// <summary>A row of table <c>outbox</c>.</summary>
/// <param name="MessageId">Id of the message.</param>
/// <param name="MessageType">Its type and assembly.</param>
/// <param name="Body">UTF-8 JSON.</param>
/// <param name="TraceParent">Trace to publish it in, or null.</param>
internal sealed record OutboxRow(Guid MessageId, string MessageType, byte[] Body, string? TraceParent)
{
    /// <summary>The exchange of the type, and its name in MassTransit's envelope: <c>Namespace:Type</c>.</summary>
    public string Exchange { get; } = ExchangeOf(MessageType);

    private static string ExchangeOf(string messageType)
    {
        var name = messageType.AsSpan()[..messageType.IndexOf(',', StringComparison.Ordinal)];
        var dot = name.LastIndexOf('.');
        return $"{name[..dot]}:{name[(dot + 1)..]}";
    }
}
