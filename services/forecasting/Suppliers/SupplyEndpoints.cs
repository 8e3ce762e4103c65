using System.Security.Claims;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.Runs;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Suppliers;

/// <summary>Endpoints for a product's supply terms: supplier, lead time and order quantities.</summary>
internal static class SupplyEndpoints
{
    private const int MaxPageSize = 500;

    public static void MapSupply(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/supply", GetSupplies)
            .WithSummary("Lists the supply terms that are set for individual products, ordered by product ID.")
            .WithDescription("A term is null if the product inherits it from its supplier or the service's settings.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/products/{productId}/supply", GetSupply)
            .WithSummary("Returns a product's effective supply terms.")
            .WithDescription("Terms that are not set for the product default to the supplier's terms or the service's "
                + "settings.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPut("/v1/products/{productId}/supply", PutSupply)
            .WithSummary("Replaces all of a product's supply terms.")
            .WithDescription("Omitted terms default to the supplier's terms or the service's settings. The request "
                + "starts a forecast run, which updates the target stock levels.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Results<Ok<IReadOnlyList<ProductSupply>>, ValidationProblem>> GetSupplies(
        SupplyStore supplies,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? supplier = null,
        string? productId = null,
        int limit = 50) =>
        ListQuery.ValidatePage(CsvFile.Json, limit, MaxPageSize) is { } problem
            ? ApiErrors.Invalid(problem)
            : TypedResults.Ok(await paging.PageAsync(
                await supplies.ReadOwnAsync(supplier, productId, paging.Offset, limit, cancellation),
                limit,
                () => supplies.CountAsync(supplier, productId, cancellation)));

    private static async Task<Ok<SupplyResponse>> GetSupply(
        string productId,
        SupplyStore supplies,
        RestockingStore restocking,
        IOptions<ForecastingOptions> options,
        CancellationToken cancellation) =>
        TypedResults.Ok(Describe(
            productId,
            await supplies.FindAsync(productId, cancellation),
            await restocking.IsRestockedAsync(productId, cancellation),
            options.Value));

    private static async Task<Results<Ok<SupplyResponse>, ValidationProblem>> PutSupply(
        string productId,
        SupplyRequest sent,
        SupplyStore supplies,
        SupplierStore suppliers,
        RestockingStore restocking,
        RunStore runs,
        IOptions<ForecastingOptions> options,
        Shop shop,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var supply = new ProductSupply
        {
            ProductId = productId,
            Supplier = sent.Supplier,
            LeadTimeDays = sent.LeadTimeDays,
            LeadTimeDeviation = sent.LeadTimeDeviation,
            CoverDays = sent.CoverDays,
            ServiceLevel = sent.ServiceLevel,
            MinimumQuantity = sent.MinimumQuantity,
            PackSize = sent.PackSize,
            UnitCost = sent.UnitCost,
            Policy = sent.Policy,
            OrderQuantity = sent.OrderQuantity,
            LastDay = sent.LastDay,
            ShortageCost = sent.ShortageCost,
            HoldingCost = sent.HoldingCost,
            OrderCost = sent.OrderCost,
            ArticleNumber = sent.ArticleNumber,
            SupplierPrice = sent.SupplierPrice,
            UpdatedAt = clock.GetUtcNow(),
            UpdatedBy = user.Identity?.Name ?? "unknown",
        };
        var supplier = sent.Supplier is { } id ? await suppliers.FindAsync(id, cancellation) : null;
        (supply, var problems) = PurchasingTerms.Complete(
            supply, await supplies.FindOwnAsync(productId, cancellation), supplier?.Currency, shop);
        if (problems.Count > 0)
        {
            return ApiErrors.Invalid(problems);
        }

        await supplies.SaveAsync(supply, cancellation);
        await runs.RequestFreshRunAsync(cancellation);
        return await GetSupply(productId, supplies, restocking, options, cancellation);
    }

    private static SupplyResponse Describe(
        string productId, ProductSupply? supply, bool isRestocked, ForecastingOptions options) => new(
        productId,
        supply?.Supplier,
        supply?.LeadTimeDays ?? options.LeadTimeDays,
        supply?.CoverDays ?? options.CoverDays,
        supply?.ServiceLevel ?? options.ServiceLevel,
        supply?.MinimumQuantity ?? 1,
        supply?.PackSize ?? 1,
        supply?.UpdatedAt,
        supply?.UpdatedBy,
        supply?.LeadTimeDeviation ?? 0,
        supply?.UnitCost,
        supply?.Policy ?? "order_up_to",
        supply?.OrderQuantity,
        supply?.LastDay,
        supply?.ShortageCost,
        supply?.HoldingCost,
        supply?.OrderCost,
        supply?.ArticleNumber,
        supply?.SupplierPrice,
        supply?.SupplierCurrency,
        isRestocked);
}
