using System.Security.Claims;
using Ecom.Forecasting.Runs;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Suppliers;

/// <summary>Endpoints for suppliers and their terms.</summary>
internal static class SupplierEndpoints
{
    private const int MaxPageSize = 500;
    private const int MaxListed = 10;

    public static void MapSuppliers(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/suppliers", GetSuppliers)
            .WithSummary("Lists the suppliers with their terms, open orders and actual lead times.")
            .WithDescription("The suppliers are ordered by ID.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPut("/v1/suppliers/{supplierId}", PutSupplier)
            .WithSummary("Adds a supplier or replaces all of its terms.")
            .WithDescription("Omitted terms default to the service's settings. The terms apply to the supplier's "
                + "products unless a product overrides them. The lead time is at most 365 days. `orderCost` is the "
                + "fixed cost of ordering one product, excluding the goods. It determines how many days an order "
                + "covers, unless the product has `coverDays` or a policy other than order_up_to.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapDelete("/v1/suppliers/{supplierId}", DeleteSupplier)
            .ProducesErrors(409)
            .WithSummary("Deletes a supplier that has no open orders.")
            .WithDescription("Its products are left without a supplier.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Results<Ok<IReadOnlyList<Supplier>>, ValidationProblem>> GetSuppliers(
        SupplierStore suppliers, [AsParameters] OffsetPaging paging, CancellationToken cancellation, int limit = 50) =>
        limit is < 1 or > MaxPageSize
            ? ApiErrors.Invalid("limit", $"limit must be between 1 and {MaxPageSize}.")
            : TypedResults.Ok(paging.Page(await suppliers.ReadAsync(null, paging.Offset, limit, cancellation), limit));

    private static async Task<Results<Ok<Supplier>, ValidationProblem>> PutSupplier(
        string supplierId,
        SupplierRequest sent,
        SupplierStore suppliers,
        RunStore runs,
        Shop shop,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var supplier = new Supplier
        {
            SupplierId = supplierId,
            Name = sent.Name ?? supplierId,
            LeadTimeDays = sent.LeadTimeDays,
            LeadTimeDeviation = sent.LeadTimeDeviation,
            MinimumQuantity = sent.MinimumQuantity,
            PackSize = sent.PackSize,
            OrderCost = sent.OrderCost,
            Address = sent.Address,
            Currency = sent.Currency,
            MinimumOrderValue = sent.MinimumOrderValue,
            OrderDays = sent.OrderDays,
            ClosedPeriods = sent.ClosedPeriods,
            UpdatedAt = clock.GetUtcNow(),
            UpdatedBy = user.Identity?.Name ?? "unknown",
        };
        (supplier, var problems) = PurchasingTerms.Complete(
            supplier, await suppliers.FindAsync(supplierId, cancellation), shop);
        if (problems.Count > 0)
        {
            return ApiErrors.Invalid(problems);
        }

        await suppliers.SaveAsync(supplier, cancellation);
        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.Ok((await suppliers.FindAsync(supplierId, cancellation))!);
    }

    private static async Task<Results<NoContent, NotFound, ProblemHttpResult>> DeleteSupplier(
        string supplierId, SupplierStore suppliers, RunStore runs, CancellationToken cancellation)
    {
        if (await suppliers.FindAsync(supplierId, cancellation) is null)
        {
            return TypedResults.NotFound();
        }

        if (await suppliers.DeleteAsync(supplierId, cancellation) is { Count: > 0 } open)
        {
            var named = string.Join(", ", open.Take(MaxListed));
            var more = open.Count > MaxListed ? $" and {open.Count - MaxListed} more" : "";
            return ApiErrors.Conflict(
                "Orders are open", $"{supplierId} still has to deliver {named}{more}: receive or cancel them first.");
        }

        await runs.RequestFreshRunAsync(cancellation);
        return TypedResults.NoContent();
    }
}
