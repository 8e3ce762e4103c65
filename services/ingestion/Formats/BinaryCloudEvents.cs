namespace Ecom.Ingestion.Formats;

/// <summary>The binary mode of CloudEvents over HTTP: attributes are headers, and the body is the data.</summary>
internal static class BinaryCloudEvents
{
    private const string HeaderPrefix = "ce-";

    /// <summary>Whether a request carries one event whose attributes are headers.</summary>
    public static bool IsBinary(HttpRequest request) => request.Headers.ContainsKey("ce-type");

    /// <summary>Builds the event's JSON from a request in binary mode.</summary>
    public static ReadOnlyMemory<byte> ToJson(HttpRequest request, ReadOnlyMemory<byte> data) => RawJson.Write(to =>
    {
        to.WriteStartObject();
        foreach (var (name, value) in request.Headers)
        {
            if (name.StartsWith(HeaderPrefix, StringComparison.OrdinalIgnoreCase))
            {
                to.WriteString(
                    name[HeaderPrefix.Length..].ToLowerInvariant(), Uri.UnescapeDataString(value.ToString()));
            }
        }

        to.WritePropertyName("data");
        to.WriteRawValue(data.Span, skipInputValidation: true);
        to.WriteEndObject();
    });
}
