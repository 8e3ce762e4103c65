using Ecom.Forecasting.Api;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Evaluation;

/// <summary>Endpoints for the accuracy of past forecasts.</summary>
internal static class AccuracyEndpoints
{
    private const int MaxPageSize = 500;
    private const int MaxDays = AccuracyStore.RetentionDays;

    public static void MapAccuracy(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/accuracy", GetAccuracy)
            .WithSummary("Compares recent four-week forecasts with actual sales.")
            .WithDescription("`days` is the number of past days to cover (default 90). `by` groups the results by "
                + "shop, category, method, product, day, horizon or month. The error of an eight-week mean is included "
                + "as a baseline. All products count, but not their days without stock. A product that sold without a "
                + "forecast has the method `none`. With `by=day`, each group is the day of the forecasts. With "
                + "`by=horizon`, single weeks are compared without intervals, and group 1 is the first week ahead. If "
                + "the forecast horizon is shorter than 28 days, only these weekly results are stored. With "
                + "`by=month`, group 1 is the first 30 days ahead, and all days of the backtest count.")
            .WithParameter("source", "`live` for served forecasts, or `backtest` for forecasts of a sample of "
                + "products that were made afterwards from the sales up to past days. The default is `live` once it "
                + "has results. Months ahead exist only in the backtest. If that is missing or outdated, reading it "
                + "starts a new one in the background.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/accuracy/falls", GetAccuracyFalls)
            .WithSummary("Lists the weeks in which forecasts were much less accurate than usual, newest first.")
            .RequireScope(Scopes.Read, Scopes.View);
    }

    private static async Task<Results<Ok<IReadOnlyList<AccuracyDrop>>, ValidationProblem>> GetAccuracyFalls(
        AccuracyStore store, [AsParameters] OffsetPaging paging, CancellationToken cancellation, int limit = 50) =>
        limit is < 1 or > MaxPageSize
            ? ApiErrors.Invalid("query", $"limit 1 to {MaxPageSize}.")
            : TypedResults.Ok(paging.Page(await store.ReadDropsAsync(paging.Offset, limit, cancellation), limit));

    private static async Task<Results<Ok<IReadOnlyList<Accuracy>>, ValidationProblem>> GetAccuracy(
        AccuracyStore store,
        ShopBacktest backtest,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string by = "shop",
        string? source = null,
        int days = 90,
        int limit = 50)
    {
        var groups = AccuracyStore.Groupings.Keys;
        if (!groups.Contains(by) || days is < 1 or > MaxDays || limit is < 1 or > MaxPageSize)
        {
            return ApiErrors.Invalid(
                "query",
                $"by {string.Join(", ", groups)}; days 1 to {MaxDays}; "
                    + $"limit 1 to {MaxPageSize}.");
        }

        if (source is not (null or Accuracy.Backtest) && (source != Accuracy.Live || by == Accuracy.ByMonth))
        {
            return ApiErrors.Invalid("source", "live or backtest. Months ahead exist only in the backtest.");
        }

        var rows = await ReadAsync(paging.Offset, limit);
        if (source is null && rows is [] && await ReadAsync(0, 1) is [])
        {
            source = Accuracy.Backtest;
            rows = await ReadAsync(paging.Offset, limit);
        }

        try
        {
            await (source == Accuracy.Backtest ? backtest.RequestAsync(cancellation) : Task.CompletedTask);
        }
        catch (Exception error) when (PostgresFailure.IsReadOnly(error))
        {
            // A standby still has the last results.
        }

        return TypedResults.Ok(
            await paging.PageAsync(rows, limit, async () => (await ReadAsync(0, int.MaxValue)).Count));

        Task<IReadOnlyList<Accuracy>> ReadAsync(int skip, int count) =>
            store.ReadAsync(source ?? Accuracy.Live, by, days, skip, count, cancellation);
    }
}
