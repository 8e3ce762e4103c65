using System.Security.Claims;
using System.Text.Json.Serialization;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.Bundles;
using Ecom.Forecasting.Runs;
using Ecom.Forecasting.Sales;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Endpoints for manual corrections of forecasts.</summary>
internal static class CorrectionEndpoints
{
    private const int MaxPageSize = 500;

    public static void MapCorrections(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/corrections", GetCorrections)
            .WithSummary("Lists the manual forecast corrections, newest first.")
            .WithDescription("Each correction includes its author, its reason and whether it helped. `hasHelped` "
                + "compares the `corrected` and `uncorrected` forecasts with the actual sales (`judgedSold`) from "
                + "`judgedFrom` to `judgedUntil`.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPost("/v1/products/{productId}/corrections", PostCorrection)
            .WithSummary("Multiplies a product's forecast by a factor for a range of days.")
            .WithDescription("A reason is required. The request starts a forecast run, which applies the correction.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapDelete("/v1/corrections/{correctionId:guid}", DeleteCorrection)
            .WithSummary("Deletes a correction.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Results<Ok<IReadOnlyList<Correction>>, ValidationProblem>> GetCorrections(
        CorrectionStore corrections,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? productId = null,
        int limit = 50) =>
        limit is < 1 or > MaxPageSize
            ? ApiErrors.Invalid("limit", $"limit must be between 1 and {MaxPageSize}.")
            : TypedResults.Ok(await paging.PageAsync(
                await corrections.ReadAllAsync(productId, paging.Offset, limit, cancellation),
                limit,
                () => corrections.CountAsync(productId, cancellation)));

    private static async Task<Results<Ok<Correction>, ValidationProblem>> PostCorrection(
        string productId,
        CorrectionRequest sent,
        CorrectionStore corrections,
        RunStore runs,
        SalesStore sales,
        BundleStore bundles,
        Shop shop,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var unknown = await sales.FindUnknownAsync([productId], cancellation);
        if (sent.Validate(productId, unknown, shop.GetDay(clock.GetUtcNow())) is { } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var correction = sent.ToCorrection(
            Guid.CreateVersion7(), productId, user.Identity?.Name ?? "unknown", clock.GetUtcNow());
        if (!await corrections.SaveAsync(correction, cancellation))
        {
            return ApiErrors.Invalid("firstDay", CorrectionRequest.Overlap);
        }

        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.Ok(correction with { Warning = await bundles.FindWarningAsync([productId], cancellation) });
    }

    private static async Task<Results<NoContent, NotFound>> DeleteCorrection(
        Guid correctionId, CorrectionStore corrections, RunStore runs, CancellationToken cancellation)
    {
        if (!await corrections.DeleteAsync(correctionId, cancellation))
        {
            return TypedResults.NotFound();
        }

        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.NoContent();
    }
}

/// <summary>A request to correct a forecast.</summary>
/// <example>
/// {"factor": 1.5, "firstDay": "2030-11-25", "lastDay": "2030-11-30", "reason": "Featured on television."}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record CorrectionRequest
{
    /// <summary>The error for a correction that overlaps another one.</summary>
    public const string Overlap = "Some of these days are corrected already.";

    private const int MaxReasonLength = 500;
    private const int MaxIdLength = 100;
    private const int MaxDays = 366;
    private const double MaxFactor = 100;

    /// <summary>
    /// The factor that the forecast demand is multiplied by: 1.5 means 50 % more, and 0 means no demand.
    /// </summary>
    public required double Factor { get; init; }

    /// <summary>First day, in the shop's time zone.</summary>
    public required DateOnly FirstDay { get; init; }

    /// <summary>Last day, inclusive.</summary>
    public required DateOnly LastDay { get; init; }

    /// <summary>The reason for the correction.</summary>
    public required string Reason { get; init; }

    /// <param name="productId">The product.</param>
    /// <param name="unknown">The products that are in neither the catalogue nor any order.</param>
    /// <param name="today">The current day in the shop's time zone.</param>
    /// <returns>The invalid field and the reason, or null if the request is valid.</returns>
    public FieldErrors? Validate(string productId, IReadOnlySet<string> unknown, DateOnly today) =>
        productId.Length > MaxIdLength ? ("productId", $"At most {MaxIdLength} characters.")
        : Factor is not (>= 0 and <= MaxFactor) ? ("factor", "0 to 100: 1.5 is 50 % more.")
        : LastDay.DayNumber - FirstDay.DayNumber is < 0 or >= MaxDays
            ? ("lastDay", $"1 to {MaxDays} days, not before the first.")
        : Reason is not { Length: >= 1 and <= MaxReasonLength }
            ? ("reason", $"1 to {MaxReasonLength} characters, so that others know why.")
        : LastDay < today ? ("lastDay", "These days are over.")
        : unknown.Contains(productId)
            ? ("productId", "No such product is in the catalogue.")
        : null;

    public Correction ToCorrection(Guid correctionId, string productId, string by, DateTimeOffset at) => new()
    {
        CorrectionId = correctionId,
        ProductId = productId,
        Factor = Factor,
        FirstDay = FirstDay,
        LastDay = LastDay,
        Reason = Reason,
        MadeAt = at,
        MadeBy = by,
    };
}
