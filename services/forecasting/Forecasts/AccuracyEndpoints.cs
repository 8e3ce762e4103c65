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
            .WithSummary("Compares recent four-week forecasts with actual sales.")
            .WithDescription("`days` is the number of past days to cover (default 90). `by` groups the results by "
                + "shop, category, method, product, day or horizon. The error of a simple eight-week mean is included "
                + "as a baseline. With `by=day`, each group is the day on which the forecasts were made. With "
                + "`by=horizon`, single weeks are compared without intervals, and group 1 is the first week ahead. If "
                + "the forecast horizon is shorter than 28 days, only these weekly results are stored.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/accuracy/falls", GetAccuracyFalls)
            .WithName(nameof(GetAccuracyFalls))
            .WithSummary("Lists the weeks in which forecasts were much less accurate than usual, newest first.")
            .RequireScope(Scopes.Read, Scopes.View);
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
        return TypedResults.Ok(await paging.PageAsync(
            await ReadAsync(paging.Offset, limit), limit, async () => (await ReadAsync(0, int.MaxValue)).Count));

        Task<IReadOnlyList<Accuracy>> ReadAsync(int skip, int count) => by == Horizon
            ? weeks.ReadAsync(from, skip, count, cancellation)
            : records.ReadAsync(by, from, skip, count, cancellation);
    }
}
