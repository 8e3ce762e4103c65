using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Ecom.Ingestion.Vocabulary;
using Ecom.Shops.Cleaning;

namespace Ecom.Ingestion.Formats;

/// <summary>
/// Translates CloudEvents 1.0 to Segment's format. The data is either a complete Segment event or only its properties,
/// in which case the type names the event.
/// </summary>
internal sealed partial class CloudEvents(EventVocabulary vocabulary)
{
    public const string EventMediaType = "application/cloudevents+json";
    public const string BatchMediaType = "application/cloudevents-batch+json";

    private const int MaxParts = 6;

    // The data fields that describe the sender rather than the event.
    private static readonly string[] _senderFields = ["userId", "anonymousId", "context", "traits"];

    /// <summary>
    /// Returns the event in Segment's format. Input that is not a CloudEvent is returned unchanged and rejected later.
    /// </summary>
    public ReadOnlyMemory<byte> Translate(ReadOnlyMemory<byte> json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            return document.RootElement.ValueKind == JsonValueKind.Object ? Translate(document.RootElement) : json;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // Too deep, or the name of a field is not valid text.
            return json;
        }
    }

    private ReadOnlyMemory<byte> Translate(JsonElement root)
    {
        var data = ReadData(root);
        var type = CleanText.Clean(root.FindText("type"));
        return RawJson.Write(to =>
        {
            to.WriteStartObject();
            if (data.Find("messageId").ValueKind == JsonValueKind.Undefined && MessageId(root) is { } id)
            {
                to.WriteString("messageId", id);
            }

            if (data.Find("timestamp").ValueKind == JsonValueKind.Undefined)
            {
                to.Copy("timestamp", root.Find("time"));
            }

            if (IsSegmentEvent(data))
            {
                foreach (var (name, value) in data.Entries())
                {
                    to.Copy(name, value);
                }
            }
            else
            {
                WriteNamed(to, type, data);
            }

            to.WriteEndObject();
        });
    }

    // Detects a complete Segment event, as opposed to bare properties, one of which may also be named "type".
    private static bool IsSegmentEvent(JsonElement data) => data.FindText("event") is not null || data.FindText("type") switch
    {
        null => false,
        "identify" => true,
        "alias" => data.FindText("previousId") is not null,
        _ => data.Find("properties").ValueKind == JsonValueKind.Object,
    };

    // JSON may come as text, or as bytes in base64.
    private static JsonElement ReadData(JsonElement root)
    {
        var data = root.Find("data");
        try
        {
            return root.Find("data_base64") is { ValueKind: JsonValueKind.String } bytes
                ? JsonElement.Parse(bytes.GetBytesFromBase64())
                : data.ValueKind == JsonValueKind.String ? JsonElement.Parse(data.GetString()!) : data;
        }
        catch (Exception error) when (error is JsonException or FormatException)
        {
            return data;
        }
    }

    private void WriteNamed(Utf8JsonWriter to, string? type, JsonElement data)
    {
        var parts = Version().Replace(type ?? "", "").Split('.', '/', ':').TakeLast(MaxParts)
            .Select(part => string.Join(' ', Word().Matches(part).Select(word => word.Value)))
            .Where(part => part.Length > 0).ToArray();
        var name = FindName(parts);
        var last = parts.LastOrDefault()?.Split(' ')[^1].ToLowerInvariant();
        if (name is null && last is ("identify" or "page"))
        {
            to.WriteString("type", last);
        }
        else
        {
            to.WriteString("type", "track");
            to.WriteString("event", name ?? type);
        }

        foreach (var field in _senderFields)
        {
            to.Copy(field, data.Find(field));
        }

        to.Copy("properties", data);
        if (name is null && last == "identify")
        {
            WriteTraits(to, data);
        }
    }

    // A name must start at the start of a part: "purchase-order.cancelled" is not about a customer's order.
    private string? FindName(string[] parts) => Enumerable.Range(0, parts.Length)
        .Select(first => string.Join(' ', parts[first..]).ToLowerInvariant() switch
        {
            "wishlist product added" => "Product Added to Wishlist",
            "wishlist product removed" => "Product Removed from Wishlist",
            _ => string.Join(' ', parts[first..]),
        })
        .FirstOrDefault(vocabulary.Knows);

    // An identify event has no properties, so data without a traits field is used as the traits.
    private static void WriteTraits(Utf8JsonWriter to, JsonElement data)
    {
        if (data.Find("traits").ValueKind != JsonValueKind.Undefined
            || data.Find("context").Find("traits").ValueKind != JsonValueKind.Undefined)
        {
            return;
        }

        to.WriteStartObject("traits");
        foreach (var (name, value) in data.Entries()
            .Where(field => field.Name is not ("messageId" or "timestamp") && !_senderFields.Contains(field.Name)))
        {
            to.Copy(name, value);
        }

        to.WriteEndObject();
    }

    // An id is unique within its source only.
    private static string? MessageId(JsonElement root)
    {
        if (root.FindText("id") is not { Length: > 0 } id)
        {
            return null;
        }

        var qualified = $"{id}@{root.FindText("source")}";
        return qualified.Length <= CleanText.MaxIdLength
            ? qualified
            : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(qualified)));
    }

    // Splits words so that "com.example.order.completed", "shop/OrderCompleted" and "Order Completed" give the same
    // name.
    [GeneratedRegex("[A-Z]?[a-z]+|[A-Z]+(?![a-z])|[0-9]+")]
    private static partial Regex Word();

    [GeneratedRegex(@"[^A-Za-z0-9][vV][0-9.]+\z")]
    private static partial Regex Version();
}
