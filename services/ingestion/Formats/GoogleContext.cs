using System.Text.Json;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Formats;

/// <summary>
/// Translates the IP address, location and device of a Google Analytics 4 request to the context of its events.
/// </summary>
internal static class GoogleContext
{
    public const string Ip = "ip_override";
    public const string UserAgent = "user_agent";

    // The city is the visitor's current location and must not replace the city of the customer's address.
    private static readonly (string Part, string Kept) _location = ("user_location", "country_id");
    private static readonly (string Part, string Kept) _device = ("device", "category");

    /// <summary>Writes the context into the open event, whose parameters take precedence over the request.</summary>
    public static void Write(Utf8JsonWriter to, JsonElement request, JsonElement parameters)
    {
        to.WriteStartObject("context");
        to.Copy("ip", parameters.Shared(Ip).Or(request.Shared(Ip)));
        to.Copy("userAgent", parameters.Shared(UserAgent).Or(request.Shared(UserAgent)));
        to.Copy("sessionId", parameters.Shared("session_id"));
        to.Copy("country", request.Find(_location.Part).Shared(_location.Kept));
        GoogleAttribution.Write(to, parameters);
        to.WriteStartObject("device");
        to.Copy("category", request.Find(_device.Part).Shared(_device.Kept));
        to.WriteEndObject();
        to.WriteEndObject();
    }

    /// <summary>Returns the parts of a request that have no place in an event and are ignored.</summary>
    public static IReadOnlyList<Rejection> FindIgnored(JsonElement request) =>
    [
        .. from read in new[] { _location, _device }
           let value = request.Find(read.Part)
           where value.ValueKind == JsonValueKind.Object
               ? value.Entries().Any(field => field.Name != read.Kept && field.Value.IsFilled())
               : value.IsFilled()
           select new Rejection(Reasons.PropertyNotKept, $"$.{read.Part}", $"only its field {read.Kept} is kept"),
        .. GoogleAttribution.Ignored(request),
    ];
}
