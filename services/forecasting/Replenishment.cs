using Ecom.Forecasting.BuyingPlans;
using Ecom.Forecasting.Purchasing;
using Ecom.Forecasting.Reorders;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;

namespace Ecom.Forecasting;

/// <summary>Registers the replenishment features: stock, suppliers and reorder proposals.</summary>
internal static class Replenishment
{
    public static void AddReplenishment(this IServiceCollection services)
    {
        services.AddSingleton<StockStore>();
        services.AddSingleton<SupplyStore>();
        services.AddSingleton<RestockingStore>();
        services.AddSingleton<SupplierStore>();
        services.AddSingleton<PurchaseReader>();
        services.AddSingleton<PurchaseStore>();
        services.AddSingleton<PurchaseEditor>();
        services.AddSingleton<BuyingHistoryReader>();
        services.AddSingleton<FutureOrderCache>();
        services.AddSingleton<BuyingPlanner>();
        services.AddSingleton<SupplierTotalReader>();
        services.AddSingleton<ProductStockReader>();
        services.AddSingleton<ReorderStore>();
        services.AddSingleton<ProposalStore>();
        services.AddSingleton<StockHealthStore>();
        services.AddSingleton<LostSalesReader>();
        services.AddSingleton<ServiceLevelReader>();
        services.AddHostedService<ReorderJob>();
        services.AddHostedService<StockJob>();
        services.AddHostedService<UnitCostJob>();
    }

    public static void MapReplenishment(this IEndpointRouteBuilder app)
    {
        app.MapReorders();
        app.MapRestocking();
        app.MapPurchases();
        app.MapBuyingPlan();
        app.MapSupply();
        app.MapSuppliers();
        app.MapSupplierTotals();
        app.MapStock();
        app.MapProjections();
        app.MapStockHealth();
    }
}
