using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Serving;

/// <summary>Endpoints that serve recommendations to storefronts.</summary>
internal static class RecommendationEndpoints
{
    private static readonly string[] _similarParameters = ["count", "strict", PageAccess.KeyParameter];
    private static readonly string[] _allParameters = [.. RecommendationQuery.Names, PageAccess.KeyParameter];
    private static readonly string[] _publicParameters = [.. _allParameters.Where(name => name != "customerId")];

    public static void MapRecommendations(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/recommendations", GetRecommendations)
            .WithName(nameof(GetRecommendations))
            .WithSummary("Products for a placement and a visitor, best first, with reasons; never empty.")
            .WithDescription(
                "Repeat a filter for several values; attributes are name:value, prices are in minor units. In the "
                + "response, filtered is kept, relaxed, short or empty. Send next as cursor for a further page without "
                + "repeats. ignored names unknown parameters and values; strict=true rejects unknown parameters. "
                + "preview=true says that no visitor sees the response, so no metric counts it.")
            .IgnoreUnknownParameters()
            .RequireScope(Scopes.Read, Scopes.Collect)
            .AllowPages();
        app.MapGet("/v1/recommendations/explain", ExplainRecommendation)
            .WithName(nameof(ExplainRecommendation))
            .WithSummary("Why a product is or is not shown, stage by stage; pass the product on the page as cart.")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .IgnoreUnknownParameters()
            .RequireScope(Scopes.Ops, Scopes.Read);
        app.MapGet("/v1/products/{productId}/similar", GetSimilar)
            .WithName(nameof(GetSimilar))
            .WithParameter("count", "The number of products to return.")
            .WithSummary("Products that go with a product.")
            .IgnoreUnknownParameters()
            .RequireScope(Scopes.Read, Scopes.Collect)
            .AllowPages();
    }

    private static Task<Results<Utf8Response, ValidationProblem, ProblemHttpResult>> GetRecommendations(
        Recommendations recommendations,
        Catalogue catalogue,
        CurrentSettings settings,
        IOptions<RecommendationOptions> options,
        HttpRequest http,
        [AsParameters] RecommendationQuery query)
    {
        // A public key does not authenticate a customer. Anyone who guessed an ID would see that customer's history.
        var isTrusted = http.HttpContext.User.HasScope(Scopes.Read);
        return RespondAsync(
            recommendations,
            catalogue,
            settings,
            options,
            http,
            isTrusted ? query : query with { CustomerId = null },
            isTrusted ? _allParameters : _publicParameters);
    }

    private static async Task<Results<Utf8Response, ValidationProblem, ProblemHttpResult>> RespondAsync(
        Recommendations recommendations,
        Catalogue catalogue,
        CurrentSettings settings,
        IOptions<RecommendationOptions> options,
        HttpRequest http,
        RecommendationQuery query,
        IReadOnlyList<string> known)
    {
        if (query.Validate(settings.Now, options.Value.MaxProductsPerResponse, out var errors, recommendations.Knows)
            is not { } request)
        {
            return TypedResults.ValidationProblem(errors!);
        }

        if (!string.IsNullOrEmpty(query.ProductId) && !recommendations.Knows(query.ProductId))
        {
            return UnknownProduct(query.ProductId);
        }

        var ignored = IgnoredParts.Find(http.Query, known, request, catalogue);
        return ignored.Reject(query.Strict) is { } rejection
            ? rejection
            : await recommendations.RecommendAsync(request with { Ignored = ignored.All });
    }

    // Here productId is the product to explain. The product on the page and the cart are both passed as cart.
    private static async Task<Results<Ok<Explanation>, ValidationProblem, ProblemHttpResult>> ExplainRecommendation(
        Recommendations recommendations,
        Catalogue catalogue,
        CurrentSettings settings,
        IOptions<RecommendationOptions> options,
        HttpRequest http,
        [AsParameters] RecommendationQuery query)
    {
        var context = query with { ProductId = null };
        if (context.Validate(settings.Now, options.Value.MaxProductsPerResponse, out var errors, recommendations.Knows)
            is not { } request)
        {
            return TypedResults.ValidationProblem(errors!);
        }

        if (string.IsNullOrEmpty(query.ProductId))
        {
            return TypedResults.ValidationProblem(
                new Dictionary<string, string[]> { ["productId"] = ["Required: the product to explain."] });
        }

        var ignored = IgnoredParts.Find(http.Query, RecommendationQuery.Names, request, catalogue);
        return ignored.Reject(query.Strict) is { } rejection ? rejection
            : await recommendations.ExplainAsync(request with { Ignored = ignored.All }, query.ProductId)
                is { } explanation ? TypedResults.Ok(explanation)
            : UnknownProduct(query.ProductId);
    }

    private static ProblemHttpResult UnknownProduct(string productId) => TypedResults.Problem(
        title: "Unknown product",
        detail: $"Neither the catalogue nor the model knows product \"{productId}\".",
        statusCode: StatusCodes.Status404NotFound);

    private static Task<Results<Utf8Response, ValidationProblem, ProblemHttpResult>> GetSimilar(
        Recommendations recommendations,
        Catalogue catalogue,
        CurrentSettings settings,
        IOptions<RecommendationOptions> options,
        HttpRequest http,
        string productId,
        int? count = null,
        bool? strict = null) => RespondAsync(
            recommendations,
            catalogue,
            settings,
            options,
            http,
            new RecommendationQuery { Placement = "product", ProductId = productId, Count = count, Strict = strict },
            _similarParameters);
}
