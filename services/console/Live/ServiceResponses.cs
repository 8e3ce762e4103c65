using System.Text.Json;
using Ecom.Console.Traces;

namespace Ecom.Console.Live;

/// <summary>Parses the responses of other services. Missing or unknown fields are not errors.</summary>
internal static class ServiceResponses
{
    private static readonly JsonElement _emptyArray = JsonElement.Parse("[]");

    /// <summary>Reads <c>/health/ready</c>.</summary>
    public static ServiceState Service(string name, JsonElement health, double latencyMs)
    {
        var checks = Array(health, "checks").ToArray();
        var outbox = checks.FirstOrDefault(check => Text(check, "name") == "outbox");
        return new ServiceState
        {
            Name = name,
            Readiness = Text(health, "status") == "ready" ? Readiness.Ready : Readiness.Unready,
            LatencyMs = latencyMs,
            Checks = [.. checks.Select(check => new CheckState
            {
                Name = Text(check, "name") ?? "?",
                Status = Text(check, "status") ?? "?",
                Description = Text(check, "description"),
            })],
            Queues = [.. checks.SelectMany(check => Queues(name, check))],
            Outbox = outbox.ValueKind != JsonValueKind.Object || !outbox.TryGetProperty("data", out var data)
                ? null
                : new OutboxState
                {
                    Rows = Number(data, "rows") ?? 0,
                    OldestSeconds = Real(data, "oldestSeconds") ?? 0,
                },
        };
    }

    /// <summary>Reads ingestion's <c>/v1/summary</c>.</summary>
    public static IngestionTotals Totals(JsonElement summary) => new()
    {
        Accepted = Number(summary, "accepted") ?? 0,
        Duplicates = Number(summary, "duplicates") ?? 0,
        Rejected = Number(summary, "rejected") ?? 0,
    };

    /// <summary>Reads ingestion's <c>/v1/events/recent</c>.</summary>
    public static IReadOnlyList<RecentEvent> Recent(JsonElement response) =>
        [.. Items(response).Select(item => new RecentEvent
        {
            ReceivedAt = Time(item, "receivedAt") ?? DateTimeOffset.UnixEpoch,
            OccurredAt = Time(item, "occurredAt"),
            Kind = Text(item, "kind") ?? "?",
            Subject = Text(item, "subject"),
            Customer = Masked(Text(item, "customerId") ?? Text(item, "anonymousId")),
            Client = Text(item, "client"),
            Backfill = item.TryGetProperty("backfill", out var flag) && flag.ValueKind == JsonValueKind.True,
            TraceId = TraceIds.TryNormalise(Text(item, "traceParent"), out var id)
                ? id
                : null,
        })];

    /// <summary>Reads ingestion's <c>/v1/rejected/summary</c>.</summary>
    public static IReadOnlyList<RejectReason> Rejects(JsonElement response) =>
        [.. Items(response)
            .Select(reason => new RejectReason
            {
                Reason = Text(reason, "reason") ?? "?",
                Count = (Number(reason, "events") ?? 0) + (Number(reason, "lines") ?? 0),
            })
            .OrderByDescending(reason => reason.Count)];

    /// <summary>Masks an id, leaving enough to distinguish two ids but not to identify a person.</summary>
    /// <remarks>Ingestion already masks ids, but this page does not rely on that.</remarks>
    public static string? Masked(string? id) => string.IsNullOrEmpty(id) ? null : $"{id[..Math.Min(2, id.Length)]}***";

    private static IEnumerable<QueueState> Queues(string service, JsonElement check)
    {
        if (!check.TryGetProperty("data", out var data) || data.ValueKind != JsonValueKind.Object)
        {
            yield break;
        }

        foreach (var entry in data.EnumerateObject())
        {
            if (entry.Value.ValueKind == JsonValueKind.Object && Number(entry.Value, "messages") is { } messages)
            {
                yield return new QueueState
                {
                    Service = service,
                    Name = entry.Name,
                    Messages = messages,
                    Consumers = Number(entry.Value, "consumers"),
                    Errors = Number(entry.Value, "errors") ?? 0,
                };
            }
        }
    }

    private static JsonElement.ArrayEnumerator Items(JsonElement response) =>
        (response.ValueKind == JsonValueKind.Array ? response : _emptyArray).EnumerateArray();

    private static JsonElement.ArrayEnumerator Array(JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object
        && parent.TryGetProperty(name, out var array) && array.ValueKind == JsonValueKind.Array
            ? array.EnumerateArray()
            : _emptyArray.EnumerateArray();

    private static string? Text(JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object
        && parent.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String
            ? value.GetString()
            : null;

    private static double? Real(JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object
        && parent.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.Number
            ? value.GetDouble()
            : null;

    private static long? Number(JsonElement parent, string name) => (long?)Real(parent, name);

    private static DateTimeOffset? Time(JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object
        && parent.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String
        && value.TryGetDateTimeOffset(out var time)
            ? time
            : null;
}
