using Ecom.Api.Profiling;

namespace Ecom.Client;

/// <summary>Reads customer profiles and predictions. This class is thread-safe.</summary>
/// <param name="http">A client with a base address, a timeout and an API key with the read scope.</param>
/// <exception cref="EcomRequestException">
/// Thrown by any method if the request is rejected, the customer is not found (404) or the platform is unavailable.
/// </exception>
public sealed partial class CustomerClient(HttpClient http)
{
    private readonly JsonRequests _requests = new(http);

    /// <summary>Gets a customer's activity so far and their segment.</summary>
    public Task<CustomerProfile> GetProfileAsync(string customerId, CancellationToken cancellation = default) =>
        _requests.SendAsync<CustomerProfile>(HttpMethod.Get, Path(customerId, "profile"), null, cancellation);

    /// <summary>Gets the products to offer to a customer next, best first.</summary>
    /// <param name="customerId">The customer.</param>
    /// <param name="count">The number of products, 1 to 10.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <returns>
    /// The products; null if they are currently unavailable or the customer has opted out of profiling.
    /// </returns>
    public async Task<IReadOnlyList<NextProduct>?> GetNextProductsAsync(
        string customerId, int count = 3, CancellationToken cancellation = default)
    {
        var response = await _requests.SendAsync<CustomerProfile>(
            HttpMethod.Get, Path(customerId, $"profile?nextProducts={count}"), null, cancellation);
        return response.NextProducts;
    }

    /// <summary>
    /// Predicts whether and when a customer will order, and how much they will spend.
    /// </summary>
    public Task<PredictionResponse> GetPredictionsAsync(string customerId, CancellationToken cancellation = default) =>
        _requests.SendAsync<PredictionResponse>(HttpMethod.Get, Path(customerId, "predictions"), null, cancellation);

    /// <summary>
    /// Gets a customer's expected one-year value. Unavailable for the buyers of a shop with few customers.
    /// </summary>
    public Task<LifetimeResponse> GetLifetimeAsync(string customerId, CancellationToken cancellation = default) =>
        _requests.SendAsync<LifetimeResponse>(HttpMethod.Get, Path(customerId, "lifetime"), null, cancellation);

    private static string Path(string customerId, string what) =>
        $"v1/customers/{Uri.EscapeDataString(customerId)}/{what}";
}
