using Ecom.Forecasting.Api;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Variants;

/// <summary>Endpoints for groups of variants.</summary>
internal static class GroupEndpoints
{
    private const int MaxPageSize = 500;

    public static void MapGroups(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/groups", GetGroups)
            .WithParameter("search", TextSearch.ProductDescription)
            .WithSummary("Lists the groups of variants with their demand and stock, best sellers first.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/groups/{group}", GetGroup)
            .WithParameter("group", "The id that the variants have as their group.")
            .ProducesErrors(404)
            .WithSummary("Returns a group's size curve, with the demand and stock of each variant.")
            .RequireScope(Scopes.Read, Scopes.View);
    }

    private static async Task<Results<Ok<IReadOnlyList<GroupTotal>>, FileContentHttpResult, ValidationProblem>>
        GetGroups(
        GroupReader groups,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? search = null,
        string format = CsvFile.Json,
        int? limit = null)
    {
        if (ListQuery.ValidatePage(format, limit, MaxPageSize) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        var count = ListQuery.MaxRows(format, limit);
        var rows = await paging.PageAsync(
            await groups.ReadAllAsync(search, paging.Offset, count, cancellation),
            count,
            () => groups.CountAsync(search, cancellation));
        return format == CsvFile.Json ? TypedResults.Ok(rows) : CsvFile.Create(
            "groups",
            rows,
            ("group", row => row.Group),
            ("name", row => row.Name),
            ("variants", row => row.Variants),
            ("soldOut", row => row.SoldOut),
            ("stock", row => row.Stock),
            ("next28Days", row => row.Next28Days));
    }

    private static async Task<Results<Ok<GroupResponse>, ProblemHttpResult>> GetGroup(
        string group, GroupReader groups, CancellationToken cancellation) =>
        await groups.FindAsync(group, cancellation) is { } found
            ? TypedResults.Ok(found)
            : ApiErrors.NotFound("No such group", "No product on sale has this group in the catalogue.");
}
