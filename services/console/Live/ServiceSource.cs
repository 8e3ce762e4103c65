using System.Net;
using System.Text.Json;
using Ecom.Hosting.Keys;
using Microsoft.Extensions.Options;

namespace Ecom.Console.Live;

/// <summary>Queries other services for the planning and marketing pages, using the console's own API key.</summary>
internal sealed class ServiceSource(HttpClient http, IConfiguration configuration, IOptions<ApiKeyOptions> keys)
{
    private readonly List<string> _failed = [];

    /// <summary>The paths whose requests timed out or failed.</summary>
    public IReadOnlyList<string> Unanswered => _failed;

    /// <param name="path">The service name, followed by the request path.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <returns>Null if the service does not respond or the resource does not exist.</returns>
    public async Task<T?> ReadAsync<T>(string path, CancellationToken cancellation)
        where T : class =>
        await ReadTextAsync(path, cancellation) is { } text
            ? JsonSerializer.Deserialize<T>(text, JsonSerializerOptions.Web)
            : null;

    /// <inheritdoc cref="ReadAsync" />
    public async Task<string?> ReadTextAsync(string path, CancellationToken cancellation)
    {
        var slash = path.IndexOf('/', StringComparison.Ordinal);
        if (configuration[$"Services:{path[..slash]}"] is not { } address)
        {
            return null;
        }

        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, address.TrimEnd('/') + path[slash..]);
            request.Headers.Add("X-Api-Key", keys.Value.Own ?? "");
            using var response = await http.SendAsync(request, cancellation);
            if (response.IsSuccessStatusCode)
            {
                return await response.Content.ReadAsStringAsync(cancellation);
            }

            if (response.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.UnprocessableEntity)
            {
                return null;
            }
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
        }

        _failed.Add(path);
        return null;
    }
}
