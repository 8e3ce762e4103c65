using System.Text;
using Ecom.Console.Otlp.Wire;
using Google.Protobuf;

namespace Ecom.Console.Otlp;

/// <summary>Parses OTLP's JSON encoding, which is that of protobuf except that ids are hexadecimal.</summary>
internal static class OtlpJson
{
    private static readonly JsonParser _parser = new(JsonParser.Settings.Default.WithIgnoreUnknownFields(true));

    /// <exception cref="InvalidDataException">The text is not such a message.</exception>
    public static T Parse<T>(ReadOnlySpan<byte> json)
        where T : IMessage, new()
    {
        try
        {
            var message = _parser.Parse<T>(Encoding.UTF8.GetString(json));
            DecodeIds(message);
            return message;
        }
        catch (Exception error) when (error is InvalidJsonException or InvalidProtocolBufferException)
        {
            throw new InvalidDataException(error.Message, error);
        }
    }

    private static void DecodeIds(IMessage message)
    {
        if (message is ExportTraceServiceRequest traces)
        {
            foreach (var span in traces.ResourceSpans.SelectMany(one => one.ScopeSpans).SelectMany(one => one.Spans))
            {
                (span.TraceId, span.SpanId) = (DecodeId(span.TraceId), DecodeId(span.SpanId));
                span.ParentSpanId = DecodeId(span.ParentSpanId);
                foreach (var link in span.Links)
                {
                    (link.TraceId, link.SpanId) = (DecodeId(link.TraceId), DecodeId(link.SpanId));
                }
            }
        }
        else if (message is ExportLogsServiceRequest logs)
        {
            foreach (var log in logs.ResourceLogs.SelectMany(one => one.ScopeLogs).SelectMany(one => one.LogRecords))
            {
                (log.TraceId, log.SpanId) = (DecodeId(log.TraceId), DecodeId(log.SpanId));
            }
        }
    }

    // The parser has read the 16 or 32 digits as base64, which loses nothing.
    private static ByteString DecodeId(ByteString id) => id.ToBase64() is var text && text.All(char.IsAsciiHexDigit)
        ? ByteString.CopyFrom(Convert.FromHexString(text))
        : throw new InvalidDataException("Trace ids and span ids must be hexadecimal.");
}
