using System.Net;

namespace Ecom.Console.Health;

/// <summary>Reads the health and metrics that services publish without a key.</summary>
internal sealed class ServiceProbe(IHttpClientFactory clients, IConfiguration configuration)
{
    public static TimeSpan Timeout { get; } = TimeSpan.FromSeconds(5);

    /// <summary>Returns the service's address, or null if it is not configured.</summary>
    public string? GetAddress(string service) =>
        configuration[$"Services:{service.Replace("-", "", StringComparison.Ordinal)}"]?.TrimEnd('/');

    /// <summary>Returns the body of the response, or null if the service does not respond.</summary>
    public async Task<string?> ReadAsync(string service, string path, CancellationToken cancellation)
    {
        if (GetAddress(service) is not { } address)
        {
            return null;
        }

        try
        {
            var http = clients.CreateClient(nameof(ServiceProbe));
            using var response = await http.GetAsync($"{address}/{path}", cancellation);

            // A service that is not ready says why in a 503 response.
            return response.StatusCode is HttpStatusCode.OK or HttpStatusCode.ServiceUnavailable
                ? await response.Content.ReadAsStringAsync(cancellation)
                : null;
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            return null;
        }
    }
}
