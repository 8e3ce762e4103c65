using System.Buffers;
using System.Text.Json;
using Ecom.Recommendation.Serving.Rankings;

namespace Ecom.Recommendation.Serving;

/// <content>Writes a <see cref="RankingResponse"/>.</content>
internal static partial class ResponseWriter
{
    public static Utf8Response WriteRanking(in ResponseHead head, List<ListEntry> entries, HashSet<string> duplicates)
    {
        var buffer = _buffer ??= new ArrayBufferWriter<byte>();
        buffer.ResetWrittenCount();
        using var json = new Utf8JsonWriter(buffer, new JsonWriterOptions { SkipValidation = true });
        json.WriteStartObject();
        json.WriteString("recommendationId"u8, head.Id);
        json.WriteString("placement"u8, head.Placement);
        json.WriteBoolean("personalised"u8, head.Personalised);
        json.WriteStartArray("items"u8);
        foreach (var (at, entry) in entries.Index())
        {
            json.WriteStartObject();
            json.WriteNumber("position"u8, at + 1);
            json.WriteNumber("originalPosition"u8, entry.OriginalPosition);
            if (entry.Product is { } product)
            {
                WriteCard(json, product, entry.Offer, head.Format);
            }
            else
            {
                json.WriteString("productId"u8, entry.Id);
                json.WriteNull("name"u8);
                json.WriteString("group"u8, entry.Id);
            }

            if (entry.Unranked is not null)
            {
                json.WriteString("unranked"u8, entry.Unranked);
            }

            json.WriteEndObject();
        }

        json.WriteEndArray();
        if (duplicates.Count > 0)
        {
            json.WritePropertyName("duplicates"u8);
            JsonSerializer.Serialize(json, duplicates);
        }

        WriteModel(json, head);
        WriteDiagnostics(json, head);
        json.WriteEndObject();
        json.Flush();
        return new Utf8Response(buffer.WrittenSpan);
    }
}
