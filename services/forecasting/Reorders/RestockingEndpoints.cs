using System.Security.Claims;
using System.Text.Json.Serialization;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Reorders;

/// <summary>Endpoints for the choice whether a product or a group is bought again.</summary>
internal static class RestockingEndpoints
{
    private const int MaxIds = 2_000;
    private const int MaxPageSize = 500;

    public static void MapRestocking(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/restocking", GetNotRestocked)
            .WithParameter("search", "Words from the name or id of a product or group.")
            .WithSummary("Lists the products and groups that are marked as not restocked, newest first.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPost("/v1/restocking", PostRestocking)
            .WithSummary("Marks products and groups as not restocked, or as restocked again.")
            .WithDescription("What is not restocked gets no proposals or planned orders. It is still forecast, keeps "
                + "its supply terms and can be ordered by hand. If an id is unknown, nothing is saved.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Results<Ok<IReadOnlyList<NotRestocked>>, ValidationProblem>> GetNotRestocked(
        RestockingStore restocking,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? search = null,
        int limit = 50) =>
        ListQuery.ValidatePage(CsvFile.Json, limit, MaxPageSize) is { } problem
            ? ApiErrors.Invalid(problem)
            : TypedResults.Ok(await paging.PageAsync(
                await restocking.ReadAsync(search, paging.Offset, limit, cancellation),
                limit,
                () => restocking.CountAsync(search, cancellation)));

    private static async Task<Results<Ok<RestockingResponse>, ValidationProblem>> PostRestocking(
        RestockingRequest sent,
        RestockingStore restocking,
        ReorderStore reorders,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        if (sent.Ids is not { Length: >= 1 and <= MaxIds } ids)
        {
            return ApiErrors.Invalid("ids", $"Send 1 to {MaxIds} ids of products or groups.");
        }

        if (await restocking.FindUnknownAsync(ids, cancellation) is [var unknown, ..])
        {
            return ApiErrors.Invalid($"ids[{Array.IndexOf(ids, unknown)}]", RestockingStore.Unknown);
        }

        var changed = await restocking.SaveAsync(
            ids.Distinct().ToDictionary(id => id, _ => sent.Restocked), user.Identity?.Name ?? "unknown", cancellation);

        // The caller's next list of proposals shows the change.
        await reorders.ReviseAsync(clock.GetUtcNow(), cancellation);
        return TypedResults.Ok(new RestockingResponse([.. changed.Order(StringComparer.Ordinal)]));
    }
}

/// <summary>The choice whether products and groups are bought again.</summary>
/// <example>{"ids": ["p-0001"], "restocked": true}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record RestockingRequest
{
    /// <summary>
    /// Up to 2,000 ids of products or groups. The choice for a group replaces the earlier ones for its variants, and
    /// covers those that are added later.
    /// </summary>
    public required string[] Ids { get; init; }

    /// <summary>Whether the shop buys them again.</summary>
    public required bool Restocked { get; init; }
}

/// <summary>The result of a choice.</summary>
/// <param name="Changed">The ids of the products, groups and variants whose state has changed.</param>
internal sealed record RestockingResponse(IReadOnlyList<string> Changed);
