using System.Net;
using System.Security.Authentication;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Ecom.Cli.Services;

/// <summary>Explains why a request to a service failed. Each text continues a sentence that names the URL.</summary>
internal static class HttpFailure
{
    private const int MaxLength = 1_000;

    /// <summary>Returns whether TLS could not be agreed on, which a retry does not change.</summary>
    public static bool IsTls(Exception error) => error.InnerException is AuthenticationException;

    /// <summary>Returns whether a response comes from something other than a service, such as a proxy.</summary>
    public static bool IsForeign(HttpResponseMessage response) =>
        response.Content.Headers.ContentType?.MediaType?.EndsWith("json", StringComparison.Ordinal) == false;

    /// <summary>Explains a request that received no response.</summary>
    public static string Describe(Exception error) => error.InnerException switch
    {
        AuthenticationException { InnerException: AuthenticationException } outer => Describe(outer),
        AuthenticationException tls when tls.Message.Contains("certificate", StringComparison.Ordinal) =>
            $"has a certificate that is not trusted ({tls.Message}). Check its host name and expiry date. For a "
            + "private CA, set SSL_CERT_FILE to the CA's PEM file, or add the CA to the keychain on macOS.",
        AuthenticationException tls => $"does not accept TLS ({tls.Message}). Check the URL's scheme and port.",
        _ => $"does not answer ({error.Message}).",
    };

    /// <summary>Explains a response that is an error, or that is not the expected JSON.</summary>
    public static async Task<string> DescribeAsync(HttpResponseMessage response, CancellationToken cancellation)
    {
        var status = (int)response.StatusCode;
        if (status is >= 300 and < 400)
        {
            return $"redirects to {$"{response.Headers.Location}".Split('?')[0]}. Use the service's final URL.";
        }

        if (!response.IsSuccessStatusCode && await ReadProblemAsync(response, cancellation) is { } problem)
        {
            return $"says {status}: {problem}";
        }

        return $"says {status}, but this is not a response of Ecom. " + response.StatusCode switch
        {
            HttpStatusCode.RequestEntityTooLarge => "Let the proxy accept request bodies of at least 5 MB.",
            HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => "A proxy may be blocking the request.",
            >= HttpStatusCode.InternalServerError => "A proxy may be unable to reach the service.",
            _ => "Check the URL and the proxy's routes.",
        };
    }

    private static async Task<string?> ReadProblemAsync(HttpResponseMessage response, CancellationToken cancellation)
    {
        try
        {
            var problem = JsonNode.Parse(await response.Content.ReadAsByteArrayAsync(cancellation)) as JsonObject;
            var text = problem?["errors"] is JsonObject errors
                ? string.Join(' ', errors.Select(one => $"{one.Key}: {(one.Value as JsonArray)?.FirstOrDefault()}"))
                : (problem?["detail"] ?? problem?["title"])?.ToString();

            // The text must not control the terminal.
            return text is null ? null : string.Concat(text.Take(MaxLength).Select(c => char.IsControl(c) ? ' ' : c));
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
