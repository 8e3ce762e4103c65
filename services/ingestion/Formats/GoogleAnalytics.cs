using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.Json;
using Ecom.Features;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Formats;

/// <summary>Translates Google Analytics 4 Measurement Protocol requests to events in Segment's format.</summary>
internal static class GoogleAnalytics
{
    private const string PageView = "page_view";
    private const long LastMicrosecond = 253_402_300_799_999_999;

    /// <summary>Translates the events of a request.</summary>
    /// <param name="body">The request.</param>
    /// <param name="max">
    /// The maximum number of events. One more is returned to show that the limit is exceeded.
    /// </param>
    /// <exception cref="JsonException">The body is not such a request.</exception>
    public static Batch Translate(ReadOnlyMemory<byte> body, int max)
    {
        try
        {
            return TranslateAll(body, max);
        }
        catch (InvalidOperationException error)
        {
            throw new JsonException("The name of a field is not valid text.", error);
        }
    }

    private static Batch TranslateAll(ReadOnlyMemory<byte> body, int max)
    {
        using var document = JsonDocument.Parse(body);
        var root = document.RootElement;
        if (root.Find("events").ValueKind != JsonValueKind.Array)
        {
            throw new JsonException("The array \"events\" is missing.");
        }

        // Google's events have no ids. A repeated request that has timestamps is recognized by its hash.
        var isTimed = HasTime(root) || (root.Find("events") is var all && all.GetArrayLength() > 0
            && all.EnumerateArray().All(HasTime));
        var request = isTimed ? Convert.ToHexStringLower(SHA256.HashData(body.Span))[..32] : null;
        var events = root.Find("events").EnumerateArray()
            .SelectMany(one => GoogleParameters.GetProducts(one).Select(product => (one, product)))
            .Take(max + 1)
            .Select((pair, i) => RawJson.Write(to => WriteEvent(
                to, root, pair.one, pair.product, request is null ? null : $"{request}-{i}")));
        if (GoogleUser.HasUserData(root))
        {
            events = events.Append(
                RawJson.Write(to => WriteIdentify(to, root, request is null ? null : $"{request}-user")));
        }

        return new Batch([.. events], null, null) { Ignored = GoogleContext.FindIgnored(root) };
    }

    private static bool HasTime(JsonElement part) => part.Find("timestamp_micros").ValueKind != JsonValueKind.Undefined;

    private static void WriteIdentify(Utf8JsonWriter to, JsonElement request, string? messageId)
    {
        to.WriteStartObject();
        to.WriteString("type", "identify");
        WriteEnvelope(to, request, one: default, messageId);
        GoogleUser.Write(to, request);
        to.WriteEndObject();
    }

    private static void WriteEvent(
        Utf8JsonWriter to, JsonElement request, JsonElement one, JsonElement product, string? messageId)
    {
        var name = one.FindText("name");
        var parameters = one.Find("params");
        to.WriteStartObject();
        to.WriteString("type", name == PageView ? "page" : "track");
        if (name is not null && name != PageView)
        {
            to.WriteString("event", StandardEvents.GoogleNames.GetValueOrDefault(name, name));
        }

        WriteEnvelope(to, request, one, messageId);
        to.WriteStartObject("properties");
        if (product.ValueKind == JsonValueKind.Undefined)
        {
            GoogleParameters.Write(to, parameters, isOrder: name is "purchase" or "refund");
        }
        else
        {
            to.Copy("currency", parameters.Shared("currency"));
            GoogleParameters.WriteItem(to, product);
        }

        to.WriteEndObject();
        to.WriteEndObject();
    }

    private static void WriteEnvelope(Utf8JsonWriter to, JsonElement request, JsonElement one, string? messageId)
    {
        if (messageId is not null)
        {
            to.WriteString("messageId", messageId);
        }

        to.Copy("userId", request.Shared("user_id"));
        to.Copy("anonymousId", request.Shared("client_id").Or(request.Shared("app_instance_id")));
        WriteTime(to, one.Shared("timestamp_micros").Or(request.Shared("timestamp_micros")));
        GoogleContext.Write(to, request, one.Find("params"));
    }

    private static void WriteTime(Utf8JsonWriter to, JsonElement microseconds)
    {
        if (microseconds.ValueKind == JsonValueKind.Undefined)
        {
            return;
        }

        // An invalid time is passed on unchanged for the reader to reject.
        var digits = JsonMarshal.GetRawUtf8Value(microseconds).Trim((byte)'"');
        if (long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var micros)
            && micros <= LastMicrosecond)
        {
            to.WriteString("timestamp", DateTimeOffset.UnixEpoch.AddTicks(micros * TimeSpan.TicksPerMicrosecond));
        }
        else
        {
            to.Copy("timestamp", microseconds);
        }
    }
}
