using System.Security.Claims;
using System.Text.Json.Serialization;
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
        : sent.Discount > PriceChangeRequest.MaxDiscount
            ? ApiErrors.Invalid("discount", $"An estimate is possible up to {PriceChangeRequest.MaxDiscount:0%}.")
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

/// <summary>A request to add or replace a promotion.</summary>
/// <example>
/// {"name": "Black Friday", "discount": 0.2, "firstDay": "2030-11-29", "lastDay": "2030-12-02", "products": ["mug"]}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record PromotionRequest
{
    private const int MaxIdLength = 100;
    private const int MaxProducts = 10_000;
    private const int MaxDays = 366;

    /// <summary>The display name. The default is the ID.</summary>
    public string? Name { get; init; }

    /// <summary>The discount as a share of the list price: 0.2 is 20 %.</summary>
    public required double Discount { get; init; }

    /// <summary>First day, in the shop's time zone.</summary>
    public required DateOnly FirstDay { get; init; }

    /// <summary>Last day, inclusive.</summary>
    public required DateOnly LastDay { get; init; }

    /// <summary>The category that the promotion applies to, including subcategories.</summary>
    public string? Category { get; init; }

    /// <summary>The products that the promotion applies to.</summary>
    public string[]? Products { get; init; }

    /// <returns>The invalid field and the reason, or null if the request is valid.</returns>
    public FieldErrors? Validate(string promotionId) =>
        promotionId.Length > MaxIdLength ? ("promotionId", $"At most {MaxIdLength} characters.")
        : Name is { Length: 0 or > MaxIdLength } ? ("name", $"1 to {MaxIdLength} characters.")
        : Discount is not (> 0 and < 1) ? ("discount", "A share of the price: 0.2 is 20 %.")
        : LastDay.DayNumber - FirstDay.DayNumber is < 0 or >= MaxDays
            ? ("lastDay", $"1 to {MaxDays} days, not before the first.")
        : Products is { Length: 0 or > MaxProducts } ? ("products", $"1 to {MaxProducts}, or leave it out.")
        : Products is not null && Category is not null ? ("products", "Either products or a category.")
        : null;

    public Promotion ToPromotion(string promotionId, string by, DateTimeOffset at) => new()
    {
        PromotionId = promotionId,
        Name = Name ?? promotionId,
        Category = CategoryPath.CleanFilter(Category),
        Products = Products?.Distinct().ToArray(),
        FirstDay = FirstDay,
        LastDay = LastDay,
        Discount = Discount,
        UpdatedAt = at,
        UpdatedBy = by,
    };
}
