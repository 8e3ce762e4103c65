using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text.Json;
using RabbitMQ.Client;

namespace Ecom.Messaging.Failures;

/// <summary>Converts between a message in an error queue and its database row.</summary>
internal static class FailedDelivery
{
    private const int MaxTypeLength = 100;
    private const string TypePrefix = "urn:message:";

    /// <summary>
    /// Creates the row for a failed message, with the cause of the failure and everything needed to publish it again.
    /// </summary>
    /// <param name="service">The service that failed to consume it.</param>
    /// <param name="properties">The message's properties, including its failure headers.</param>
    /// <param name="body">The raw body, which need not be valid JSON.</param>
    /// <param name="now">The failure time to use if no header provides one.</param>
    public static ParkedMessage Read(
        string service, IReadOnlyBasicProperties properties, byte[] body, DateTimeOffset now)
    {
        var envelope = ReadEnvelope(body);
        var messageId = WithoutNull(properties.MessageId ?? envelope.MessageId);
        var lastFailedAt = FailureHeaders.Time(properties, FailureHeaders.LastFailedAt) ?? now;
        var faultType = WithoutNull(FailureHeaders.Text(properties, FailureHeaders.FaultType));
        return new ParkedMessage
        {
            Id = Guid.CreateVersion7(now),
            Queue = envelope.MessageType?.Split('.')[^1] is { Length: > 0 and < MaxTypeLength } type
                ? WithoutNull(QueueNames.GetConsumer(service, type))
                : QueueNames.GetLive(service),
            MessageKey = messageId ?? Convert.ToHexStringLower(SHA256.HashData(body)),
            MessageId = messageId,
            CorrelationId = WithoutNull(properties.CorrelationId),
            MessageType = WithoutNull(envelope.MessageType),
            ContentType = WithoutNull(properties.ContentType),
            Headers = WriteHeaders(properties),
            Body = body,
            FaultType = faultType ?? "DeliveryLimit",
            FaultMessage = WithoutNull(FailureHeaders.Text(properties, FailureHeaders.FaultMessage))
                ?? "The broker gave up: the consumer died, or lost its connection, each time it had the message.",
            FaultStack = WithoutNull(FailureHeaders.Text(properties, FailureHeaders.FaultStack)),
            Attempts = FailureHeaders.CountAttempts(properties) + (faultType is null ? 1 : 0),
            FirstFailedAt = FailureHeaders.Time(properties, FailureHeaders.FirstFailedAt) ?? lastFailedAt,
            LastFailedAt = lastFailedAt,
            TraceId = ParseTraceId(FailureHeaders.Text(properties, "traceparent")),
        };
    }

    /// <summary>Creates the properties for republishing a parked message with its original id and headers.</summary>
    public static BasicProperties CreateProperties(ParkedMessage message) => new()
    {
        MessageId = message.MessageId,
        CorrelationId = message.CorrelationId,
        ContentType = message.ContentType,
        DeliveryMode = DeliveryModes.Persistent,
        Headers = JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(message.Headers)!
            .ToDictionary(header => header.Key, header => ReadHeader(header.Value)),
    };

    private static string WriteHeaders(IReadOnlyBasicProperties properties) =>
        JsonSerializer.Serialize(FailureHeaders.Original(properties.Headers).ToDictionary(
            header => WithoutNull(header.Key),
            header => header.Value is bool or int or long
                ? header.Value
                : WithoutNull(FailureHeaders.Text(header.Value))));

    // PostgreSQL rejects NUL in text, and a message that cannot be stored would be redelivered forever.
    [return: NotNullIfNotNull(nameof(text))]
    private static string? WithoutNull(string? text) => text?.Replace('\0', '\uFFFD');

    private static object? ReadHeader(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => value.GetString(),
        JsonValueKind.True => true,
        JsonValueKind.False => false,
        JsonValueKind.Number => value.GetInt64(),
        _ => null,
    };

    // MassTransit's envelope: {"messageId": …, "messageType": ["urn:message:Ecom.Contracts.Orders:OrderPlaced"], …}.
    private static (string? MessageId, string? MessageType) ReadEnvelope(byte[] body)
    {
        try
        {
            using var json = JsonDocument.Parse(body);
            var root = json.RootElement;
            if (root.ValueKind != JsonValueKind.Object)
            {
                return default;
            }

            var type = root.TryGetProperty("messageType", out var types)
                && types.ValueKind == JsonValueKind.Array && types.GetArrayLength() > 0
                    ? types[0]
                    : default;
            return (
                root.TryGetProperty("messageId", out var id) && id.ValueKind == JsonValueKind.String
                    ? id.GetString()
                    : null,
                type.ValueKind == JsonValueKind.String ? TypeName(type.GetString()!) : null);
        }
        catch (JsonException)
        {
            return default;
        }
    }

    private static string TypeName(string urn) =>
        (urn.StartsWith(TypePrefix, StringComparison.Ordinal) ? urn[TypePrefix.Length..] : urn).Replace(':', '.');

    private static string? ParseTraceId(string? traceParent) =>
        ActivityContext.TryParse(traceParent, null, out var context) ? context.TraceId.ToHexString() : null;
}
