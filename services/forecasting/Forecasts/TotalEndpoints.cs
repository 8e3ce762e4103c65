using Ecom.Forecasting.Api;
using Ecom.Forecasting.Sales;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Shops.Cleaning;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Endpoints for the expected demand of categories, days and the entire shop.</summary>
internal static class TotalEndpoints
{
    private const int MaxPageSize = 500;

    public static void MapTotals(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/demand", GetDemand)
            .WithSummary("Returns the total expected demand and revenue for the next 28 days.")
            .WithDescription("The totals are sums of the product forecasts, and the units include intervals. Those of "
                + "the whole shop also allow for new products and unusually large orders. `by` "
                + "groups them by shop, category or day. `category` restricts them to a category and its "
                + "subcategories; a category that has no products is rejected. `format=csv` returns a CSV file. "
                + "Without `limit`, a JSON response has 50 rows and a file has all of them.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/demand/baseline", GetRevenueBaseline)
            .WithSummary("Returns the revenue of the last 28 days at the prices that forecasts use.")
            .WithDescription("Like the expected revenue, it is after the usual discounts, before refunds, and includes "
                + "any tax in the catalogue's prices.")
            .RequireScope(Scopes.Read, Scopes.View);
    }

    private static async Task<Ok<RevenueBaseline>> GetRevenueBaseline(
        DemandTotalReader totals, CancellationToken cancellation) =>
        TypedResults.Ok(await totals.ReadBaselineAsync(cancellation));

    private static async Task<Results<Ok<IReadOnlyList<DemandTotal>>, FileContentHttpResult, ValidationProblem>>
        GetDemand(
        DemandTotalReader totals,
        StockStore catalogue,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string by = "shop",
        string? category = null,
        string format = CsvFile.Json,
        int? limit = null)
    {
        category = CategoryPath.CleanFilter(category);
        var problem = !DemandTotalReader.Groups.Contains(by)
            ? ("by", $"One of {string.Join(", ", DemandTotalReader.Groups)}.")
            : ListQuery.ValidatePage(format, limit, MaxPageSize)
                ?? await CategoryQuery.ValidateAsync(catalogue, category, cancellation);
        if (problem is not null)
        {
            return ApiErrors.Invalid(problem);
        }

        var count = ListQuery.MaxRows(format, limit);
        var rows = paging.Page(await totals.ReadAsync(by, category, paging.Offset, count, cancellation), count);
        return format == CsvFile.Json ? TypedResults.Ok(rows) : CsvFile.Create(
            "demand",
            rows,
            (by, row => row.Group),
            ("products", row => row.Products),
            ("units", row => row.Units),
            ("low80", row => row.Low80),
            ("high80", row => row.High80),
            ("low95", row => row.Low95),
            ("high95", row => row.High95),
            ("revenueMinorUnits", row => row.Revenue),
            ("productsWithoutPrice", row => row.ProductsWithoutPrice),
            ("netRevenueMinorUnits", row => row.NetRevenue));
    }
}
