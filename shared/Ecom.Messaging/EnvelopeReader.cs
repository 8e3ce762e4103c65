using System.Diagnostics.CodeAnalysis;
using System.Net.Mime;
using System.Text.Json;
using MassTransit;
using MassTransit.Serialization;

namespace Ecom.Messaging;

/// <summary>
/// Reads MassTransit's JSON envelope and deserializes the message directly from its bytes. MassTransit's own reader
/// parses a message five times and copies it twice, which took a fifth of a consumer's CPU time.
/// </summary>
/// <remarks>
/// Invalid JSON and envelopes whose message is not an object fall back to MassTransit's reader and its errors.
/// </remarks>
internal sealed class EnvelopeReader : IMessageDeserializer, ISerializerFactory
{
    private static SystemTextJsonMessageSerializer Standard => SystemTextJsonMessageSerializer.Instance;

    private static JsonSerializerOptions Json => SystemTextJsonMessageSerializer.Options;

    public ContentType ContentType => SystemTextJsonMessageSerializer.JsonContentType;

    public IMessageSerializer CreateSerializer() => Standard;

    public IMessageDeserializer CreateDeserializer() => this;

    public void Probe(ProbeContext context) => Standard.Probe(context);

    public MessageBody GetMessageBody(string text) => Standard.GetMessageBody(text);

    public ConsumeContext Deserialize(ReceiveContext receiveContext) => new BodyConsumeContext(
        receiveContext, Deserialize(receiveContext.Body, receiveContext.TransportHeaders, receiveContext.InputAddress));

    public SerializerContext Deserialize(MessageBody body, Headers headers, Uri? destinationAddress = null)
    {
        SerializerContext Fallback() => Standard.Deserialize(body, headers, destinationAddress);

        var bytes = body.GetBytes();
        try
        {
            if (FindMessage(bytes) is { } message)
            {
                byte[] around = [.. bytes.AsSpan(..message.Start), .. "{}"u8, .. bytes.AsSpan(message.End..)];
                var envelope = JsonSerializer.Deserialize<JsonMessageEnvelope>(around, Json)!;
                return new Delivery(envelope, bytes.AsMemory(message), Fallback);
            }
        }
        catch (JsonException)
        {
            // MassTransit's reader reports the error, using the exception that parked messages are grouped by.
        }

        return Fallback();
    }

    private static Range? FindMessage(ReadOnlySpan<byte> envelope)
    {
        var reader = new Utf8JsonReader(envelope);
        reader.Read();
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var isMessage = reader.ValueTextEquals("message"u8);
            reader.Read();
            var (start, isObject) = ((int)reader.TokenStartIndex, reader.TokenType == JsonTokenType.StartObject);
            reader.Skip();
            if (isMessage)
            {
                return isObject ? start..(int)reader.BytesConsumed : null;
            }
        }

        return null;
    }

    private sealed class Delivery(
        JsonMessageEnvelope envelope, ReadOnlyMemory<byte> json, Func<SerializerContext> fallback)
        : SystemTextJsonSerializerContext(
            Standard,
            Json,
            SystemTextJsonMessageSerializer.JsonContentType,
            new EnvelopeMessageContext(envelope, Standard),
            envelope.MessageType ?? [],
            envelope)
    {
        public override bool TryGetMessage<T>(out T? message)
            where T : class
        {
            message = IsSupportedMessageType<T>() ? JsonSerializer.Deserialize<T>(json.Span, Json) : null;
            return message is not null;
        }

        public override bool TryGetMessage(Type messageType, [NotNullWhen(true)] out object? message) =>
            fallback().TryGetMessage(messageType, out message);

        public override IMessageSerializer GetMessageSerializer() => fallback().GetMessageSerializer();
    }
}
