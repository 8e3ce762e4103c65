using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Npgsql;

namespace Ecom.Storage.Products;

/// <summary>Serves a service's stored totals, so that a client can compare them with a recount of the log.</summary>
public static class ProductTotalEndpoints
{
    private const int MaxProducts = 500;

    /// <summary>Maps <c>/v1/consistency/products</c>.</summary>
    /// <param name="app">The service's routes.</param>
    /// <param name="sql">Selects the totals of each of the <c>@ids</c>, with sales from the day <c>@from</c>.</param>
    public static void MapProductTotals(this IEndpointRouteBuilder app, string sql)
    {
        app.MapPost("/v1/consistency/products", ReadProductTotals).WithName(nameof(ReadProductTotals))
            .WithBodyLimit(BodyLimits.MiB)
            .WithSummary("Returns the stored sales and stock of products, for a comparison with the event log.")
            .WithDescription("Sales include cancelled orders. A value that this service does not store is null.")
            .RequireScope(Scopes.Ops, Scopes.System);

        async Task<Results<Ok<List<StoredProductTotals>>, ValidationProblem>> ReadProductTotals(
            ProductTotalRequest request, NpgsqlDataSource database, CancellationToken cancellation) =>
            request.ProductIds is { Count: > 0 and <= MaxProducts } ids && ids.All(id => id?.Contains('\0') == false)
                ? TypedResults.Ok(await database.QueryAsync<StoredProductTotals>(
                    sql, new { ids = ids.Distinct().ToArray(), from = request.From ?? default }, cancellation))
                : ApiErrors.Invalid("productIds", $"Must be 1 to {MaxProducts} product ids.");
    }
}

/// <summary>Selects the products whose totals are returned.</summary>
/// <param name="ProductIds">From 1 to 500 product ids.</param>
/// <param name="From">The first day of sales. By default, all days count.</param>
/// <example>{"productIds": ["mug", "tea"], "from": "2030-01-01"}</example>
public sealed record ProductTotalRequest(
    [property: Required] IReadOnlyList<string>? ProductIds = null, DateOnly? From = null);

/// <summary>The totals that a service has stored for a product.</summary>
public sealed record StoredProductTotals
{
    /// <summary>The product.</summary>
    public required string ProductId { get; init; }

    /// <summary>The number of units ordered.</summary>
    public long? Units { get; init; }

    /// <summary>The value of those units, in minor units of the base currency.</summary>
    public long? Revenue { get; init; }

    /// <summary>Their net sales before refunds and cancellations, in minor units of the base currency.</summary>
    public long? NetSales { get; init; }

    /// <summary>The number of order lines.</summary>
    public long? OrderLines { get; init; }

    /// <summary>The units in stock, as the shop last reported them.</summary>
    public int? Stock { get; init; }
}
