using System.ComponentModel.DataAnnotations;
using System.Text;
using System.Text.Json;
using Ecom.Api.Messaging;

namespace Ecom.Messaging.Failures;

/// <summary>Describes parked messages.</summary>
internal static class ErrorResponses
{
    private const int MaxTextBytes = 10_000;

    public static ErrorItem ToItem(ParkedMessage row) => new(
        row.Id, row.Queue, row.MessageId, row.MessageType, row.FaultType, row.FaultMessage, row.Attempts,
        row.FirstFailedAt, row.LastFailedAt, row.TraceId, row.State, row.HandledAt, row.HandledBy, row.HandledReason);

    public static ErrorDetail ToDetail(ParkedMessage row)
    {
        var body = ReadJson(row.Body);
        return new ErrorDetail(
            ToItem(row),
            row.ContentType,
            JsonElement.Parse(row.Headers),
            body,
            body is null ? Text(row.Body) : null,
            row.Body.Length,
            row.FaultStack);
    }

    private static string Text(byte[] body) =>
        Encoding.UTF8.GetString(body.AsSpan(0, Math.Min(body.Length, MaxTextBytes)));

    private static JsonElement? ReadJson(byte[] body)
    {
        try
        {
            return JsonElement.Parse(body);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

/// <summary>Selects parked messages. A filter that is null matches all messages.</summary>
/// <example>{"queue": "fraud-order-placed", "limit": 100}</example>
internal record ErrorSelection
{
    /// <summary>The consumer, which is named after its service and its message.</summary>
    public string? Queue { get; init; }

    /// <summary>The full or short name of the message type, for example "OrderPlaced".</summary>
    public string? Type { get; init; }

    /// <summary>The maximum number of messages, from 1 to 1,000. The default is 1,000.</summary>
    public int? Limit { get; init; }

    internal ParkedFilter Filter => new(
        string.IsNullOrWhiteSpace(Queue) ? null : Queue, string.IsNullOrWhiteSpace(Type) ? null : Type, null);
}

/// <summary>Selects the parked messages to discard and gives the reason.</summary>
/// <example>{"queue": "fraud-order-placed", "reason": "Test orders from the staging shop."}</example>
internal sealed record ErrorDiscard : ErrorSelection
{
    /// <summary>Why the messages are discarded, for the audit record. Required.</summary>
    [Required]
    public string? Reason { get; init; }
}
