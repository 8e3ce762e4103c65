using Ecom.Api.Forecasting;
using Ecom.Console.Api;

namespace Ecom.Console.Stock;

/// <summary>The requests that several planning pages share.</summary>
internal static class PlanningApi
{
    private const int PageSize = 500;

    /// <summary>Reads every page of a list.</summary>
    public static async Task<List<T>> GetAllAsync<T>(this Resource list, CancellationToken cancellation = default)
    {
        var all = new List<T>();
        ListPage<T> page;
        do
        {
            page = await list.GetPageAsync<T>(all.Count, PageSize, cancellation: cancellation);
            all.AddRange(page.Items);
        }
        while (page.Items.Count == PageSize);
        return all;
    }

    /// <summary>Reads the terms that a product does not inherit, in the form in which they are saved.</summary>
    public static async Task<SupplyTerms> GetOwnTermsAsync(this ServiceApi api, string productId) =>
        await api.Forecasting($"v1/supply?productId={productId}").GetAsync<SupplyTerms[]>() is [var terms]
            ? terms
            : new SupplyTerms();

    public static Task SetRestockedAsync(this ServiceApi api, string[] ids, bool restocked) =>
        api.Forecasting($"v1/restocking").PostAsync(new { ids, restocked });

    public static Task<Purchase> PreviewOrderAsync(this ServiceApi api, string? supplier, IEnumerable<object> lines) =>
        api.Forecasting($"v1/purchasing/preview").QueryAsync<Purchase>(new { supplier, lines });

    public static Resource EditOrder(this ServiceApi api, Purchase order, string action) =>
        api.Forecasting($"v1/purchasing/orders/{order.OrderId}/{action}") with { IsEdit = true };

    public static async Task<SupplierDirectory> GetSuppliersAsync(this ServiceApi api, CancellationToken cancellation)
    {
        var suppliers = await api.Forecasting($"v1/suppliers").GetAllAsync<Supplier>(cancellation);
        return new([.. suppliers.OrderBy(supplier => supplier.Name, StringComparer.OrdinalIgnoreCase)]);
    }
}
