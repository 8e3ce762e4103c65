using Ecom.Forecasting.Api;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Reorders;

/// <summary>Endpoints that report stock-outs, overstock and unsold products.</summary>
internal static class StockHealthEndpoints
{
    public static void MapStockHealth(this IEndpointRouteBuilder app) =>
        app.MapGet("/v1/stock-health", GetStockHealth)
            .WithName(nameof(GetStockHealth))
            .WithSummary("Stock compared with expected sales, worst first. state: out_of_stock, low, overstock, unsold "
                + "or healthy; none means all. format=csv gives a file for spreadsheets.")
            .WithDescription("overstock is stock for more than 90 days.")
            .RequireScope(Scopes.Read);

    private static async Task<Results<Ok<IReadOnlyList<StockHealth>>, FileContentHttpResult, ValidationProblem>>
        GetStockHealth(
        StockHealthStore health,
        SupplierStore suppliers,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? state = null,
        string? supplier = null,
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
        var rows = paging.Page(await health.ReadAsync(state, supplier, paging.Offset, count, cancellation), count);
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
