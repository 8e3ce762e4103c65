using Ecom.Forecasting.Api;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Shops;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Endpoints for the accuracy of past forecasts.</summary>
internal static class AccuracyEndpoints
{
    private const int MaxPageSize = 500;
    private const int MaxDays = 400;
    private const string Horizon = "horizon";

    public static void MapAccuracy(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/accuracy", GetAccuracy)
            .WithName(nameof(GetAccuracy))
            .WithSummary("Four-week forecasts of the last days (default 90), compared with actual sales. by: "
                + "shop, category, method, product, day or horizon. With the error of a plain mean of eight weeks.")
            .WithDescription("day is the day a forecast was made on. horizon compares single weeks, without "
                + "intervals: group 1 is the first week ahead. With a horizon below 28 days only these are kept.")
            .RequireScope(Scopes.Read);
        app.MapGet("/v1/accuracy/falls", GetAccuracyFalls)
            .WithName(nameof(GetAccuracyFalls))
            .WithSummary("Weeks whose forecasts were much worse than usual, newest first.")
            .RequireScope(Scopes.Read);
    }

    private static async Task<Results<Ok<IReadOnlyList<AccuracyDrop>>, ValidationProblem>> GetAccuracyFalls(
        AccuracyDropStore falls, [AsParameters] OffsetPaging paging, CancellationToken cancellation, int limit = 50) =>
        paging.Offset < 0 || limit is < 1 or > MaxPageSize
            ? Invalid.Field("query", $"limit 1 to {MaxPageSize}, skip at least 0.")
            : TypedResults.Ok(paging.Page(await falls.ReadAsync(paging.Offset, limit, cancellation), limit));

    private static async Task<Results<Ok<IReadOnlyList<Accuracy>>, ValidationProblem>> GetAccuracy(
        ForecastRecordStore records,
        ForecastWeekStore weeks,
        Shop shop,
        TimeProvider clock,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string by = "shop",
        int days = 90,
        int limit = 50)
    {
        if ((by != Horizon && !ForecastRecordStore.Groups.Contains(by)) || days is < 1 or > MaxDays || paging.Offset < 0
            || limit is < 1 or > MaxPageSize)
        {
            return Invalid.Field(
                "query",
                $"by {string.Join(", ", ForecastRecordStore.Groups)}, {Horizon}; days 1 to {MaxDays}; "
                    + $"limit 1 to {MaxPageSize}, skip at least 0.");
        }

        var from = shop.GetDay(clock.GetUtcNow()).AddDays(-days);
        var rows = by == Horizon
            ? await weeks.ReadAsync(from, paging.Offset, limit, cancellation)
            : await records.ReadAsync(by, from, paging.Offset, limit, cancellation);
        return TypedResults.Ok(paging.Page(rows, limit));
    }
}
