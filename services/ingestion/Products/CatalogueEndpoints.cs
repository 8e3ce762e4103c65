using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Ingestion.Products;

/// <summary>Reads the catalogue.</summary>
internal static class CatalogueEndpoints
{
    private const int MaxSearchLength = 200;

    public static void MapCatalogue(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/products", ListProducts)
            .RequireScope(Scopes.View, Scopes.Read, Scopes.Ops)
            .WithParameter("search", TextSearch.ProductDescription)
            .WithParameter("group", "Returns only the variants of this parent.")
            .WithParameter("category", "Returns only the products in this category or below it.")
            .WithParameter("id", "Returns only the products with these ids. Repeat the parameter for each id.")
            .WithParameter("listed", "Returns only the products that are listed, or only the others.")
            .WithParameter("listedReason", "Returns only the products with this listedReason.")
            .WithParameter("sort", CatalogueReader.SortFields.Description)
            .WithSummary("Lists and searches the products of the catalogue.");
        app.MapGet("/v1/products/{productId}", GetProduct)
            .RequireScope(Scopes.View, Scopes.Read, Scopes.Ops)
            .ProducesErrors(404)
            .WithSummary("Returns a product as the shop last described it.");
    }

    private static async Task<Results<Ok<CatalogueEntry>, ProblemHttpResult>> GetProduct(
        string productId, CatalogueReader catalogue, CancellationToken cancellation) =>
        await catalogue.FindAsync(productId, cancellation) is { } product
            ? TypedResults.Ok(product)
            : ApiErrors.NotFound(
                "Unknown product",
                "No product has this id. To list the variants of a parent, use GET /v1/products?group=.");

    private static async Task<Results<Ok<IReadOnlyList<CatalogueEntry>>, ValidationProblem>> ListProducts(
        CatalogueReader catalogue,
        [FromQuery(Name = "id")] string[]? ids,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? search = null,
        string? group = null,
        string? category = null,
        bool? listed = null,
        string? listedReason = null,
        string sort = "name",
        int limit = 50)
    {
        var errors = Paging.Validate(limit);
        if (search?.Length > MaxSearchLength)
        {
            errors[nameof(search)] = [$"Must have at most {MaxSearchLength} characters."];
        }

        if (listedReason is not (null or ListingReasons.Choice or ListingReasons.Shop or ListingReasons.AddOn
            or ListingReasons.OrdersOnly))
        {
            errors[nameof(listedReason)] = ["One of: choice, shop, add_on, orders_only."];
        }

        if (errors.Count > 0)
        {
            return ApiErrors.Invalid(errors);
        }

        var path = CategoryPath.CleanFilter(CleanText.Clean(category));
        var filter = new CatalogueFilter(CleanText.Clean(search) ?? "", ids ?? [], CleanText.Clean(group), path)
        {
            Listed = listed,
            ListedReason = listedReason,
        };
        var (products, total) = await catalogue.ListAsync(filter, sort, paging.Offset, limit, cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(products, limit));
    }
}
