using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Profiling.Customers;

/// <summary>Lists, searches and exports customers.</summary>
internal static class CustomerEndpoints
{
    private const int MaxExportRows = 100_000;

    public static void MapCustomers(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/customers").RequireScope(Scopes.Read, Scopes.Customers).WithTags("Customers");
        group.MapGet("", ListCustomers)
            .WithParameter("sort", CustomerListStore.SortFields.Description)
            .WithSummary("Lists and searches customers.")
            .WithDescription("Customers who object to profiling are found only with search or id.");
        group.MapGet("/export", ExportCustomerList).Audited()
            .WithParameter("sort", CustomerListStore.SortFields.Description)
            .WithSummary("Exports all pages of a list of up to 100,000 customers, without known fraud.");
        group.MapGet("/{customerId}/audiences", ListCustomerAudiences)
            .WithSummary("Lists the audiences that a customer is in.");
    }

    private static async Task<Results<Ok<IReadOnlyList<ListedCustomer>>, ValidationProblem>> ListCustomers(
        [AsParameters] CustomerFilter filter,
        [AsParameters] OffsetPaging paging,
        CustomerListStore customers,
        CancellationToken cancellation,
        int limit = 50)
    {
        if (Validate(filter, Paging.Validate(limit)) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        var page = await customers.ListAsync(filter, Math.Max(0, paging.Offset), limit, cancellation);
        paging.SetTotal(await customers.CountAsync(filter, cancellation));
        return TypedResults.Ok(paging.Page(page, limit));
    }

    private static async Task<Results<Ok<IReadOnlyList<ListedCustomer>>, ValidationProblem>> ExportCustomerList(
        [AsParameters] CustomerFilter filter, CustomerListStore customers, CancellationToken cancellation)
    {
        if (Validate(filter, []) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        filter = filter with { IsExport = true };
        if (await customers.CountAsync(filter, cancellation) > MaxExportRows)
        {
            return ApiErrors.Invalid("filter", "An export can have 100,000 customers. Select fewer.");
        }

        var all = await customers.ListAsync(filter, 0, MaxExportRows, cancellation);
        await customers.AuditExportAsync(filter, all.Count, cancellation);
        return TypedResults.Ok(all);
    }

    private static Task<List<ExportedAudience>> ListCustomerAudiences(
        string customerId, CustomerListStore store, CancellationToken cancellation) =>
        store.ReadAudiencesAsync(customerId, cancellation);

    private static FieldErrors? Validate(CustomerFilter filter, FieldErrors errors)
    {
        if (filter.Period is not ("month" or "week"))
        {
            errors["period"] = ["Must be month or week."];
        }

        if (filter.Unknown?.Split(',').All(CustomerListStore.Attributes.ContainsKey) == false)
        {
            errors["unknown"] = [$"Must be any of {string.Join(", ", CustomerListStore.Attributes.Keys)}."];
        }

        return errors.Count > 0 ? errors : null;
    }
}
