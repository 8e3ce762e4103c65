using System.Text.Json;
using Ecom.Api.Forecasting;

namespace Ecom.Client;

public sealed partial class PlanningClient
{
    /// <summary>Lists price advice for a category or the whole shop, highest expected gain first.</summary>
    public IAsyncEnumerable<PriceAdvice> GetPriceAdviceAsync(
        string? category = null, CancellationToken cancellation = default) =>
        ReadPagesAsync<PriceAdvice>("v1/price-advice", [("category", category)], cancellation);

    /// <summary>Plans the advised prices of up to 2,000 products. Advice to keep or test a price is skipped.</summary>
    /// <param name="advice">The advice to accept, for all of its variants.</param>
    /// <param name="firstDay">The day from which the shop charges the prices.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public Task AcceptPriceAdviceAsync(
        IEnumerable<PriceAdvice> advice, DateOnly firstDay, CancellationToken cancellation = default)
    {
        var prices = advice.Where(one => one.AdvisedPrice != one.Price)
            .SelectMany(one => one.ProductIds, (one, id) => (id, one.AdvisedPrice)).Distinct().ToDictionary();
        return prices.Count == 0 ? Task.CompletedTask : _requests.SendAsync<JsonElement>(
            HttpMethod.Post, "v1/planned-prices", new { firstDay, prices }, cancellation);
    }
}
