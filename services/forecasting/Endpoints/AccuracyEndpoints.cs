using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Http;
using Ecom.ServiceDefaults.Keys;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Endpoints;

/// <summary>Endpoints for the accuracy of past forecasts.</summary>
internal static class AccuracyEndpoints
{
    private const int LongestPage = 500;
    private const int MostDays = 400;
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

    private static async Task<Results<Ok<IReadOnlyList<AccuracyFall>>, ValidationProblem>> GetAccuracyFalls(
        AccuracyFalls falls, [AsParameters] OffsetPaging paging, CancellationToken cancellation, int limit = 50) =>
        paging.Offset < 0 || limit is < 1 or > LongestPage
            ? Refused.Because("query", $"limit 1 to {LongestPage}, skip at least 0.")
            : TypedResults.Ok(paging.Page(await falls.ReadAsync(paging.Offset, limit, cancellation), limit));

    private static async Task<Results<Ok<IReadOnlyList<Accuracy>>, ValidationProblem>> GetAccuracy(
        ForecastRecords records,
        ForecastWeeks weeks,
        Shop shop,
        TimeProvider clock,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string by = "shop",
        int days = 90,
        int limit = 50)
    {
        if ((by != Horizon && !ForecastRecords.Groups.Contains(by)) || days is < 1 or > MostDays || paging.Offset < 0
            || limit is < 1 or > LongestPage)
        {
            return Refused.Because(
                "query",
                $"by {string.Join(", ", ForecastRecords.Groups)}, {Horizon}; days 1 to {MostDays}; "
                    + $"limit 1 to {LongestPage}, skip at least 0.");
        }

        var from = shop.DayOf(clock.GetUtcNow()).AddDays(-days);
        var rows = by == Horizon
            ? await weeks.ReadAsync(from, paging.Offset, limit, cancellation)
            : await records.ReadAsync(by, from, paging.Offset, limit, cancellation);
        return TypedResults.Ok(paging.Page(rows, limit));
    }
}
