namespace Ecom.Client;

// Suppliers, orders and stock.
public sealed partial class PlanningClient
{
    /// <summary>Suppliers by id, page after page.</summary>
    public IAsyncEnumerable<ShopSupplier> GetSuppliersAsync(CancellationToken cancellation = default) =>
        ReadPagesAsync<ShopSupplier>("v1/suppliers", [], cancellation);

    /// <summary>Sets all of a supplier's terms. They hold for its products, unless these have their own.</summary>
    public Task<ShopSupplier> SetSupplierAsync(
        string supplierId, SupplierTerms terms, CancellationToken cancellation = default) =>
        _requests.SendAsync<ShopSupplier>(
            HttpMethod.Put, $"v1/suppliers/{Uri.EscapeDataString(supplierId)}", terms, cancellation);

    /// <summary>What the orders that are due cost, by supplier, the greatest value first, page after page.</summary>
    public IAsyncEnumerable<DueWithSupplier> GetDueBySupplierAsync(CancellationToken cancellation = default) =>
        ReadPagesAsync<DueWithSupplier>("v1/reorder-proposals/by-supplier", [], cancellation);

    /// <summary>How a product is bought, with what follows from its supplier and the settings filled in.</summary>
    public Task<ProductSupply> GetSupplyAsync(string productId, CancellationToken cancellation = default) =>
        _requests.SendAsync<ProductSupply>(HttpMethod.Get, Path(productId, "supply"), null, cancellation);

    /// <summary>Sets all of how a product is bought, and returns what holds now.</summary>
    /// <remarks>Give only the product's own terms: what was read has those of its supplier filled in.</remarks>
    public Task<ProductSupply> SetSupplyAsync(
        string productId, ProductSupply supply, CancellationToken cancellation = default) =>
        _requests.SendAsync<ProductSupply>(HttpMethod.Put, Path(productId, "supply"), supply, cancellation);

    /// <summary>What was ordered, newest first, page after page.</summary>
    /// <param name="state">placed, partly_received, received or cancelled; null for all.</param>
    /// <param name="supplier">Only orders placed with it; null for all.</param>
    /// <param name="cancellation">Stops waiting.</param>
    public IAsyncEnumerable<SupplierOrder> GetPurchaseOrdersAsync(
        string? state = null, string? supplier = null, CancellationToken cancellation = default) =>
        ReadPagesAsync<SupplierOrder>("v1/purchase-orders", [("state", state), ("supplier", supplier)], cancellation);

    /// <summary>Records an order without a proposal; it counts as stock until it has come.</summary>
    /// <remarks>Sent once. If there is no answer, look at the orders before you place it again.</remarks>
    public Task<SupplierOrder> PlacePurchaseOrderAsync(
        NewSupplierOrder order, CancellationToken cancellation = default) =>
        _requests.PostOnceAsync<SupplierOrder>("v1/purchase-orders", order, cancellation);

    /// <summary>Reports what has arrived of an order. Send the new stock first.</summary>
    /// <param name="orderId">The order, or the proposal that was accepted.</param>
    /// <param name="quantity">All units so far: reporting it twice changes nothing.</param>
    /// <param name="cancellation">Stops waiting.</param>
    public Task<SupplierOrder> ReceivePurchaseOrderAsync(
        Guid orderId, int quantity, CancellationToken cancellation = default) =>
        _requests.SendAsync<SupplierOrder>(
            HttpMethod.Post, $"v1/purchase-orders/{orderId}/received", new { quantity }, cancellation);

    /// <summary>Stock compared with expected sales, worst first, page after page.</summary>
    /// <param name="state">out_of_stock, low, overstock, unsold or healthy; null for all.</param>
    /// <param name="supplier">Only of products bought from it; null for all.</param>
    /// <param name="cancellation">Stops waiting.</param>
    public IAsyncEnumerable<StockHealth> GetStockHealthAsync(
        string? state = null, string? supplier = null, CancellationToken cancellation = default) =>
        ReadPagesAsync<StockHealth>("v1/stock-health", [("state", state), ("supplier", supplier)], cancellation);
}
