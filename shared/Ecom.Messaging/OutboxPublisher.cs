using System.Diagnostics;
using System.Runtime.InteropServices;
using Ecom.Messaging.Pages;
using RabbitMQ.Client;

namespace Ecom.Messaging;

/// <summary>Publishes outbox rows on a dedicated channel, alone or in pages, and waits for the confirms.</summary>
internal sealed class OutboxPublisher(IChannel channel) : IAsyncDisposable
{
    private const string ContentType = "application/vnd.masstransit+json";
    private const string TraceHeader = "MT-Activity-Id";
    private const int MinLivePage = 4;
    private static readonly ActivitySource _source = new("Ecom.Messaging");
    private readonly HashSet<string> _declared = [];

    public ValueTask DisposeAsync() => channel.DisposeAsync();

    /// <summary>
    /// Publishes rows and waits until all are confirmed. Rows may have been published even if this fails.
    /// </summary>
    /// <param name="rows">The rows to publish.</param>
    /// <param name="now">The sent time for the envelopes.</param>
    /// <param name="cancellation">Cancels the wait for confirms.</param>
    public async Task PublishAsync(IReadOnlyList<OutboxRow> rows, DateTimeOffset now, CancellationToken cancellation)
    {
        if (!_declared.Contains(PageRoutes.GetExchange(rows[0].IsBulk)))
        {
            _declared.Add(await PageRoutes.DeclareAsync(channel, rows[0].IsBulk, cancellation));
        }

        foreach (var exchange in rows.Select(row => row.Exchange).Where(exchange => !_declared.Contains(exchange)))
        {
            // Declared the same way as by MassTransit, because a message type without consumers has no exchange yet.
            await channel.ExchangeDeclareAsync(
                exchange, ExchangeType.Fanout, durable: true, cancellationToken: cancellation);
            _declared.Add(exchange);
        }

        await Task.WhenAll(Divide(rows).Select(some =>
            IsPage(some) ? PublishAsync(some, now, cancellation) : PublishAsync(some[0], now, cancellation)));
    }

    /// <summary>Sends one message from a page to a queue and waits for the broker's confirm.</summary>
    public async Task SendAsync(string queue, PageItem item, DateTimeOffset now, CancellationToken cancellation)
    {
        var envelope = Envelopes.Wrap(item.MessageId, item.Exchange, JsonMarshal.GetRawUtf8Value(item.Message), now);
        var properties = CreateProperties(item.MessageId, Activity.Current);
        await channel.BasicPublishAsync(string.Empty, queue, mandatory: true, properties, envelope, cancellation);
    }

    /// <summary>
    /// Divides rows into pages and single messages, and keeps their order. A live page has only rows of one trace.
    /// </summary>
    internal static IEnumerable<OutboxRow[]> Divide(IEnumerable<OutboxRow> rows)
    {
        var (runs, bytes) = (new List<List<OutboxRow>>(), 0);
        foreach (var row in rows)
        {
            if (runs is not [.., [var first, ..]] || bytes >= Page.FullBytes
                || !PageRoutes.SharesPage(first.Exchange) || !PageRoutes.SharesPage(row.Exchange)
                || (!row.IsBulk && first.TraceParent != row.TraceParent))
            {
                runs.Add([]);
                bytes = 0;
            }

            runs[^1].Add(row);
            bytes += row.Body.Length;
        }

        return runs.SelectMany(run => run.Chunk(IsPage(run) ? run.Count : 1));
    }

    private static bool IsPage(IReadOnlyList<OutboxRow> rows) =>
        rows.Count >= MinLivePage || (rows[0].IsBulk && PageRoutes.IsPaged(rows[0].Exchange));

    private async Task PublishAsync(OutboxRow row, DateTimeOffset now, CancellationToken cancellation)
    {
        using var span = StartSpan(row);
        span?.SetTag("messaging.message.id", row.MessageId);
        await PublishSingleAsync(row, string.Empty, span, now, cancellation);
    }

    private async Task PublishAsync(OutboxRow[] page, DateTimeOffset now, CancellationToken cancellation)
    {
        using var span = StartSpan(Array.Find(page, row => row.TraceParent is not null) ?? page[0]);
        span?.SetTag("messaging.batch.message_count", page.Length);
        var id = Guid.CreateVersion7(now);
        var properties = CreateProperties(id, span);
        properties.Headers = new Dictionary<string, object?>(
            [.. PageRoutes.GetHeaders(page.Select(row => row.Exchange)), .. properties.Headers?.AsEnumerable() ?? []])
        {
            [PageRoutes.SizeHeader] = page.Length,
        };
        await Task.WhenAll(
        [
            channel.BasicPublishAsync(
                PageRoutes.GetExchange(page[0].IsBulk),
                string.Empty,
                mandatory: false,
                properties,
                Envelopes.Wrap(id, page, now),
                cancellation).AsTask(),
            .. page.Select(row => PublishSingleAsync(row, PageRoutes.InPage, span, now, cancellation)),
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
