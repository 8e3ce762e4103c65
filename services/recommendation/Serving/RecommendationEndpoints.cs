using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Recommendation.Settings;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Recommendation.Serving;

/// <summary>Endpoints that serve recommendations to storefronts.</summary>
internal static class RecommendationEndpoints
{
    public static void MapRecommendations(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/recommendations", GetRecommendations)
            .WithSummary("Returns recommended products for a placement and a visitor.")
            .WithDescription("The products are sorted best first, and each has a reason. Repeat a filter parameter to "
                + "pass several values. Attributes have the form name:value, and prices are in minor units. In the "
                + "response, `filtered` is kept, relaxed, short or empty. To get the next page without duplicates, "
                + "send the value of `next` as `cursor`. An unknown parameter is rejected, and `ignored` lists values "
                + "that have no effect. Use `preview=true` if no visitor will see the response, which "
                + "excludes it from metrics. The scope view only gets previews for an unknown visitor.")
            .IgnoreUnknownParameters()
            .RequireScope(Scopes.Read, Scopes.Collect, Scopes.Recommend, Scopes.View)
            .WithShortPath()
            .AllowPages();
        app.MapGet("/v1/recommendations/explain", ExplainRecommendation)
            .WithSummary("Explains why a product is or is not recommended.")
            .WithDescription("The response describes each stage. `productId` is the product to explain, so pass the "
                + "product on the current page as `cart`.")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .IgnoreUnknownParameters()
            .RequireScope(Scopes.Ops, Scopes.Read, Scopes.Merchandising);
    }

    private static async Task<Results<Utf8Response, ValidationProblem, ProblemHttpResult>> GetRecommendations(
        Recommendations recommendations,
        RequestValidator validator,
        CurrentSettings settings,
        HttpRequest http,
        [AsParameters] RecommendationQuery query)
    {
        (query, var allowed) = RequestValidator.Restrict(query, http.HttpContext.User);
        return validator.Validate(query, http.Query, allowed, settings.Now, out var problem) is { } request
            ? await recommendations.RecommendAsync(request)
            : TypedResults.Problem(problem!);
    }

    // Here productId is the product to explain. The product on the page and the cart are both passed as cart.
    private static async Task<Results<Ok<Explanation>, ValidationProblem, ProblemHttpResult>> ExplainRecommendation(
        Explainer explainer,
        RequestValidator validator,
        CurrentSettings settings,
        PreviewedVisitors visitors,
        HttpRequest http,
        [AsParameters] RecommendationQuery query)
    {
        if (await visitors.ResolveAsync(query, http.HttpContext.User, http.HttpContext.RequestAborted)
            is not { } allowed)
        {
            return PreviewedVisitors.Refusal;
        }

        var context = allowed with { ProductId = null, IsTrusted = true };
        var latest = await settings.ReadLatestAsync(http.HttpContext.RequestAborted);
        if (validator.Validate(context, http.Query, RecommendationQuery.Names, latest, out var problem)
            is not { } request)
        {
            return TypedResults.Problem(problem!);
        }

        if (string.IsNullOrEmpty(query.ProductId))
        {
            return ApiErrors.Invalid("productId", "Required: the product to explain.");
        }

        return await explainer.ExplainAsync(request, query.ProductId) is { } explanation
            ? TypedResults.Ok(explanation)
            : UnknownProduct(query.ProductId);
    }

    public static ProblemHttpResult UnknownProduct(string productId) => ApiErrors.NotFound(
        "Unknown product", $"Neither the catalogue nor the model knows product \"{productId}\".");
}
