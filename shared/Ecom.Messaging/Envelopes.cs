using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Ecom.Messaging.Pages;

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
    public static ReadOnlyMemory<byte> Wrap(
        Guid messageId, string exchange, ReadOnlySpan<byte> json, DateTimeOffset now)
    {
        var envelope = Open(messageId, exchange, json.Length, now);
        envelope.Write(json);
        envelope.Write("}"u8);
        return envelope.WrittenMemory;
    }

    /// <summary>Wraps messages as a <see cref="Page"/>.</summary>
    public static ReadOnlyMemory<byte> Wrap(Guid pageId, IReadOnlyList<OutboxRow> rows, DateTimeOffset now)
    {
        var envelope = Open(pageId, GetExchange(typeof(Page)), rows.Sum(row => row.Body.Length + 128), now);
        envelope.Write("""{"items":["""u8);
        foreach (var (at, row) in rows.Index())
        {
            Encoding.UTF8.GetBytes(
                $$"""{"messageId":"{{row.MessageId}}","exchange":"{{row.Exchange}}","message":""", envelope);
            envelope.Write(row.Body);
            envelope.Write(at < rows.Count - 1 ? "},"u8 : "}"u8);
        }

        envelope.Write("]}}"u8);
        return envelope.WrittenMemory;
    }

    /// <summary>Reads the page in an envelope. Returns null if there is none.</summary>
    public static Page? ReadPage(ReadOnlyMemory<byte> envelope) =>
        Read<Page>(envelope, GetExchange(typeof(Page))) is { Items: not null } page
        && page.Items.All(item => item is { Exchange: not null, Message.ValueKind: not JsonValueKind.Undefined })
            ? page
            : null;

    /// <summary>Reads the message in an envelope. Returns null unless the name of its type starts as given.</summary>
    public static T? Read<T>(ReadOnlyMemory<byte> envelope, string type)
        where T : class
    {
        try
        {
            var read = JsonSerializer.Deserialize<Envelope<T>>(envelope.Span, JsonSerializerOptions.Web);
            return read?.MessageType is [{ } name] && name.StartsWith($"urn:message:{type}", StringComparison.Ordinal)
                ? read.Message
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

    private sealed record Envelope<T>(string?[]? MessageType, T? Message);
}
