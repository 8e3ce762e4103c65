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
        var reports = app.MapGroup("/v1/reports").RequireScope(Scopes.Read, Scopes.View);
        reports.MapGet("/cohorts", RetentionReports.GetCohorts)
            .AlsoProduces<string>("image/svg+xml")
            .WithParameter("periods", "The number of months or weeks to report.")
            .WithSummary("Reports customer retention by cohort.")
            .WithDescription(
                "Customers are grouped by the month or week of their first order, as selected by period. The "
                + "report shows how many of them ordered in each later period. The format is json, csv or svg.");
        reports.MapGet("/recency-frequency", RetentionReports.GetRecencyFrequency)
            .AlsoProduces<string>("image/svg+xml")
            .WithSummary("Reports customers and their spend by order recency and frequency.")
            .WithDescription("The format is json, csv or svg.");
        reports.MapGet("/buyers", GetBuyers)
            .WithSummary("Reports the new and returning customers of each of the last 24 months that has orders.");
        reports.MapGet("/segments", GetSegmentValues)
            .WithSummary("Reports the value of each segment, highest first.")
            .WithDescription("The format is json or csv.");
        reports.MapGet("/movements", MovementReport.GetAsync)
            .WithName("GetMovements")
            .AlsoProduces<string>("image/svg+xml")
            .WithParameter("periods", "The number of consecutive periods to report.")
            .ProducesErrors(404)
            .WithSummary("Reports how customers moved between segments.")
            .WithDescription(
                "Movements are reported for consecutive periods, which are 30 days long by default. The format is "
                + "json, csv or svg.");
        reports.MapGet("/groups", GroupReport.GetAsync)
            .WithName("GetGroups")
            .WithSummary("Reports customers, orders and spend by group.")
            .WithDescription(
                "Group by age, gender, country, region, city, segment, orders or spent, or by up to three of them, "
                + "as in by=age,gender. The format is json or csv.");
        reports.MapGet("/second-order", GetSecondOrder)
            .WithSummary("Reports which products in a first order lead to a second order.")
            .WithDescription(
                "Products are ranked by the share of their buyers who ordered again within the given number of "
                + "days (90 by default). The isCertain field is true if the difference from other products is "
                + "statistically significant. The format is json or csv.");
    }

    private static Task<IReadOnlyList<MonthlyBuyers>> GetBuyers(ReportStore reports, CancellationToken cancellation) =>
        reports.ReadBuyersAsync(cancellation);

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
            int minCustomers = 20,
            string format = CsvFile.Json)
    {
        if (days is < 1 or > MaxDays || minCustomers < 1 || format is not (CsvFile.Json or CsvFile.Csv))
        {
            return Invalid($"days 1 to {MaxDays}; minCustomers at least 1; format json or csv.");
        }

        var rows = await reports.ReadSecondOrdersAsync(days, minCustomers, cancellation);
        var all = rows.Single(row => row.ProductId is null);
        var products = SecondOrders.Compare(all, [.. rows.Where(row => row.ProductId is not null)]);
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
        ApiErrors.Invalid("query", problem);
}
