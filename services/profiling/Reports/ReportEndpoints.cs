using System.ComponentModel;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Profiling.Reports;

/// <summary>
/// The marketing reports: returning customers, segment value, and products that lead to repeat orders.
/// </summary>
internal static class ReportEndpoints
{
    private const int MaxDays = 730;

    public static void MapReports(this IEndpointRouteBuilder app)
    {
        var reports = app.MapGroup("/v1/reports").RequireScope(Scopes.Read);
        reports.MapGet("/cohorts", RetentionReports.GetCohorts)
            .WithName(nameof(RetentionReports.GetCohorts))
            .AlsoProduces<string>("image/svg+xml")
            .WithParameter("periods", "The number of months or weeks to report.")
            .WithSummary("Customers by the month or week (period) of their first order, and how many of them ordered "
                + "in each one after it. format: json, csv or svg.");
        reports.MapGet("/recency-frequency", RetentionReports.GetRecencyFrequency)
            .WithName(nameof(RetentionReports.GetRecencyFrequency))
            .AlsoProduces<string>("image/svg+xml")
            .WithSummary("How recently and how often customers ordered, and what they spent. format: json, csv "
                + "or svg.");
        reports.MapGet("/segments", GetSegmentValues)
            .WithName(nameof(GetSegmentValues))
            .WithSummary("What each segment is worth, the most first. format: json or csv.");
        reports.MapGet("/movements", MovementReport.GetAsync)
            .WithName("GetMovements")
            .AlsoProduces<string>("image/svg+xml")
            .WithParameter("periods", "The number of consecutive periods to report.")
            .ProducesErrors(404)
            .WithSummary("How customers moved between segments within some days (default 30), period by period. "
                + "format: json, csv or svg.");
        reports.MapGet("/groups", GroupReport.GetAsync)
            .WithName("GetGroups")
            .WithSummary("Customers, orders and money by age, gender, country, region, city, segment, orders or spent, "
                + "or by up to three of them (by=age,gender). format: json or csv.");
        reports.MapGet("/second-order", GetSecondOrder)
            .WithName(nameof(GetSecondOrder))
            .WithSummary("Products of first orders by the share of their buyers who ordered again within some days "
                + "(default 90). format: json or csv.")
            .WithDescription("isCertain says that the difference from other products is more than chance.");
    }

    private static async Task<Results<Ok<IReadOnlyList<SegmentValue>>, ValidationProblem, FileContentHttpResult>>
        GetSegmentValues(ReportStore reports, CancellationToken cancellation, string format = CsvFile.Json)
    {
        if (format is not (CsvFile.Json or CsvFile.Csv))
        {
            return Invalid("format json or csv.");
        }

        var rows = await reports.ReadSegmentsAsync(cancellation);
        return format == CsvFile.Json
            ? TypedResults.Ok(rows)
            : CsvFile.Create(
                "segments",
                rows,
                ("segment", row => row.Segment ?? ""),
                ("customers", row => row.Customers),
                ("orders", row => row.Orders),
                ("spent", row => row.Spent),
                ("spent in 90 days", row => row.Spent90Days));
    }

    private static async Task<Results<Ok<SecondOrdersResponse>, ValidationProblem, FileContentHttpResult>>
        GetSecondOrder(
            ReportStore reports,
            CancellationToken cancellation,
            int days = 90,
            int? minCustomers = null,
            [Description("Deprecated. Use minCustomers.")] int fewest = 20,
            string format = CsvFile.Json)
    {
        minCustomers ??= fewest;
        if (days is < 1 or > MaxDays || minCustomers < 1 || format is not (CsvFile.Json or CsvFile.Csv))
        {
            return Invalid($"days 1 to {MaxDays}; minCustomers at least 1; format json or csv.");
        }

        var rows = await reports.ReadSecondOrdersAsync(days, minCustomers.Value, cancellation);
        var all = rows.Single(row => row.ProductId is null);
        var products = SecondOrder.Compare(all, [.. rows.Where(row => row.ProductId is not null)]);
        return format == CsvFile.Json
            ? TypedResults.Ok(new SecondOrdersResponse(all.Buyers, all.Again, products))
            : CsvFile.Create(
                "second-order",
                products,
                ("productId", row => row.ProductId),
                ("name", row => row.Name ?? ""),
                ("buyers", row => row.Buyers),
                ("again", row => row.Again),
                ("share", row => row.Share),
                ("share of others", row => row.OthersShare),
                ("certain", row => row.IsCertain ? "yes" : "no"));
    }

    public static ValidationProblem Invalid(string problem) =>
        TypedResults.ValidationProblem(new Dictionary<string, string[]> { ["query"] = [problem] });
}

/// <summary>The report on which products in a first order lead to a second order.</summary>
/// <param name="Customers">The number of customers whose first order is old enough to be included.</param>
/// <param name="Again">The number of those customers who ordered again within the period.</param>
/// <param name="Products">The products of first orders, highest repeat rate first.</param>
internal sealed record SecondOrdersResponse(int Customers, int Again, IReadOnlyList<SecondOrder> Products);
