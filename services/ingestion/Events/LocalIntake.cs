using System.Diagnostics;
using Ecom.Hosting.Telemetry;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Products;
using Ecom.Messaging;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion.Events;

/// <summary>
/// Writes events and products that originate in this process, such as those of imports and connectors. They are treated
/// like those of a server's key, except that a busy service makes the caller wait.
/// </summary>
internal sealed class LocalIntake(
    EventReader events,
    ProductReader products,
    EventWriter writer,
    OutboxMonitor outbox,
    SalesTraces traces,
    IOptions<IngestionOptions> options,
    TimeProvider clock)
{
    private static readonly TimeSpan _retryDelay = TimeSpan.FromMilliseconds(100);
    private static readonly ActivitySource _source = new("Ecom.Ingestion");

    /// <summary>Writes events. Message ids are deduplicated per <paramref name="client"/>.</summary>
    public Task<BatchResponse> WriteEventsAsync(
        string client,
        IReadOnlyList<ReadOnlyMemory<byte>> json,
        CancellationToken cancellation,
        Guid? import = null) =>
        WriteAsync(
            client, json, (item, receipt) => events.Read(item, receipt with { ImportId = import }), cancellation);

    /// <summary>Adds or updates products.</summary>
    public Task<BatchResponse> WriteProductsAsync(
        string client,
        IReadOnlyList<ReadOnlyMemory<byte>> json,
        CancellationToken cancellation,
        Guid? import = null) =>
        WriteAsync(
            client, json, (item, receipt) => products.Read(item, receipt with { ImportId = import }), cancellation);

    private async Task<BatchResponse> WriteAsync(
        string client,
        IReadOnlyList<ReadOnlyMemory<byte>> json,
        Func<ReadOnlyMemory<byte>, Receipt, ReadEvent> read,
        CancellationToken cancellation)
    {
        while (true)
        {
            cancellation.ThrowIfCancellationRequested();

            // Half of the backlog is left to live events, which would be rejected instead of waiting.
            if (outbox.Rows * 2 < options.Value.MaxBacklog)
            {
                var receipt = new Receipt(client, EventClock.ToMicrosecond(clock.GetUtcNow()));
                var received = json.Select(item => read(item, receipt)).ToArray();
                using var span = received.Any(EventTraces.IsLiveSale) ? _source.StartActivity("receive sales") : null;
                traces.Follow(received, (at, trace) => read(json[at], receipt with { TraceParent = trace }));
                EventTraces.Tag(span, received);

                // Queued events are written in any case, so the caller must learn their outcome.
                if (await writer.WriteAsync(received, CancellationToken.None) is { } outcomes)
                {
                    IngestionTelemetry.Received(outcomes);
                    return BatchResponse.From(received, outcomes);
                }
            }

            await Task.Delay(_retryDelay, cancellation);
        }
    }
}
