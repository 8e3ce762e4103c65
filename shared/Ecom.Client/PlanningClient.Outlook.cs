using Ecom.Api.Forecasting;

namespace Ecom.Client;

public sealed partial class PlanningClient
{
    /// <summary>Gets twelve months of demand for one product, group or category, or else for the whole shop.</summary>
    /// <param name="by">The length of a period: day, week or month.</param>
    /// <param name="productId">The product.</param>
    /// <param name="group">The group of variants.</param>
    /// <param name="category">The category, including its subcategories.</param>
    /// <param name="pastDays">The number of days of past sales to include.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public Task<OutlookResponse> GetOutlookAsync(
        string by = "month",
        string? productId = null,
        string? group = null,
        string? category = null,
        int pastDays = 0,
        CancellationToken cancellation = default)
    {
        var query = Query(
            ("by", by), ("productId", productId), ("group", group), ("category", category), ("pastDays", pastDays));
        return _requests.SendAsync<OutlookResponse>(HttpMethod.Get, $"v1/outlook?{query}", null, cancellation);
    }
}
