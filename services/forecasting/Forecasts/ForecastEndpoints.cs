using Ecom.Forecasting.Api;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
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
            .WithName(nameof(GetForecast))
            .ProducesErrors(404)
            .WithSummary("Expected demand of a product, day by day, with 80 % and 95 % intervals and the back-test.")
            .WithDescription("daysOfUnknownEffect have a promotion or a planned price that the forecast cannot count "
                + "with; warning says why. ordersSetAside names the ten largest one-off orders that it leaves out. "
                + "Live orders and cancellations update it without learning again: within seconds, but later during "
                + "a run or when hundreds of products sell at once. unitsToday is set once today has sold clearly "
                + "more than was expected of the whole day, which raises the forecast, and on the product's first "
                + "day. Accuracy is measured on forecasts without these updates.")
            .IgnoreUnknownParameters()
            .RequireScope(Scopes.Read);
        app.MapGet("/v1/products/{productId}/plot", GetPlot)
            .WithName(nameof(GetPlot))
            .Produces<string>(contentType: "image/svg+xml")
            .ProducesErrors(404)
            .WithSummary("Sales of twelve weeks, forecast, intervals and planned promotions as a picture (SVG).")
            .RequireScope(Scopes.Read);
        app.MapGet("/v1/forecasts", GetForecasts)
            .WithName(nameof(GetForecasts))
            .WithSummary("Forecasts of a category, or of products whose id or name contains search. sort: units "
                + "(default), revenue, name or productId; numbers greatest first. format=csv gives a file for "
                + "spreadsheets.")
            .WithDescription("Without limit, JSON returns 20 forecasts and a file has all: one line per product, with "
                + "the total of 28 days. A category without any product is rejected.")
            .RequireScope(Scopes.Read);
        app.MapGet("/v1/forecast-runs", GetForecastRuns)
            .WithName(nameof(GetForecastRuns))
            .WithSummary("Forecast runs, newest first, with progress.")
            .RequireScope(Scopes.Ops, Scopes.Read);
        app.MapPost("/v1/forecast-runs", PostForecastRun)
            .WithName(nameof(PostForecastRun))
            .WithSummary("Forecasts all products now, unless a run is already waiting or running.")
            .RequireScope(Scopes.Ops);
    }

    private static async Task<Results<Ok<ForecastResponse>, ProblemHttpResult>> GetForecast(
        string productId, ForecastStore forecasts, CancellationToken cancellation) =>
        await forecasts.FindAsync(productId, cancellation) is { } forecast
            ? TypedResults.Ok(ForecastResponse.From(forecast))
            : NoForecast();

    private static async Task<Results<ContentHttpResult, ProblemHttpResult>> GetPlot(
        string productId, ForecastStore forecasts, PriceStore prices, StockStore stock, CancellationToken cancellation)
    {
        if (await forecasts.FindAsync(productId, cancellation) is not { } forecast)
        {
            return NoForecast();
        }

        var sold = await prices.ReadPaidAsync(
            productId, forecast.Origin.AddDays(1 - ForecastPlot.PastDays), cancellation);
        var name = await stock.FindNameAsync(productId, cancellation) ?? productId;
        return TypedResults.Text(ForecastPlot.Draw(name, sold, forecast), "image/svg+xml");
    }

    public static ProblemHttpResult NoForecast() => TypedResults.Problem(
        title: "No forecast",
        detail: "Unknown, not sold recently or not forecast yet: see GET /v1/forecast-runs.",
        statusCode: StatusCodes.Status404NotFound);

    private static async Task<Results<Ok<IEnumerable<ForecastResponse>>, FileContentHttpResult, ValidationProblem>>
        GetForecasts(
        ForecastStore forecasts,
        StockStore catalogue,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? category = null,
        string? search = null,
        string sort = "units",
        string format = CsvFile.Json,
        int? limit = null)
    {
        category = CategoryPath.CleanFilter(category);
        var problem = ListQuery.ValidatePage(format, paging.Offset, limit, MaxPageSize)
            ?? await ListQuery.ValidateCategoryAsync(catalogue, category, cancellation);
        if (problem is not null)
        {
            return problem;
        }

        if (!ForecastStore.Orders.Contains(sort))
        {
            return Invalid.Field("sort", $"One of {string.Join(", ", ForecastStore.Orders)}.");
        }

        var count = ListQuery.MaxRows(format, limit, DefaultPageSize);
        var found = paging.Page(
            await forecasts.ReadAllAsync(category, search, sort, paging.Offset, count, cancellation), count);
        return format == CsvFile.Json ? TypedResults.Ok(found.Select(ForecastResponse.From)) : ForecastSheet.Create(found);
    }

    private static async Task<Ok<IReadOnlyList<ForecastRun>>> GetForecastRuns(
        ForecastStore forecasts, CancellationToken cancellation) =>
        TypedResults.Ok(await forecasts.ReadRunsAsync(20, cancellation));

    private static async Task<Accepted<ForecastRun>> PostForecastRun(
        ForecastStore forecasts, CancellationToken cancellation) =>
        TypedResults.Accepted("/v1/forecast-runs", await forecasts.RequestRunAsync(cancellation));
}

/// <summary>The expected units on one day, with the 80 % and 95 % intervals.</summary>
/// <param name="Day">The day, in the shop's time zone.</param>
/// <param name="Expected">The expected demand in units.</param>
/// <param name="Low80">The lower bound of the 80% interval, in units.</param>
/// <param name="High80">The upper bound of the 80% interval, in units.</param>
/// <param name="Low95">The lower bound of the 95% interval, in units.</param>
/// <param name="High95">The upper bound of the 95% interval, in units.</param>
internal sealed record ForecastDay(
    DateOnly Day, double Expected, double Low80, double High80, double Low95, double High95);

/// <summary>The 80 % and 95 % intervals of a total, in units.</summary>
/// <param name="Low80">The lower bound of the 80% interval, in units.</param>
/// <param name="High80">The upper bound of the 80% interval, in units.</param>
/// <param name="Low95">The lower bound of the 95% interval, in units.</param>
/// <param name="High95">The upper bound of the 95% interval, in units.</param>
internal sealed record TotalIntervals(double Low80, double High80, double Low95, double High95);
