using Ecom.Api.Forecasting;

namespace Ecom.Client;

// Whole purchase orders and the buying plan.
public sealed partial class PlanningClient
{
    private const string Purchases = "v1/purchasing/orders";

    /// <summary>Lists purchase orders with their lines, newest first.</summary>
    /// <param name="state">placed, partly_received, received or cancelled; null for all.</param>
    /// <param name="supplier">The supplier to filter by; null for all.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public IAsyncEnumerable<Purchase> GetPurchasesAsync(
        string? state = null, string? supplier = null, CancellationToken cancellation = default) =>
        ReadPagesAsync<Purchase>(Purchases, [("state", state), ("supplier", supplier)], cancellation);

    /// <summary>Gets a purchase order by its number or id.</summary>
    public Task<Purchase> GetPurchaseAsync(string number, CancellationToken cancellation = default) =>
        _requests.SendAsync<Purchase>(HttpMethod.Get, $"{Purchases}/{Text(number)}", null, cancellation);

    /// <summary>Places a purchase order. The client's retries cannot place it twice.</summary>
    public Task<Purchase> PlacePurchaseAsync(PurchaseRequest order, CancellationToken cancellation = default) =>
        _requests.SendAsync<Purchase>(
            HttpMethod.Post,
            Purchases,
            order is { OrderId: null, Number: null } ? order with { OrderId = Guid.NewGuid() } : order,
            cancellation);

    /// <summary>Changes a purchase order. Null values and lines that are not sent stay unchanged.</summary>
    public Task<Purchase> ChangePurchaseAsync(
        string number, PurchaseRequest change, CancellationToken cancellation = default) =>
        _requests.SendAsync<Purchase>(HttpMethod.Post, $"{Purchases}/{Text(number)}/change", change, cancellation);

    /// <summary>Records the totals that some lines have received. If any is invalid, none is saved.</summary>
    public Task<Purchase> ReceivePurchaseAsync(
        string number, IReadOnlyList<ReceivedLine> lines, CancellationToken cancellation = default) =>
        _requests.SendAsync<Purchase>(
            HttpMethod.Post, $"{Purchases}/{Text(number)}/received", new { lines }, cancellation);

    /// <summary>Cancels the units of a purchase order that have not arrived.</summary>
    public Task<Purchase> CancelPurchaseAsync(string number, CancellationToken cancellation = default) =>
        _requests.SendAsync<Purchase>(HttpMethod.Post, $"{Purchases}/{Text(number)}/cancel", null, cancellation);

    /// <summary>Gets twelve months of purchases by month and supplier.</summary>
    /// <param name="by">Whether a purchase counts in the month of its "order" or of its "delivery".</param>
    /// <param name="cancellation">Cancels the request.</param>
    public Task<BuyingPlan> GetBuyingPlanAsync(string by = "order", CancellationToken cancellation = default) =>
        _requests.SendAsync<BuyingPlan>(HttpMethod.Get, $"v1/buying-plan?by={Text(by)}", null, cancellation);

    /// <summary>Lists the products of the buying plan, the most urgent first.</summary>
    /// <param name="month">The month of the order, such as 2030-03; null for all twelve.</param>
    /// <param name="supplier">The supplier to filter by; null for all.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public IAsyncEnumerable<ProductBuyingPlan> GetBuyingPlanProductsAsync(
        string? month = null, string? supplier = null, CancellationToken cancellation = default) =>
        ReadPagesAsync<ProductBuyingPlan>(
            "v1/buying-plan/products", [("month", month), ("supplier", supplier)], cancellation);
}
