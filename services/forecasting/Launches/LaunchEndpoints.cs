using System.Security.Claims;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.Runs;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Launches;

/// <summary>Endpoints for the launches of products and groups.</summary>
internal static class LaunchEndpoints
{
    private const int MaxPageSize = 500;
    private const string IdText = "The id of the new product or group. If both have this id, it means the group.";

    public static void MapLaunches(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/launches", GetLaunches)
            .WithParameter("productId", "Returns only the launches that start or replace this product or group.")
            .WithSummary("Lists the launches and their sales so far, latest first.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPut("/v1/launches/{id}", PutLaunch)
            .WithParameter("id", IdText)
            .WithSummary("Plans the launch of a product or group.")
            .WithDescription("It sells like another product, replaces one, or sells a number of units in a period. "
                + "The request starts a forecast run. The product's own sales gradually take over from the plan.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapDelete("/v1/launches/{id}", DeleteLaunch)
            .WithParameter("id", IdText)
            .WithSummary("Deletes a launch, so that a product that it replaced is reordered again.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Results<Ok<IReadOnlyList<Launch>>, FileContentHttpResult, ValidationProblem>> GetLaunches(
        LaunchStore launches,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? productId = null,
        string format = CsvFile.Json,
        int? limit = null)
    {
        if (ListQuery.ValidatePage(format, limit, MaxPageSize) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        var count = ListQuery.MaxRows(format, limit);
        var rows = await paging.PageAsync(
            await launches.ReadAllAsync(productId, paging.Offset, count, cancellation),
            count,
            () => launches.CountAsync(productId, cancellation));
        return format == CsvFile.Json ? TypedResults.Ok(rows) : CsvFile.Create(
            "launches",
            rows,
            ("id", row => row.Id),
            ("name", row => row.Name),
            ("firstDay", row => $"{row.FirstDay:O}"),
            ("like", row => row.Like),
            ("replaces", row => row.Replaces),
            ("factor", row => row.Factor),
            ("units", row => row.Units),
            ("lastDay", row => $"{row.LastDay:O}"),
            ("sold", row => row.Sold),
            ("weight", row => row.Weight));
    }

    private static async Task<Results<Ok<Launch>, ValidationProblem>> PutLaunch(
        string id,
        LaunchRequest sent,
        LaunchStore launches,
        RunStore runs,
        Shop shop,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var (now, by) = (clock.GetUtcNow(), user.Identity?.Name ?? "unknown");
        var today = shop.GetDay(now);
        var invalid = sent.Validate(today) ?? await launches.SaveAsync(
            sent.ToLaunch(id, today) with { UpdatedAt = now, UpdatedBy = by }, cancellation);
        if (invalid is { } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        await runs.RequestFreshRunAsync(cancellation);
        var saved = await launches.ReadAllAsync(id, 0, int.MaxValue, cancellation);
        return TypedResults.Ok(saved.Find(launch => launch.Id == id));
    }

    private static async Task<Results<NoContent, NotFound>> DeleteLaunch(
        string id, LaunchStore launches, RunStore runs, CancellationToken cancellation)
    {
        if (!await launches.DeleteAsync(id, cancellation))
        {
            return TypedResults.NotFound();
        }

        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.NoContent();
    }
}
