using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Ecom.Messaging.Bundles;
using Ecom.ServiceDefaults.Messaging.Bundles;

namespace Ecom.Messaging;

/// <summary>
/// Wraps stored JSON in MassTransit's envelope without parsing it, because deserializing and serializing it again would
/// dominate the cost of publishing. Ids, types and times need no escaping.
/// </summary>
internal static class Envelopes
{
    private const int HeadLength = 320;

    /// <summary>Returns a type's exchange, which is also its name in an envelope: <c>Namespace:Type</c>.</summary>
    public static string GetExchange(Type type) => $"{type.Namespace}:{type.Name}";

    /// <summary>Wraps one message.</summary>
    public static ReadOnlyMemory<byte> Wrap(Guid messageId, string exchange, ReadOnlySpan<byte> json, DateTimeOffset now)
    {
        var envelope = Open(messageId, exchange, json.Length, now);
        envelope.Write(json);
        envelope.Write("}"u8);
        return envelope.WrittenMemory;
    }

    /// <summary>Wraps messages of one type as a <see cref="Bundle{T}"/>.</summary>
    public static ReadOnlyMemory<byte> Wrap(Guid bundleId, IReadOnlyList<OutboxRow> rows, DateTimeOffset now)
    {
        var envelope = Open(
            bundleId, BundleRoute.GetTypeName(rows[0].Exchange), rows.Sum(row => row.Body.Length + 64), now);
        Encoding.UTF8.GetBytes($$"""{"exchange":"{{rows[0].Exchange}}","items":[""", envelope);
        foreach (var (at, row) in rows.Index())
        {
            Encoding.UTF8.GetBytes($$"""{"messageId":"{{row.MessageId}}","message":""", envelope);
            envelope.Write(row.Body);
            envelope.Write(at < rows.Count - 1 ? "},"u8 : "}"u8);
        }

        envelope.Write("]}}"u8);
        return envelope.WrittenMemory;
    }

    /// <summary>Reads the bundle in an envelope. Returns null if there is none.</summary>
    public static Bundle<object>? ReadBundle(ReadOnlyMemory<byte> envelope)
    {
        try
        {
            var read = JsonSerializer.Deserialize<BundleEnvelope>(envelope.Span, JsonSerializerOptions.Web);
            return read is { MessageType: [var type], Message: { Exchange: not null, Items: not null } bundle }
                && type == $"urn:message:{BundleRoute.GetTypeName(bundle.Exchange)}"
                && bundle.Items.All(item => item is { Message.ValueKind: not JsonValueKind.Undefined })
                    ? bundle
                    : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static ArrayBufferWriter<byte> Open(Guid messageId, string type, int length, DateTimeOffset now)
    {
        var head = string.Create(
            CultureInfo.InvariantCulture,
            $$"""
            {"messageId":"{{messageId}}","sentTime":"{{now:O}}",
            "messageType":["urn:message:{{type}}"],"message":
            """);
        var envelope = new ArrayBufferWriter<byte>(HeadLength + length);
        Encoding.UTF8.GetBytes(head, envelope);
        return envelope;
    }

    private sealed record BundleEnvelope(string[]? MessageType, Bundle<object>? Message);
}
