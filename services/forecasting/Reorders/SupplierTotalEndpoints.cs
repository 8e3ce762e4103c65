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
            .WithName(nameof(GetReorderProposalsBySupplier))
            .WithSummary("What the open proposals cost, by supplier, the greatest value first. format=csv gives a "
                + "file for spreadsheets.")
            .WithDescription("value is that of the goods, at the product's unitCost, else the catalogue's cost; it "
                + "leaves out proposalsWithoutCost. orderCosts come on top: the product's orderCost, else the "
                + "supplier's, once per proposal. Products without a supplier share one row. Without limit, a response "
                + "has 50 rows and a file has all.")
            .RequireScope(Scopes.Read);

    private static async Task<Results<Ok<IReadOnlyList<SupplierTotal>>, FileContentHttpResult, ValidationProblem>>
        GetReorderProposalsBySupplier(
        SupplierTotalReader totals,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string format = CsvFile.Json,
        int? limit = null)
    {
        if (ListQuery.ValidatePage(format, paging.Offset, limit, MaxPageSize) is { } problem)
        {
            return problem;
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
