using System.Text.Json;
using Ecom.Api.Forecasting;

namespace Ecom.Client;

// Suppliers, orders and stock.
public sealed partial class PlanningClient
{
    /// <summary>Lists all suppliers, ordered by id.</summary>
    public IAsyncEnumerable<Supplier> GetSuppliersAsync(CancellationToken cancellation = default) =>
        ReadPagesAsync<Supplier>("v1/suppliers", [], cancellation);

    /// <summary>Replaces a supplier's terms. They apply to its products unless a product overrides them.</summary>
    public Task<Supplier> SetSupplierAsync(
        string supplierId, SupplierRequest terms, CancellationToken cancellation = default) =>
        _requests.SendAsync<Supplier>(
            HttpMethod.Put, $"v1/suppliers/{Uri.EscapeDataString(supplierId)}", terms, cancellation);

    /// <summary>Lists the cost of due orders by supplier, highest value first.</summary>
    public IAsyncEnumerable<SupplierTotal> GetDueBySupplierAsync(CancellationToken cancellation = default) =>
        ReadPagesAsync<SupplierTotal>("v1/reorder-proposals/by-supplier", [], cancellation);

    /// <summary>Gets a product's supply terms, including those inherited from its supplier and the settings.</summary>
    public Task<SupplyResponse> GetSupplyAsync(string productId, CancellationToken cancellation = default) =>
        _requests.SendAsync<SupplyResponse>(HttpMethod.Get, Path(productId, "supply"), null, cancellation);

    /// <summary>Replaces a product's supply terms and returns the effective terms.</summary>
    public Task<SupplyResponse> SetSupplyAsync(
        string productId, SupplyRequest supply, CancellationToken cancellation = default) =>
        _requests.SendAsync<SupplyResponse>(HttpMethod.Put, Path(productId, "supply"), supply, cancellation);

    /// <summary>Stops or resumes the reorder proposals of products and groups. Their supply terms stay.</summary>
    /// <param name="ids">Up to 2,000 ids of products or groups. A group's choice replaces its variants' own.</param>
    /// <param name="restocked">Whether the shop buys them again.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public Task SetRestockedAsync(IEnumerable<string> ids, bool restocked, CancellationToken cancellation = default) =>
        _requests.SendAsync<JsonElement>(HttpMethod.Post, "v1/restocking", new { ids, restocked }, cancellation);

    /// <summary>Lists the products and groups that are marked as not restocked, newest first.</summary>
    public IAsyncEnumerable<NotRestocked> GetNotRestockedAsync(CancellationToken cancellation = default) =>
        ReadPagesAsync<NotRestocked>("v1/restocking", [], cancellation);

    /// <summary>Gets a product's expected stock for each day of the coming year.</summary>
    public Task<ProjectedStock> GetStockProjectionAsync(string productId, CancellationToken cancellation = default) =>
        _requests.SendAsync<ProjectedStock>(HttpMethod.Get, Path(productId, "stock-projection"), null, cancellation);

    /// <summary>Lists each product's stock compared with its expected sales, worst first.</summary>
    /// <param name="state">out_of_stock, low, overstock, unsold, healthy or not_restocked; null for all.</param>
    /// <param name="supplier">The supplier to filter by; null for all.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public IAsyncEnumerable<StockHealth> GetStockHealthAsync(
        string? state = null, string? supplier = null, CancellationToken cancellation = default) =>
        ReadPagesAsync<StockHealth>("v1/stock-health", [("state", state), ("supplier", supplier)], cancellation);
}
