using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.RawLog;

/// <summary>Serves past bus messages to services that rebuild their state and to new subscribers.</summary>
internal static class LogEndpoints
{
    private const int MaxMessageEvents = 100;
    private const int MaxEvents = 10_000;

    private static readonly string[] _interactions = Enum.GetNames<InteractionKind>();
    private static readonly string[] _kinds = [.. LogBody.MessageTypes.Keys, .. _interactions];

    public static void MapLog(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/consistency/log", GetLogCoverage)
            .RequireScope(Scopes.Ops, Scopes.System).WithTags("Log")
            .WithSummary("Reports whether erasures or the retention period have removed orders from the log.");
        app.MapGet("/v1/log", GetLog)
            .Produces<LogPageResponse>()
            .RequireScope(Scopes.Read).WithTags("Log")
            .WithSummary("Reads published messages from the raw log.")
            .WithDescription(
                "Messages have their original ids, content and grouping, and are never split across pages. The "
                + "limit parameter counts events (101 to 10,000). To read the next page, pass the value of next as "
                + "cursor. The caughtUp field is false while more committed events follow. While an older "
                + "transaction is open, a page can be empty without being caught up, so wait briefly before the next "
                + "request. Custom events are included only with customEvents=true, and OrderChanged only with "
                + "orderChanges=true or if kinds names it. A filter such as "
                + "kinds=OrderPlaced,ProductViewed excludes other kinds, and anonymousInteractions=false excludes "
                + "interactions without a customer. A message then contains only its remaining events. Excluded "
                + "events still count towards limit and towards the events field of the response.")
            .ProducesProblem(StatusCodes.Status400BadRequest);
    }

    public static ProblemHttpResult UnknownCursor() => ApiErrors.Create(
        StatusCodes.Status400BadRequest, "cursor must be a value of next, or be left out.", "Unknown cursor");

    private static Task<LogCoverage> GetLogCoverage(LogCoverageReader coverage, CancellationToken cancellation) =>
        coverage.ReadAsync(cancellation);

    private static async Task GetLog(
        HttpContext context,
        LogReader log,
        [AsParameters] Paging paging,
        string? kinds,
        CancellationToken cancellation,
        int limit = 2_000,
        bool customEvents = false,
        bool orderChanges = false,
        bool anonymousInteractions = true)
    {
        if (LogCursor.Parse(paging.Cursor) is not { } cursor)
        {
            await UnknownCursor().ExecuteAsync(context);
            return;
        }

        var wanted = kinds?.Split(',', StringSplitOptions.TrimEntries)
            ?? [.. _kinds.Where(kind => orderChanges || kind != nameof(OrderChanged))];
        if (wanted.Except(_kinds).Any())
        {
            await ApiErrors.Invalid("kinds", $"Must be some of {string.Join(", ", _kinds)}.").ExecuteAsync(context);
            return;
        }

        // A reader may fail on an unknown message type, so types that were added later are opt-in.
        string[] excluded = customEvents ? [.. _kinds.Except(wanted)] : [.. _kinds.Except(wanted), nameof(CustomEvent)];
        var filter = new LogFilter(excluded, anonymousInteractions ? excluded : [.. excluded.Union(_interactions)]);
        var max = Math.Clamp(limit, MaxMessageEvents + 1, MaxEvents);
        var rows = await log.ReadAsync(cursor, max, cancellation, filter);
        var isFull = rows.Count == max;
        if (isFull)
        {
            // The last message may continue beyond the limit, so it starts the next page instead.
            var last = rows[^1].BusMessageId;
            rows.RemoveRange(rows.FindIndex(row => row.BusMessageId == last), rows.Count(r => r.BusMessageId == last));
        }

        var next = rows.Count == 0 ? cursor : rows[^1].Cursor;
        var caughtUp = !isFull && !await log.HasMoreAsync(next, cancellation);
        if (!caughtUp)
        {
            paging.LinkNext(next);
        }

        context.Response.ContentType = "application/json";
        await using var writer = new Utf8JsonWriter(context.Response.BodyWriter);
        Write(writer, rows, next, caughtUp);
        await writer.FlushAsync(cancellation);
    }

    private static void Write(Utf8JsonWriter writer, List<LogRow> rows, LogCursor next, bool caughtUp)
    {
        writer.WriteStartObject();
        writer.WriteStartArray("messages");
        foreach (var message in rows.GroupBy(row => row.BusMessageId))
        {
            if (message.Select(row => row.Body).OfType<string>().ToArray() is [_, ..] bodies)
            {
                WriteMessage(writer, message.Key, message.First().Kind, bodies);
            }

            foreach (var row in message)
            {
                if (row is { LinkMessageId: { } linkId, LinkBody: { } link })
                {
                    WriteMessage(writer, linkId, nameof(CustomerIdentified), [link]);
                }
            }
        }

        writer.WriteEndArray();
        writer.WriteNumber("events", rows.Count);
        writer.WriteString("next", next.ToString());
        writer.WriteBoolean("caughtUp", caughtUp);
        writer.WriteEndObject();
    }

    private static void WriteMessage(Utf8JsonWriter writer, Guid messageId, string kind, string[] stored)
    {
        writer.WriteStartObject();
        writer.WriteString("messageId", messageId);
        writer.WriteString("type", LogBody.GetMessageType(kind).FullName);
        writer.WritePropertyName("body");
        if (LogBody.MessageTypes.ContainsKey(kind))
        {
            LogBody.WritePublished(writer, kind, stored[0]);
        }
        else
        {
            writer.WriteStartObject();
            writer.WriteStartArray(kind == nameof(CustomEvent) ? "events" : "interactions");
            Array.ForEach(stored, body => LogBody.WritePublished(writer, kind, body));
            writer.WriteEndArray();
            writer.WriteEndObject();
        }

        writer.WriteEndObject();
    }
}
