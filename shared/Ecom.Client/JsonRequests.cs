using System.Net;
using Ecom.Api;

namespace Ecom.Client;

/// <summary>Sends JSON requests for callers that are not latency-sensitive.</summary>
internal sealed class JsonRequests(HttpClient http)
{
    /// <summary>Marks a request that is not idempotent and must not be retried.</summary>
    public static HttpRequestOptionsKey<bool> Once { get; } = new("Ecom.Once");

    /// <exception cref="EcomRequestException">
    /// The request was rejected, the resource was not found (404) or the platform is unavailable.
    /// </exception>
    public Task<T> SendAsync<T>(HttpMethod method, string path, object? body, CancellationToken cancellation) =>
        SendAsync<T>(method, path, body, once: false, cancellation);

    /// <summary>
    /// Sends a POST request without retries, because an attempt whose response was lost may have succeeded.
    /// </summary>
    /// <exception cref="EcomRequestException">
    /// The request was rejected, the resource was not found (404) or the platform is unavailable.
    /// </exception>
    public Task<T> PostOnceAsync<T>(string path, object body, CancellationToken cancellation) =>
        SendAsync<T>(HttpMethod.Post, path, body, once: true, cancellation);

    private async Task<T> SendAsync<T>(
        HttpMethod method, string path, object? body, bool once, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(method, path)
        {
            Content = body is null ? null : JsonContent.Create(body, options: ApiJson.Options),
        };
        request.Options.Set(Once, once);
        HttpResponseMessage response;
        try
        {
            response = await http.SendAsync(request, cancellation);
        }
        catch (Exception error) when (!cancellation.IsCancellationRequested)
        {
            throw new EcomRequestException(0, "The platform does not answer", error.Message, error);
        }

        using (response)
        {
            return response.StatusCode == HttpStatusCode.NoContent ? default!
                : response.IsSuccessStatusCode
                    ? (await response.Content.ReadFromJsonAsync<T>(ApiJson.Options, cancellation))!
                : throw await EcomRequestException.FromResponseAsync(response, cancellation);
        }
    }
}
