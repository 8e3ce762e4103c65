using System.Net;
using System.Text.Json.Nodes;
using Ecom.Console.Api;

namespace Ecom.Console.SampleShop;

/// <summary>Calls Ecom from the shop's server, with its secret key.</summary>
internal sealed class EcomConnection(
    string key, IHttpClientFactory clients, IConfiguration configuration, TimeProvider clock)
{
    private const int PageSize = 500;
    private const int MaxProducts = 5_000;

    /// <summary>Returns the products on sale. A real shop reads them from its own database.</summary>
    public async Task<ShopProduct[]> ListProductsAsync(CancellationToken cancellation)
    {
        var products = new List<ShopProduct>();
        for (var skip = 0; skip == products.Count && skip < MaxProducts; skip += PageSize)
        {
            products.AddRange(await SendAsync<ShopProduct[]>(
                "ingestion", $"/v1/products?limit={PageSize}&cursor={skip}", null, cancellation));
        }

        return [.. products.Where(product => product.IsOnSale(clock.GetUtcNow()))];
    }

    public Task<JsonNode> AssessAsync(object payment, CancellationToken cancellation) =>
        SendAsync<JsonNode>("fraud", "/v1/assess", payment, cancellation);

    public Task TrackAsync(object shopEvent, CancellationToken cancellation) =>
        SendAsync<JsonNode>("ingestion", "/v1/track", shopEvent, cancellation);

    private async Task<T> SendAsync<T>(string service, string path, object? body, CancellationToken cancellation)
    {
        var address = configuration[$"Services:{service}"]?.TrimEnd('/') ?? throw ApiException.Unavailable(service);
        using var request = new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, address + path);
        request.Headers.Add("X-Api-Key", key);
        request.Content = body is null ? null : JsonContent.Create(body);
        try
        {
            using var response = await clients.CreateClient(nameof(ServiceApi)).SendAsync(request, cancellation);
            return response.IsSuccessStatusCode
                ? (await response.Content.ReadFromJsonAsync<T>(cancellation))!
                : throw new ApiException(
                    HttpStatusCode.BadGateway, $"The {service} service responded with {(int)response.StatusCode}.");
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            throw ApiException.Unavailable(service);
        }
    }
}
