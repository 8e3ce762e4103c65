using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Ingestion.Products;

/// <summary>Reads the catalogue.</summary>
internal static class CatalogueEndpoints
{
    private const int MaxSearchLength = 200;

    public static void MapCatalogue(this IEndpointRouteBuilder app) =>
        app.MapGet("/v1/products", ListProducts).WithName(nameof(ListProducts))
            .RequireScope(Scopes.View, Scopes.Read, Scopes.Ops)
            .WithParameter("search", "Words that must all occur in the id, name, brand or category, in any case.")
            .WithParameter("id", "Returns only the products with these ids. Repeat the parameter for each id.")
            .WithParameter("sort", CatalogueReader.SortFields.Description)
            .WithSummary("Lists and searches the products of the catalogue.");

    private static async Task<Results<Ok<IReadOnlyList<CatalogueEntry>>, ValidationProblem>> ListProducts(
        CatalogueReader catalogue,
        [FromQuery(Name = "id")] string[]? ids,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? search = null,
        string sort = "name",
        int limit = 50)
    {
        var errors = paging.Validate(limit);
        if (search?.Length > MaxSearchLength)
        {
            errors[nameof(search)] = [$"Must have at most {MaxSearchLength} characters."];
        }

        if (errors.Count > 0)
        {
            return TypedResults.ValidationProblem(errors);
        }

        var (products, total) = await catalogue.ListAsync(
            search?.Trim() ?? "", ids ?? [], sort, paging.Offset, limit, cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(products, limit));
    }
}
