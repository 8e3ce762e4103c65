using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using System.Text.Json.Serialization;
using Ecom.Forecasting.Runs;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Endpoints to forecast a product, a category or the shop from recent sales alone.</summary>
internal static class ForecastBasisEndpoints
{
    public static void MapForecastBases(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/forecast-bases", GetForecastBases)
            .WithSummary("Lists what planners have chosen to base forecasts on, the widest choice first.")
            .WithParameter("productId", "Lists only the choice for this product or for its group.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPut("/v1/forecast-bases", PutForecastBasis)
            .WithSummary("Chooses between Ecom's forecast and recent sales without a season.")
            .WithDescription("Name a product or a category, or neither for the whole shop. The narrowest choice "
                + "applies, and that for a variant covers its group. With `recent`, a forecast continues the recent "
                + "rate, and only what you have entered moves it. A forecast run follows.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapDelete("/v1/forecast-bases", DeleteForecastBasis)
            .ProducesErrors(404)
            .WithSummary("Removes the choice for a product, a category or the shop, so that a wider one applies.")
            .WithParameter("productId", "The product or group.")
            .WithParameter("category", "The category. Without either, the choice for the shop is removed.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Ok<ForecastBasisList>> GetForecastBases(
        ForecastBasisStore store, string? productId, CancellationToken cancellation)
    {
        var choices = await store.ReadAsync(cancellation);
        string[] ids = productId is null ? [] : [productId, await store.GetKeyAsync(productId, cancellation)];
        return TypedResults.Ok(new ForecastBasisList(choices.FindAll(one => ids is [] || ids.Contains(one.ProductId))));
    }

    private static async Task<Results<Ok<ForecastBasis>, ValidationProblem>> PutForecastBasis(
        ForecastBasisRequest sent,
        ForecastBasisStore store,
        RestockingStore products,
        StockStore stock,
        RunStore runs,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var (id, category) = (sent.ProductId, CategoryPath.CleanFilter(sent.Category?.Trim()));
        if (sent.Basis is not (ForecastBasis.Automatic or ForecastBasis.Recent))
        {
            return ApiErrors.Invalid("basis", $"Choose {ForecastBasis.Automatic} or {ForecastBasis.Recent}.");
        }

        if (id is not null && (category is not null || await products.FindUnknownAsync([id], cancellation) is [_]))
        {
            return ApiErrors.Invalid(
                "productId", category is null ? RestockingStore.Unknown : "Name a product or a category, not both.");
        }

        if (category is not null && (category is "" || !await stock.HasCategoryAsync(category, cancellation)))
        {
            return ApiErrors.Invalid("category", "No product is in this category.");
        }

        var choice = new ForecastBasis
        {
            ProductId = id is null ? null : await store.GetKeyAsync(id, cancellation),
            Category = category,
            Basis = sent.Basis,
            UpdatedAt = clock.GetUtcNow(),
            UpdatedBy = user.Identity?.Name ?? "unknown",
        };
        await store.SaveAsync(choice, cancellation);
        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.Ok(choice);
    }

    private static async Task<Results<NoContent, ValidationProblem, ProblemHttpResult>> DeleteForecastBasis(
        ForecastBasisStore store,
        RunStore runs,
        HttpContext http,
        string? productId,
        string? category,
        CancellationToken cancellation)
    {
        // Ignoring a body that names a product would remove the choice for the whole shop.
        if ((productId, category) is (not null, not null) || http.Request.ContentLength > 0)
        {
            return ApiErrors.Invalid("productId", "Name a product or a category, not both, and do so in the query.");
        }

        // A product may have joined its group after the choice.
        category = CategoryPath.CleanFilter(category?.Trim());
        if (!await store.DeleteAsync(productId, category, cancellation) && (productId is null
            || !await store.DeleteAsync(await store.GetKeyAsync(productId, cancellation), category, cancellation)))
        {
            return ApiErrors.NotFound("Nothing has been chosen for this.");
        }

        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.NoContent();
    }
}

/// <summary>What to base forecasts on.</summary>
/// <param name="Basis">`recent` for recent sales without a season, or `automatic` for Ecom's forecast.</param>
/// <param name="ProductId">The product or group.</param>
/// <param name="Category">The category, with its subcategories.</param>
/// <example>{"basis": "recent", "category": "Skincare"}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ForecastBasisRequest(
    [property: Required] string? Basis = null, string? ProductId = null, string? Category = null);
