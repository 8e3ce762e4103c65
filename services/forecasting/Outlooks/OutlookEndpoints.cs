using Ecom.Forecasting.Api;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Outlooks;

/// <summary>Endpoints for the demand of the coming twelve months.</summary>
internal static class OutlookEndpoints
{
    private const int MaxPageSize = 500;
    private const int MaxPastDays = 1_100;
    private const string GroupText = "The ID of a group of variants.";
    private const string CategoryText = "A category path in any letter case. Its subcategories are included.";

    public static void MapOutlooks(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/outlook", GetOutlook)
            .WithSummary("Returns twelve months of expected demand and revenue, with past sales and last year.")
            .WithDescription("It covers one product, group or category, or else the whole shop. Past sales include "
                + "products that are no longer on sale. `format=csv` returns the periods as a CSV file.")
            .WithParameter("group", GroupText)
            .WithParameter("category", CategoryText)
            .WithParameter("by", "`day`, `week` or `month`. Weeks start on Monday.")
            .WithParameter("pastDays", $"The number of days of past sales to include, from 0 to {MaxPastDays}.")
            .ProducesErrors(404)
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/outlook/products", GetProductOutlooks)
            .WithSummary("Lists each product's expected demand for twelve months.")
            .WithDescription("The products with the highest demand in the next 28 days come first. `format=csv` "
                + "returns all products as a CSV file with a column for each period.")
            .WithParameter("group", GroupText)
            .WithParameter("category", CategoryText)
            .WithParameter("by", "`week` or `month`. Weeks start on Monday.")
            .ProducesErrors(404)
            .RequireScope(Scopes.Read, Scopes.View);
    }

    private static async Task<Results<Ok<OutlookResponse>, FileContentHttpResult, ValidationProblem, ProblemHttpResult>>
        GetOutlook(
        OutlookReport report,
        CancellationToken cancellation,
        string? productId = null,
        string? group = null,
        string? category = null,
        string by = DayRange.Month,
        int pastDays = 0,
        string format = CsvFile.Json)
    {
        var scope = new OutlookScope(productId, group, CategoryPath.CleanFilter(category));
        var problem = Validate(scope, by, DayRange.Day, DayRange.Week, DayRange.Month)
            ?? (pastDays is < 0 or > MaxPastDays
                ? ("pastDays", $"0 to {MaxPastDays}.")
                : ListQuery.ValidatePage(format, null, MaxPageSize));
        if (problem is not null)
        {
            return ApiErrors.Invalid(problem);
        }

        if (await report.SelectAsync(scope, cancellation) is not { } selection)
        {
            return Unknown(scope);
        }

        var days = selection.Year with { First = selection.Year.First.AddDays(-pastDays) };
        var outlook = await report.GetTotalsAsync(selection, days, by, cancellation);
        return format == CsvFile.Json ? TypedResults.Ok(outlook) : CsvFile.Create(
            "outlook",
            outlook.Periods,
            ("firstDay", row => $"{row.FirstDay:O}"),
            ("lastDay", row => $"{row.LastDay:O}"),
            ("expected", row => row.Expected),
            ("low80", row => row.Low80),
            ("high80", row => row.High80),
            ("low95", row => row.Low95),
            ("high95", row => row.High95),
            ("revenueMinorUnits", row => row.Revenue),
            ("sold", row => row.Sold),
            ("soldRevenueMinorUnits", row => row.SoldRevenue),
            ("lastYear", row => row.LastYear),
            ("lastYearRevenueMinorUnits", row => row.LastYearRevenue),
            ("netRevenueMinorUnits", row => row.NetRevenue),
            ("soldNetRevenueMinorUnits", row => row.SoldNetRevenue),
            ("lastYearNetRevenueMinorUnits", row => row.LastYearNetRevenue));
    }

    private static async Task<
        Results<Ok<IReadOnlyList<ProductPeriods>>, FileContentHttpResult, ValidationProblem, ProblemHttpResult>>
        GetProductOutlooks(
        OutlookReport report,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? group = null,
        string? category = null,
        string by = DayRange.Month,
        string format = CsvFile.Json,
        int? limit = null)
    {
        var scope = new OutlookScope(null, group, CategoryPath.CleanFilter(category));
        var problem = Validate(scope, by, DayRange.Week, DayRange.Month)
            ?? ListQuery.ValidatePage(format, limit, MaxPageSize);
        if (problem is not null)
        {
            return ApiErrors.Invalid(problem);
        }

        if (await report.SelectAsync(scope, cancellation) is not { } all)
        {
            return Unknown(scope);
        }

        var count = ListQuery.MaxRows(format, limit);
        DayRange[] periods = [.. all.Year.Split(by)];
        var page = all with { Products = [.. all.Products.Skip(paging.Offset).Take(count)] };
        paging.SetTotal(all.Products.Count);
        var rows = paging.Page(await report.GetProductsAsync(page, periods, cancellation), count);
        return format == CsvFile.Json ? TypedResults.Ok(rows) : CsvFile.Create(
            "product-outlooks",
            rows,
            [
                ("productId", row => row.ProductId),
                ("name", row => row.Name),
                ("category", row => row.Category),
                .. periods.Select(ToColumn),
            ]);

        static (string, Func<ProductPeriods, object?>) ToColumn(DayRange period, int index) =>
            ($"{period.First:O}", row => row.Periods[index].Expected);
    }

    private static FieldErrors? Validate(OutlookScope scope, string by, params string[] periods) =>
        !periods.Contains(by) ? ("by", $"One of {string.Join(", ", periods)}.")
        : new[] { scope.ProductId, scope.Group, scope.Category }.Count(filter => filter is not null) > 1
            ? ("query", "Give only one of productId, group and category.")
        : null;

    private static ProblemHttpResult Unknown(OutlookScope scope) => ApiErrors.NotFound(
        "No such products",
        scope switch
        {
            { ProductId: { } id } => $"The product \"{id}\" is in neither the catalogue nor any order.",
            { Group: { } id } => $"No product is in the group \"{id}\".",
            _ => $"No product is in the category \"{scope.Category}\".",
        });
}
