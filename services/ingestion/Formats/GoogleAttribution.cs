using System.Runtime.InteropServices;
using System.Text.Json;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Formats;

/// <summary>Translates the campaign and page parameters of Google Analytics 4 into Segment's context.</summary>
internal static class GoogleAttribution
{
    // A value is copied once for each item of its event.
    private const int MaxBytes = 4096;

    // Tags send the long names; the event "campaign_details" has the short ones.
    private static readonly (string Field, string LongName, string ShortName)[] _campaign =
    [
        ("name", "campaign_name", "campaign"), ("source", "campaign_source", "source"),
        ("medium", "campaign_medium", "medium"), ("term", "campaign_term", "term"),
        ("content", "campaign_content", "content"),
    ];

    private static readonly (string Field, string Parameter)[] _page =
        [("url", "page_location"), ("referrer", "page_referrer")];

    /// <summary>Writes <c>campaign</c> and <c>page</c> into the open context.</summary>
    public static void Write(Utf8JsonWriter to, JsonElement parameters)
    {
        WriteObject(to, "campaign", CampaignFields(parameters), parameters);
        WriteObject(to, "page", _page, parameters);
    }

    /// <summary>The parameters of a request that cannot be copied.</summary>
    public static IEnumerable<Rejection> Ignored(JsonElement request) =>
        (from one in request.Find("events").EnumerateArray()
         let parameters = one.Find("params")
         from pair in CampaignFields(parameters).Concat(_page)
         let value = parameters.Find(pair.Parameter)
         where value.IsFilled() && !IsValid(value)
         select pair.Parameter)
        .Distinct()
        .Select(name => new Rejection(
            Reasons.PropertyNotKept, $"$.events[*].params.{name}", $"expected a text of at most {MaxBytes} bytes"));

    private static IEnumerable<(string Field, string Parameter)> CampaignFields(JsonElement parameters)
    {
        // By themselves, "term" and "content" are ordinary names of custom parameters.
        var hasShortNames = _campaign.Take(3).Any(part => parameters.Find(part.ShortName).IsFilled());
        return _campaign.Select(part =>
            (part.Field, hasShortNames && !parameters.Find(part.LongName).IsFilled() ? part.ShortName : part.LongName));
    }

    private static void WriteObject(
        Utf8JsonWriter to, string name, IEnumerable<(string Field, string Parameter)> fields, JsonElement parameters)
    {
        to.WriteStartObject(name);
        foreach (var (field, parameter) in fields)
        {
            if (parameters.Find(parameter) is var value && IsValid(value))
            {
                to.Copy(field, value);
            }
        }

        to.WriteEndObject();
    }

    private static bool IsValid(JsonElement value) =>
        value.ValueKind is JsonValueKind.String or JsonValueKind.Number
        && JsonMarshal.GetRawUtf8Value(value).Length <= MaxBytes;
}
