using System.Text.Json;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Formats;

/// <summary>Address, place and device of a request of Google Analytics 4 → the context of its events.</summary>
internal static class GoogleContext
{
    public const string Ip = "ip_override";
    public const string UserAgent = "user_agent";

    // The city is where the visitor is at the moment: it must not replace that of the customer's address.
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

    /// <summary>The parts of a request that say more than an event has room for.</summary>
    public static IReadOnlyList<Rejection> NotKept(JsonElement request) =>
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
