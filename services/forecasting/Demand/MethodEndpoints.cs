using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Sales;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Demand;

/// <summary>Endpoints to compare all forecasting methods on a product and to fix one for it.</summary>
internal static class MethodEndpoints
{
    private static readonly string _names = string.Join(", ", DemandMethods.Names);

    public static void MapMethods(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/products/{productId}/methods", GetMethods)
            .ProducesErrors(404)
            .WithSummary("Compares all forecasting methods on a product.")
            .WithDescription("Returns the back-test, forecast, intervals and stock levels of each method, lowest error "
                + "(`rmse`) first, and changes nothing. `automatic` is the default method. A small lead "
                + "in a back-test is usually due to chance. During back-tests, slow methods are fitted only once or "
                + "once a week. The request takes about a second, or longer if it must first train the shop's "
                + "model or its trees.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPut("/v1/products/{productId}/method", PutMethod)
            .WithSummary("Sets a fixed forecasting method for a product.")
            .WithDescription("The product's forecast and reorder proposal are updated in the same way as after a sale. "
                + $"`method` is one of {_names}. The first two are trained on the entire shop, and need enough "
                + "of its sales. While the fixed method is unavailable, the default "
                + "method is used and the forecast includes a warning. arima, mstl and combined add a few tenths of a "
                + "second per product to each run.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapDelete("/v1/products/{productId}/method", DeleteMethod)
            .WithSummary("Removes a product's fixed method, so that it gets the default method again.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Results<Ok<MethodsResponse>, ProblemHttpResult>> GetMethods(
        string productId,
        ForecastStore forecasts,
        FixedMethodStore methods,
        MethodComparison comparison,
        CancellationToken cancellation)
    {
        if (await forecasts.FindAsync(productId, cancellation) is not { } stored
            || await comparison.CompareAsync(stored, cancellation) is not var (automatic, all))
        {
            return ForecastEndpoints.NoForecast();
        }

        return TypedResults.Ok(new MethodsResponse(
            productId,
            all is [var first, ..] ? first.Origin : stored.Origin,
            automatic,
            (await methods.ReadAsync([productId], cancellation)).GetValueOrDefault(productId),
            [.. all.Select(ForecastResponses.From).Select(Summarize).OrderBy(one => one.Backtest.Rmse)]));
    }

    private static async Task<Results<Ok<FixedMethod>, ValidationProblem>> PutMethod(
        string productId,
        MethodRequest sent,
        FixedMethodStore methods,
        SalesStore sales,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        if (sent.Method is not { } name || !DemandMethods.Names.Contains(name))
        {
            return ApiErrors.Invalid("method", $"One of {_names}. For the default, delete the fixed method.");
        }

        if (await ValidateAsync(productId, sales, cancellation) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        var method = new FixedMethod
        {
            ProductId = productId,
            Method = name,
            UpdatedAt = clock.GetUtcNow(),
            UpdatedBy = user.Identity?.Name ?? "unknown",
        };
        await methods.SaveAsync(method, cancellation);
        return TypedResults.Ok(method);
    }

    private static async Task<Results<NoContent, ValidationProblem>> DeleteMethod(
        string productId, FixedMethodStore methods, SalesStore sales, CancellationToken cancellation)
    {
        if (await ValidateAsync(productId, sales, cancellation) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        await methods.DeleteAsync(productId, cancellation);
        return TypedResults.NoContent();
    }

    private static async Task<FieldErrors?> ValidateAsync(
        string productId, SalesStore sales, CancellationToken cancellation) =>
        (await sales.FindUnknownAsync([productId], cancellation)).Count > 0
            ? ("productId", "This product is not in the catalogue or in any order.")
            : null;

    private static MethodForecast Summarize(ForecastResponse forecast) => new(
        forecast.Method,
        forecast.Backtest,
        forecast.Next28Days,
        forecast.Next28DaysIntervals,
        forecast.SafetyStock,
        forecast.ReorderPoint,
        forecast.OrderUpTo,
        forecast.Days);
}

/// <summary>The forecasting method to use for a product.</summary>
/// <param name="Method">Name of the method.</param>
/// <example>{"method": "arima"}</example>
internal sealed record MethodRequest([property: Required] string? Method = null);
