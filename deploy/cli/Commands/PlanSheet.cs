using System.Net;
using System.Net.Http.Headers;
using System.Text.Json.Nodes;

namespace Ecom.Cli.Commands;

/// <summary>Uploads a planning sheet to forecasting unchanged.</summary>
internal static class PlanSheet
{
    /// <returns>The number of accepted lines and the invalid lines.</returns>
    /// <exception cref="SetupException">The service rejects the sheet or does not respond.</exception>
    public static async Task<JsonNode> SendAsync(
        HttpClient http, Uri address, FileInfo file, string? charset, CancellationToken cancellation)
    {
        // Plans replace earlier ones. Market prices are appended.
        var method = address.AbsolutePath.EndsWith("market-prices", StringComparison.Ordinal)
            ? HttpMethod.Post
            : HttpMethod.Put;
        if (!MediaTypeHeaderValue.TryParse(charset is null ? "text/csv" : $"text/csv; charset={charset}", out var type))
        {
            throw new SetupException($"'{charset}' is not the name of a code page, such as windows-1250.");
        }

        using var request = new HttpRequestMessage(method, address) { Content = new StreamContent(file.OpenRead()) };
        request.Content.Headers.ContentType = type;
        try
        {
            using var response = await http.SendAsync(request, cancellation);
            var result = JsonNode.Parse(await response.Content.ReadAsStringAsync(cancellation))!;
            return response.StatusCode == HttpStatusCode.OK
                ? result
                : throw new SetupException($"{file.Name}: {result["detail"] ?? result["title"]}");
        }
        catch (HttpRequestException failure)
        {
            throw new SetupException(
                $"{address} does not answer ({failure.Message}). See ./ecom status and ./ecom logs.", failure);
        }
    }
}
