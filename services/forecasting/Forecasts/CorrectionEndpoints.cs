using System.Security.Claims;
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
            return ApiErrors.Invalid("firstDay", CorrectionRequests.Overlap);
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

/// <summary>Checks a request, and makes its correction.</summary>
internal static class CorrectionRequests
{
    /// <summary>The error for a correction that overlaps another one.</summary>
    public const string Overlap = "Some of these days are corrected already.";

    private const int MaxReasonLength = 500;
    private const int MaxIdLength = 100;
    private const int MaxDays = 366;
    private const double MaxFactor = 100;

    /// <param name="productId">The product.</param>
    /// <param name="unknown">The products that are in neither the catalogue nor any order.</param>
    /// <param name="today">The current day in the shop's time zone.</param>
    /// <returns>The invalid field and the reason, or null if the request is valid.</returns>
    public static FieldErrors? Validate(
        this CorrectionRequest sent, string productId, IReadOnlySet<string> unknown, DateOnly today) =>
        productId.Length > MaxIdLength ? ("productId", $"At most {MaxIdLength} characters.")
        : sent.Factor is not (>= 0 and <= MaxFactor) ? ("factor", "0 to 100: 1.5 is 50 % more.")
        : sent.LastDay.DayNumber - sent.FirstDay.DayNumber is < 0 or >= MaxDays
            ? ("lastDay", $"1 to {MaxDays} days, not before the first.")
        : sent.Reason is not { Length: >= 1 and <= MaxReasonLength }
            ? ("reason", $"1 to {MaxReasonLength} characters, so that others know why.")
        : sent.LastDay < today ? ("lastDay", "These days are over.")
        : unknown.Contains(productId)
            ? ("productId", "No such product is in the catalogue.")
        : null;

    public static Correction ToCorrection(
        this CorrectionRequest sent, Guid correctionId, string productId, string by, DateTimeOffset at) => new()
    {
        CorrectionId = correctionId,
        ProductId = productId,
        Factor = sent.Factor,
        FirstDay = sent.FirstDay,
        LastDay = sent.LastDay,
        Reason = sent.Reason,
        MadeAt = at,
        MadeBy = by,
    };
}
