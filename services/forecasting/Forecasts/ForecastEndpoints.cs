using Ecom.Forecasting.Api;
using Ecom.Forecasting.Runs;
using Ecom.Forecasting.Sales;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Endpoints for forecasts and forecast runs.</summary>
internal static class ForecastEndpoints
{
    private const int MaxPageSize = 500;
    private const int DefaultPageSize = 20;

    public static void MapForecasts(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/products/{productId}/forecast", GetForecast)
            .ProducesErrors(404)
            .WithSummary("Returns a product's daily demand forecast.")
            .WithDescription("The response includes 80 % and 95 % intervals and the back-test. `daysOfUnknownEffect` "
                + "counts the days with a promotion or planned price whose effect cannot be estimated, and `warning` "
                + "explains why. `ordersSetAside` lists the ten largest one-off orders that the forecast excludes. "
                + "Live orders and cancellations update the forecast without retraining. This takes seconds, or longer "
                + "during a run or when hundreds of products sell at the same time. `unitsToday` is set on the "
                + "product's first day, and when today's sales clearly exceed the forecast for the entire day, which "
                + "raises the forecast. Accuracy is measured on forecasts without these updates.")
            .IgnoreUnknownParameters()
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/forecasts", GetForecasts)
            .WithSummary("Lists the forecasts of products.")
            .WithParameter("category", "A category path in any letter case. Its subcategories are included.")
            .WithParameter("search", TextSearch.ProductDescription)
            .WithParameter("change", "Lists only products whose sales changed recently: `rise`, `fall`, `stopped`, "
                + "`stock_out`, `closure`, `year` (far from the last) or `any`. Their `warning` describes the change.")
            .WithParameter("sort", "One of `units`, `revenue`, `name` and `productId`.")
            .WithParameter("limit", $"The maximum number of forecasts to return, from 1 to {MaxPageSize}.")
            .WithDescription("Filter by `category`, or use `search` to find products as in the catalogue. A "
                + "category that has no products is rejected. `sort` is units (default), revenue, name or productId; "
                + "numbers are sorted in descending order. `format=csv` returns a CSV file with one line per product "
                + "and its 28-day total. Without `limit`, a JSON response has 20 forecasts and a file has all of "
                + "them.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/forecast-runs", GetForecastRuns)
            .WithSummary("Lists the forecast runs and their progress, newest first.")
            .RequireScope(Scopes.Ops, Scopes.Read, Scopes.View);
        app.MapPost("/v1/forecast-runs", PostForecastRun)
            .WithSummary("Starts a forecast run for all products, unless one is already queued or running.")
            .RequireScope(Scopes.Ops, Scopes.Planning, Scopes.System).Audited();
    }

    private static async Task<Results<Ok<ForecastResponse>, ProblemHttpResult>> GetForecast(
        string productId, ForecastStore forecasts, CancellationToken cancellation) =>
        await forecasts.FindAsync(productId, cancellation) is { } forecast
            ? TypedResults.Ok(ForecastResponses.From(forecast))
            : NoForecast();

    public static ProblemHttpResult NoForecast() => ApiErrors.NotFound(
        "No forecast",
        "Unknown, not sold recently or not forecast yet: see GET /v1/forecast-runs. A new product needs a "
            + "launch, a bundle is forecast through its parts, and a group is at GET /v1/groups/{group}.");

    private static async Task<Results<Ok<IEnumerable<ForecastResponse>>, FileContentHttpResult, ValidationProblem>>
        GetForecasts(
        ForecastStore forecasts,
        StockStore catalogue,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? category = null,
        string? search = null,
        string? change = null,
        string sort = "units",
        string format = CsvFile.Json,
        int? limit = null)
    {
        category = CategoryPath.CleanFilter(category);
        var problem = ListQuery.ValidatePage(format, limit, MaxPageSize)
            ?? await CategoryQuery.ValidateAsync(catalogue, category, cancellation);
        if (problem is not null)
        {
            return ApiErrors.Invalid(problem);
        }

        if (!ForecastStore.Orders.Contains(sort))
        {
            return ApiErrors.Invalid("sort", $"One of {string.Join(", ", ForecastStore.Orders)}.");
        }

        if (change is not null && !DemandWarnings.Filters.Contains(change))
        {
            return ApiErrors.Invalid("change", $"One of {string.Join(", ", DemandWarnings.Filters)}.");
        }

        var count = ListQuery.MaxRows(format, limit, DefaultPageSize);
        var found = await paging.PageAsync(
            await forecasts.ReadAllAsync(category, search, change, sort, paging.Offset, count, cancellation),
            count,
            () => forecasts.CountAsync(category, search, change, cancellation));
        return format == CsvFile.Json
            ? TypedResults.Ok(found.Select(ForecastResponses.From))
            : ForecastSheet.Create(found);
    }

    private static async Task<Ok<IReadOnlyList<ForecastRun>>> GetForecastRuns(
        RunStore runs, CancellationToken cancellation) =>
        TypedResults.Ok(await runs.ReadRunsAsync(20, cancellation));

    private static async Task<Accepted<ForecastRun>> PostForecastRun(
        RunStore runs, CancellationToken cancellation) =>
        TypedResults.Accepted("/v1/forecast-runs", await runs.RequestRunAsync(cancellation));
}
