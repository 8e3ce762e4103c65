namespace Ecom.Profiling.Profiles;

/// <summary>Gets the products to offer a customer next, from the recommendation service's e-mail placement.</summary>
internal sealed class NextProducts(IHttpClientFactory clients)
{
    /// <summary>The name of the service in the configuration.</summary>
    public const string Service = "Recommendation";

    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(2);

    /// <summary>Returns products for a staff preview, which metrics do not count as impressions.</summary>
    /// <returns>Null if the recommendation service does not respond in time.</returns>
    public async Task<IReadOnlyList<NextProduct>?> TryPreviewAsync(
        string customerId, int count, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(_timeout);
        try
        {
            return (await RequestAsync(customerId, $"&count={count}&preview=true", limit.Token)).Items;
        }
        catch (Exception error) when (error is not InvalidOperationException
            && !cancellation.IsCancellationRequested)
        {
            // The service is down or too slow, or its circuit breaker is open.
            return null;
        }
    }

    /// <summary>Returns the product for an e-mail, with the id used to attribute clicks.</summary>
    /// <returns>Null if there is nothing to offer.</returns>
    /// <exception cref="HttpRequestException">The recommendation service does not respond.</exception>
    public async Task<NextProduct?> FindAsync(string customerId, CancellationToken cancellation)
    {
        var response = await RequestAsync(customerId, "&count=1", cancellation);
        return response.Items.Count == 0
            ? null
            : response.Items[0] with { RecommendationId = response.RecommendationId };
    }

    private async Task<Response> RequestAsync(string customerId, string query, CancellationToken cancellation) =>
        (await clients.CreateClient(Service).GetFromJsonAsync<Response>(
            $"v1/recommendations?placement=email&customerId={Uri.EscapeDataString(customerId)}{query}", cancellation))!;

    private sealed record Response(string RecommendationId, IReadOnlyList<NextProduct> Items);
}
