using System.Diagnostics;
using System.Text;
using System.Text.Json;
using Ecom.Contracts.Catalogue;
using Ecom.Hosting.Keys;
using Ecom.Hosting.Telemetry;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Products;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion.Events;

/// <summary>
/// Processes an event request: checks the limits, reads the events, writes them and builds the response.
/// </summary>
internal sealed class Intake(
    EventReader events,
    ProductReader products,
    EventWriter writer,
    RequestBodies bodies,
    ApiKeys keys,
    SalesTraces traces,
    IOptions<IngestionOptions> options,
    TimeProvider clock)
{
    private const int BusySeconds = 1;

    public ReadEvent ReadEvent(ReadOnlyMemory<byte> json, Receipt receipt) => events.Read(json, receipt);

    public ReadEvent ReadEvent(ReadOnlyMemory<byte> json, Receipt receipt, string type) =>
        events.Read(json, receipt, type);

    public ReadEvent ReadProduct(ReadOnlyMemory<byte> json, Receipt receipt) => products.Read(json, receipt);

    public ReadEvent ReadProduct(ReadOnlyMemory<byte> json, Receipt receipt, string productId) =>
        products.Read(json, receipt, productId);

    public async Task<Results<Accepted<BatchResponse>, ProblemHttpResult>> ReceiveBatchAsync(
        HttpContext context,
        Func<ReadOnlyMemory<byte>, Batch> slice,
        Func<ReadOnlyMemory<byte>, Receipt, ReadEvent> read,
        CancellationToken cancellation)
    {
        var (body, problem) = await bodies.ReadAsync(context, cancellation);
        if (problem is not null)
        {
            return problem;
        }

        Batch batch;
        try
        {
            batch = slice(body);
        }
        catch (JsonException error)
        {
            return IngestionProblems.Malformed(error.Message);
        }

        var max = EventRoute.GetMaxEvents(context, IngestionOptions.MaxBatchEvents);
        if (batch.Events.Count > max)
        {
            return IngestionProblems.TooLarge($"{batch.Events.Count} entries, at most {max} in one request.");
        }

        var receipt = NewReceipt(context, batch.SentAt) with
        {
            Context = BatchContext.Read(batch.Context, options.Value.MaxDepth),
            Ignored = batch.Ignored,
        };
        var rest = Activity.Current is { HasRemoteParent: true } ? receipt : receipt with { TraceParent = null };
        var received = batch.Events
            .Select((json, i) => read(json, i < EventTraces.MaxEvents ? receipt : rest))
            .ToArray();
        traces.Follow(received, (at, trace) => read(batch.Events[at], receipt with { TraceParent = trace }));

        // A queued request holds its slot and memory until it is written, even if the client disconnects.
        if (await writer.WriteAsync(received, CancellationToken.None) is not { } outcomes)
        {
            return IngestionProblems.Busy(context, "Too many requests wait to be written.", BusySeconds);
        }

        IngestionTelemetry.Received(outcomes);
        EventTraces.Tag(Activity.Current, received);
        return TypedResults.Accepted((string?)null, BatchResponse.From(received, outcomes));
    }

    public async Task<Results<Accepted<TrackResponse>, ProblemHttpResult>> ReceiveOneAsync(
        HttpContext context,
        Func<ReadOnlyMemory<byte>, Receipt, ReadEvent> read,
        CancellationToken cancellation)
    {
        var (body, problem) = await bodies.ReadAsync(context, cancellation);
        if (problem is not null)
        {
            return problem;
        }

        if (BatchSlicer.FindError(body) is { } error)
        {
            return IngestionProblems.Malformed(error);
        }

        var receipt = NewReceipt(context, sentAt: null);
        ReadEvent[] received = [read(body, receipt)];
        traces.Follow(received, (_, trace) => read(body, receipt with { TraceParent = trace }));
        return await WriteOneAsync(context, received[0]);
    }

    /// <summary>
    /// Reads a rejected event again as of its original receipt, and marks it as replayed if it is now accepted.
    /// </summary>
    public async Task<Results<Accepted<TrackResponse>, ProblemHttpResult>> ReplayAsync(
        HttpContext context, StoredRejection rejection, ReadOnlyMemory<byte> correction)
    {
        // Times are validated against the original receipt, so that a replay neither fixes a wrong clock nor changes
        // the event's age.
        var receipt = NewReceipt(context, rejection.SentAt) with
        {
            Client = rejection.Client,
            ReceivedAt = rejection.ReceivedAt,
            IsPublic = keys.IsPublic(rejection.Client),
        };
        var json = correction.IsEmpty ? Encoding.UTF8.GetBytes(rejection.Payload!) : correction;
        var received = rejection.Kind == nameof(ProductChanged)
            ? products.Read(json, receipt)
            : events.Read(json, receipt);

        // An edit conflict would fail the other requests that share the transaction.
        var audit = AuditContext.Current! with { ReadAt = null };
        var replay = new RejectionReplay(
            rejection.Id, rejection.DiscardedAt is not null, !correction.IsEmpty, clock.GetUtcNow(), audit);
        return await WriteOneAsync(context, received with { Replay = replay });
    }

    private async Task<Results<Accepted<TrackResponse>, ProblemHttpResult>> WriteOneAsync(
        HttpContext context, ReadEvent received)
    {
        if (await writer.WriteOneAsync(received) is not { } outcomes)
        {
            return IngestionProblems.Busy(context, "Too many requests wait to be written.", BusySeconds);
        }

        IngestionTelemetry.Received(outcomes);
        EventTraces.Tag(Activity.Current, [received]);
        var result = EventResult.From(received, outcomes[0]);
        return outcomes[0].Status == OutcomeStatus.Rejected
            ? IngestionProblems.Rejected(result with { EventId = received.Replay?.RejectionId ?? result.EventId })
            : TypedResults.Accepted(
                (string?)null, new TrackResponse(Activity.Current?.TraceId.ToHexString(), result));
    }

    private Receipt NewReceipt(HttpContext context, DateTimeOffset? sentAt) => new(
        context.User.Identity?.Name ?? throw new InvalidOperationException("The endpoint must require a key."),
        EventClock.ToMicrosecond(clock.GetUtcNow()),
        sentAt,
        EventTraces.FindTrace())
    {
        IsPublic = !context.User.HasScope(Scopes.Ingest),
        AnonymousId = context.Request.Headers.TryGetValue("AnonymousId", out var browser)
            ? ParseBrowserId(browser.ToString())
            : null,
    };

    // RudderStack's libraries encode this header in Base64.
    private static string? ParseBrowserId(string header)
    {
        var bytes = new byte[header.Length];
        var text = Convert.TryFromBase64String(header, bytes, out var length)
            ? Encoding.UTF8.GetString(bytes, 0, length)
            : header;
        return CleanText.Clean(text) is { Length: <= CleanText.MaxIdLength } id ? id : null;
    }
}
