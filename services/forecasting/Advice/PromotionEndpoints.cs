using System.Security.Claims;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.Bundles;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Runs;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Advice;

/// <summary>Endpoints for promotions. Forecasts learn from past promotions and include planned ones.</summary>
internal static class PromotionEndpoints
{
    private const int MaxPageSize = 500;

    public static void MapPromotions(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/promotions", GetPromotions)
            .WithSummary("Lists the promotions, ordered by their first day.")
            .WithDescription("Use `from` to exclude promotions that ended before that day.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPost("/v1/promotions/preview", PreviewPromotion)
            .WithBodyLimit(8 * BodyLimits.MiB)
            .WithSummary("Estimates the effect of a promotion without saving it.")
            .WithDescription("The estimate assumes enough stock, and ignores effects on other products and days.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPut("/v1/promotions/{promotionId}", PutPromotion)
            .WithBodyLimit(8 * BodyLimits.MiB)
            .WithSummary("Adds or replaces a past or planned promotion.")
            .WithDescription("A promotion applies to the given products or category, or to the entire shop if neither "
                + "is given. The request starts a forecast run, which applies the change.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapDelete("/v1/promotions/{promotionId}", DeletePromotion)
            .WithSummary("Deletes a promotion.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Results<Ok<IReadOnlyList<Promotion>>, ValidationProblem>> GetPromotions(
        PromotionStore promotions,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        DateOnly? from = null,
        string? productId = null,
        int limit = 50) =>
        limit is < 1 or > MaxPageSize
            ? ApiErrors.Invalid("limit", $"limit must be between 1 and {MaxPageSize}.")
            : TypedResults.Ok(await paging.PageAsync(
                await promotions.ReadAsync(from, productId, paging.Offset, limit, cancellation),
                limit,
                () => promotions.CountAsync(from, productId, cancellation)));

    private static async Task<Results<Ok<PromotionEffect>, ValidationProblem>> PreviewPromotion(
        PromotionRequest sent, PromotionEffectReader effects, CancellationToken cancellation) =>
        sent.Validate("") is var (field, problem) ? ApiErrors.Invalid(field, problem)
        : sent.Discount > PriceChangeRequests.MaxDiscount
            ? ApiErrors.Invalid("discount", $"An estimate is possible up to {PriceChangeRequests.MaxDiscount:0%}.")
        : TypedResults.Ok(await effects.ReadAsync(sent.ToPromotion("", "", default), cancellation));

    private static async Task<Results<Ok<Promotion>, ValidationProblem>> PutPromotion(
        string promotionId,
        PromotionRequest sent,
        PromotionStore promotions,
        RunStore runs,
        BundleStore bundles,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        if (sent.Validate(promotionId) is { } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var promotion = sent.ToPromotion(promotionId, user.Identity?.Name ?? "unknown", clock.GetUtcNow());
        if (await promotions.SaveAsync(promotion, cancellation) is { } why)
        {
            return ApiErrors.Invalid(sent.Category is null ? "products" : "category", why);
        }

        await runs.RequestFreshRunAsync(cancellation);
        var warning = await bundles.FindWarningAsync(promotion.Products, cancellation);
        return TypedResults.Ok(promotion with { Warning = warning });
    }

    private static async Task<Results<NoContent, NotFound>> DeletePromotion(
        string promotionId, PromotionStore promotions, RunStore runs, CancellationToken cancellation)
    {
        if (!await promotions.DeleteAsync(promotionId, cancellation))
        {
            return TypedResults.NotFound();
        }

        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.NoContent();
    }
}

/// <summary>Checks a request, and makes its promotion.</summary>
internal static class PromotionRequests
{
    private const int MaxIdLength = 100;
    private const int MaxProducts = 10_000;
    private const int MaxDays = 366;

    /// <returns>The invalid field and the reason, or null if the request is valid.</returns>
    public static FieldErrors? Validate(this PromotionRequest sent, string promotionId) =>
        promotionId.Length > MaxIdLength ? ("promotionId", $"At most {MaxIdLength} characters.")
        : sent.Name is { Length: 0 or > MaxIdLength } ? ("name", $"1 to {MaxIdLength} characters.")
        : sent.Discount is not (> 0 and < 1) ? ("discount", "A share of the price: 0.2 is 20 %.")
        : sent.LastDay.DayNumber - sent.FirstDay.DayNumber is < 0 or >= MaxDays
            ? ("lastDay", $"1 to {MaxDays} days, not before the first.")
        : sent.Products is { Length: 0 or > MaxProducts } ? ("products", $"1 to {MaxProducts}, or leave it out.")
        : sent.Products is not null && sent.Category is not null ? ("products", "Either products or a category.")
        : null;

    public static Promotion ToPromotion(
        this PromotionRequest sent, string promotionId, string by, DateTimeOffset at) => new()
    {
        PromotionId = promotionId,
        Name = sent.Name ?? promotionId,
        Category = CategoryPath.CleanFilter(sent.Category),
        Products = sent.Products?.Distinct().ToArray(),
        FirstDay = sent.FirstDay,
        LastDay = sent.LastDay,
        Discount = sent.Discount,
        UpdatedAt = at,
        UpdatedBy = by,
    };
}
