using Ecom.Forecasting.Api;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Reorders;

/// <summary>Endpoints for the cost of open reorder proposals by supplier.</summary>
internal static class SupplierTotalEndpoints
{
    private const int MaxPageSize = 500;

    public static void MapSupplierTotals(this IEndpointRouteBuilder app) =>
        app.MapGet("/v1/reorder-proposals/by-supplier", GetReorderProposalsBySupplier)
            .WithSummary("Returns the cost of the open reorder proposals by supplier, highest value first.")
            .WithDescription("`value` is the cost of the goods, based on the product's `unitCost` or otherwise the "
                + "catalogue cost. It excludes the proposals counted in `proposalsWithoutCost`. `orderCosts` is "
                + "additional and counts the product's `orderCost`, or otherwise the supplier's, once per proposal. "
                + "Products without a supplier share one row. `format=csv` returns a CSV file. Without `limit`, a JSON "
                + "response has 50 rows and a file has all of them.")
            .RequireScope(Scopes.Read, Scopes.View);

    private static async Task<Results<Ok<IReadOnlyList<SupplierTotal>>, FileContentHttpResult, ValidationProblem>>
        GetReorderProposalsBySupplier(
        SupplierTotalReader totals,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string format = CsvFile.Json,
        int? limit = null)
    {
        if (ListQuery.ValidatePage(format, limit, MaxPageSize) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        var count = ListQuery.MaxRows(format, limit);
        var rows = paging.Page(await totals.ReadAsync(paging.Offset, count, cancellation), count);
        return format == CsvFile.Json ? TypedResults.Ok(rows) : CsvFile.Create(
            "reorder-proposals-by-supplier",
            rows,
            ("supplier", row => row.Supplier),
            ("name", row => row.Name),
            ("proposals", row => row.Proposals),
            ("units", row => row.Units),
            ("valueMinorUnits", row => row.Value),
            ("proposalsWithoutCost", row => row.ProposalsWithoutCost),
            ("orderCostsMinorUnits", row => row.OrderCosts));
    }
}
