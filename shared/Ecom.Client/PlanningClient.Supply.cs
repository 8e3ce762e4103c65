using System.Text.Json;

namespace Ecom.Client;

// Suppliers, orders and stock.
public sealed partial class PlanningClient
{
    /// <summary>Lists all suppliers, ordered by id.</summary>
    public IAsyncEnumerable<ShopSupplier> GetSuppliersAsync(CancellationToken cancellation = default) =>
        ReadPagesAsync<ShopSupplier>("v1/suppliers", [], cancellation);

    /// <summary>Replaces a supplier's terms. They apply to its products unless a product overrides them.</summary>
    public Task<ShopSupplier> SetSupplierAsync(
        string supplierId, SupplierTerms terms, CancellationToken cancellation = default) =>
        _requests.SendAsync<ShopSupplier>(
            HttpMethod.Put, $"v1/suppliers/{Uri.EscapeDataString(supplierId)}", terms, cancellation);

    /// <summary>Lists the cost of due orders by supplier, highest value first.</summary>
    public IAsyncEnumerable<DueWithSupplier> GetDueBySupplierAsync(CancellationToken cancellation = default) =>
        ReadPagesAsync<DueWithSupplier>("v1/reorder-proposals/by-supplier", [], cancellation);

    /// <summary>Gets a product's supply terms, including those inherited from its supplier and the settings.</summary>
    public Task<ProductSupply> GetSupplyAsync(string productId, CancellationToken cancellation = default) =>
        _requests.SendAsync<ProductSupply>(HttpMethod.Get, Path(productId, "supply"), null, cancellation);

    /// <summary>Replaces a product's supply terms and returns the effective terms.</summary>
    /// <remarks>
    /// Send only the product's own terms. Terms returned by the platform include those inherited from the supplier.
    /// </remarks>
    public Task<ProductSupply> SetSupplyAsync(
        string productId, ProductSupply supply, CancellationToken cancellation = default) =>
        _requests.SendAsync<ProductSupply>(HttpMethod.Put, Path(productId, "supply"), supply, cancellation);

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
