using Ecom.Forecasting.Api;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Reorders;

/// <summary>Endpoints that report stock-outs, overstock and unsold products.</summary>
internal static class StockHealthEndpoints
{
    public static void MapStockHealth(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/stock-health", GetStockHealth)
            .WithName(nameof(GetStockHealth))
            .WithParameter("search", StockFilter.SearchDescription)
            .WithParameter("sort", StockHealthStore.SortFields.Description)
            .WithSummary("Compares each product's stock with its expected sales, worst first.")
            .WithDescription("`state` is out_of_stock, low, overstock, unsold or healthy; omit it to list all "
                + "products. Overstock means stock for more than 90 days. `format=csv` returns a CSV file.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/stock-health/by-state", GetStockHealthByState)
            .WithName(nameof(GetStockHealthByState))
            .WithSummary("Counts the products and their units in each state of stock health.")
            .WithDescription("A state without products is omitted.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/stock-health/lost-sales", GetLostSales)
            .WithName(nameof(GetLostSales))
            .WithSummary("Estimates the sales that sold-out products lost in a period.")
            .WithDescription("The days for which the shop reported no stock are multiplied by the current forecast "
                + "of daily demand and by the price at the time.")
            .RequireScope(Scopes.Read, Scopes.View);
    }

    private static Task<LostSales> GetLostSales(
        LostSalesReader lost, [AsParameters] TimeRange range, CancellationToken cancellation) =>
        lost.ReadAsync(range, cancellation);

    private static async Task<Ok<List<StockTotal>>> GetStockHealthByState(
        StockHealthStore health, CancellationToken cancellation) =>
        TypedResults.Ok(await health.SumAsync(new StockFilter(), cancellation));

    private static async Task<Results<Ok<IReadOnlyList<StockHealth>>, FileContentHttpResult, ValidationProblem>>
        GetStockHealth(
        StockHealthStore health,
        SupplierStore suppliers,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? state = null,
        string? supplier = null,
        string? search = null,
        string? sort = null,
        string format = CsvFile.Json,
        int? limit = null)
    {
        var problem = ListQuery.Validate(StockHealthStore.States, state, format, paging.Offset, limit)
            ?? await ListQuery.ValidateSupplierAsync(suppliers, supplier, cancellation);
        if (problem is not null)
        {
            return problem;
        }

        var count = ListQuery.MaxRows(format, limit);
        var filter = new StockFilter(state, supplier, search, sort);
        var rows = await paging.PageAsync(
            await health.ReadAsync(filter, paging.Offset, count, cancellation),
            count,
            async () => (await health.SumAsync(filter, cancellation)).Sum(total => total.Products));
        return format == CsvFile.Json ? TypedResults.Ok(rows) : CsvFile.Create(
            "stock-health",
            rows,
            ("supplier", row => row.Supplier),
            ("product", row => row.ProductId),
            ("name", row => row.Name),
            ("state", row => row.State),
            ("stock", row => row.Stock),
            ("underWay", row => row.UnderWay),
            ("expectedPerDay", row => row.ExpectedPerDay),
            ("daysOfCover", row => row.DaysOfCover),
            ("unitsLost", row => row.UnitsLost));
    }
}
