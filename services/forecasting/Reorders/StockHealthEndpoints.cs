using System.Globalization;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Forecasting.Reorders;

/// <summary>Endpoints that report stock-outs, overstock and unsold products.</summary>
internal static class StockHealthEndpoints
{
    public static void MapStockHealth(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/service-level", GetServiceLevel)
            .WithSummary("Returns the achieved service level, and what the next point would cost in stock.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/stock-health", GetStockHealth)
            .DescribeSelection()
            .WithParameter("sort", StockHealthStore.SortFields.Description)
            .WithSummary("Compares each product's stock with its expected sales, worst first.")
            .WithDescription("`state` is out_of_stock, low, overstock, unsold, healthy or not_restocked; omit it to "
                + "list all products. Overstock means stock for more than 90 days, unless the excess is worth "
                + "little. `format=csv` returns a "
                + "CSV file.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/stock-health/by-state", GetStockHealthByState)
            .DescribeSelection()
            .WithSummary("Adds up the products, units and money in each state of stock health.")
            .WithDescription("A state without products is omitted.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/stock-health/lost-sales", GetLostSales)
            .WithSummary("Estimates the sales that sold-out products lost in a period.")
            .WithDescription("The days for which the shop reported no stock are multiplied by the current forecast "
                + "of daily demand and by the price at the time.")
            .RequireScope(Scopes.Read, Scopes.View);
    }

    private static RouteHandlerBuilder DescribeSelection(this RouteHandlerBuilder route) => route
        .WithParameter("search", TextSearch.ProductDescription)
        .WithParameter("abcClass", "The ABC class: A, B or C.")
        .WithParameter("late", "Whether the product has an overdue purchase order.");

    private static Task<LostSales> GetLostSales(
        LostSalesReader lost, [AsParameters] TimeRange range, CancellationToken cancellation) =>
        lost.ReadAsync(range, cancellation);

    private static async Task<Ok<ServiceLevelReport>> GetServiceLevel(
        ServiceLevelReader levels, CancellationToken cancellation) =>
        TypedResults.Ok(await levels.ReadAsync(cancellation));

    private static async Task<Results<Ok<List<StockTotal>>, ValidationProblem>> GetStockHealthByState(
        StockHealthStore health,
        ReorderStore reorders,
        TimeProvider clock,
        [AsParameters] Selection selection,
        CancellationToken cancellation)
    {
        if (await selection.ValidateAsync(cancellation) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        await reorders.ReviseAsync(clock.GetUtcNow(), cancellation);
        return TypedResults.Ok(await health.SumAsync(selection.ToFilter(), cancellation));
    }

    private static async Task<Results<Ok<IReadOnlyList<StockHealth>>, FileContentHttpResult, ValidationProblem>>
        GetStockHealth(
        StockHealthStore health,
        ReorderStore reorders,
        TimeProvider clock,
        [AsParameters] Selection selection,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? state = null,
        string? sort = null,
        string format = CsvFile.Json,
        int? limit = null)
    {
        var problem = ListQuery.Validate(StockHealthStore.States, state, format, limit)
            ?? await selection.ValidateAsync(cancellation);
        if (problem is not null)
        {
            return ApiErrors.Invalid(problem);
        }

        // A caller sees its own changes without waiting for the job.
        await reorders.ReviseAsync(clock.GetUtcNow(), cancellation);
        var count = ListQuery.MaxRows(format, limit);
        var filter = selection.ToFilter() with { State = state, Sort = sort };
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
            ("unitsLost", row => row.UnitsLost),
            ("backOrders", row => row.BackOrders),
            ("lateUnits", row => row.LateUnits),
            ("runsOutOn", row => row.RunsOutOn?.ToString("O", CultureInfo.InvariantCulture)),
            ("orderBy", row => row.OrderBy?.ToString("O", CultureInfo.InvariantCulture)),
            ("abcClass", row => row.AbcClass),
            ("stockValueMinorUnits", row => row.StockValue),
            ("excessUnits", row => row.ExcessUnits),
            ("excessValueMinorUnits", row => row.ExcessValue),
            ("revenueAtRiskMinorUnits", row => row.RevenueAtRisk),
            ("proposedQuantity", row => row.ProposedQuantity));
    }

    private readonly record struct Selection(
        SupplierStore Suppliers,
        StockStore Catalogue,
        [FromQuery(Name = "supplier")] string? Supplier,
        [FromQuery(Name = "search")] string? Search,
        [FromQuery(Name = "category")] string? Category,
        [FromQuery(Name = "abcClass")] string? AbcClass,
        [FromQuery(Name = "late")] bool? Late)
    {
        public StockFilter ToFilter() => new(null, Supplier, Search)
        {
            Category = CategoryPath.CleanFilter(Category),
            AbcClass = AbcClass?.ToUpperInvariant(),
            Late = Late,
        };

        public async Task<FieldErrors?> ValidateAsync(CancellationToken cancellation) =>
            ToFilter() is { AbcClass: null or "A" or "B" or "C" } filter
                ? await SupplierQuery.ValidateAsync(Suppliers, Supplier, cancellation)
                    ?? await CategoryQuery.ValidateAsync(Catalogue, filter.Category, cancellation)
                : ("abcClass", "Use A, B or C.");
    }
}
