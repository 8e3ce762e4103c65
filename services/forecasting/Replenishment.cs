using Ecom.Forecasting.Endpoints;
using Ecom.Forecasting.Jobs;
using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting;

/// <summary>Registers the replenishment features: stock, suppliers and reorder proposals.</summary>
internal static class Replenishment
{
    public static void AddReplenishment(this IServiceCollection services)
    {
        services.AddSingleton<StockStore>();
        services.AddSingleton<SupplyStore>();
        services.AddSingleton<SupplierStore>();
        services.AddSingleton<SupplierTotals>();
        services.AddSingleton<ReorderStore>();
        services.AddSingleton<OrderQuantities>();
        services.AddSingleton<PurchaseOrderStore>();
        services.AddSingleton<StockHealthStore>();
        services.AddHostedService<ReorderJob>();
        services.AddHostedService<StockJob>();
    }

    public static void MapReplenishment(this IEndpointRouteBuilder app)
    {
        app.MapReorders();
        app.MapPurchaseOrders();
        app.MapSupply();
        app.MapSuppliers();
        app.MapSupplierTotals();
        app.MapStock();
        app.MapStockHealth();
    }
}
