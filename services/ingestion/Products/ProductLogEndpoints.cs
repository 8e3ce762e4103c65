using System.Text.Json;
using Ecom.Contracts.Catalogue;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.RawLog;
using Ecom.Messaging;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Products;

/// <summary>Serves the catalogue to new subscribers, because a product can be older than the log's retention.</summary>
internal static class ProductLogEndpoints
{
    public static void MapProductLog(this IEndpointRouteBuilder app) =>
        app.MapGet("/v1/log/products", GetProductLog)
            .RequireScope(Scopes.Read).WithTags("Log")
            .WithSummary("Returns the newest version of every product as a ProductChanged message.")
            .WithDescription(
                "The pages have the form of those of /v1/log, and are ordered by product id. They include the "
                + "products whose last change is no longer in the log.");

    private static async Task<Results<Ok<LogPageResponse>, ValidationProblem>> GetProductLog(
        CatalogueReader catalogue,
        MoneyConverter money,
        TimeProvider clock,
        [AsParameters] Paging paging,
        CancellationToken cancellation,
        int limit = 500)
    {
        if (Paging.Validate(limit) is { Count: > 0 } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var after = paging.Cursor ?? "";
        var products = await catalogue.ReadAfterAsync(after, limit, cancellation);
        return TypedResults.Ok(new LogPageResponse(
            [.. products.Select(product => ToMessage(product, money, clock.GetUtcNow()))],
            products.Count,
            products is [.., var last] ? last.ProductId : after,
            CaughtUp: paging.LinkNext(products, limit, product => product.ProductId) is null));
    }

    private static PublishedMessage ToMessage(ProductRow product, MoneyConverter money, DateTimeOffset now) => new(
        product.EventId,
        typeof(ProductChanged).FullName!,
        JsonElement.Parse(Outbox.Serialize(product.ToMessage(now, money))));
}
