using System.Globalization;
using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Profiling.Reports;

/// <summary>
/// The retention reports by cohort and by recency and frequency, which are also available as heat maps.
/// </summary>
internal static class RetentionReports
{
    private const int MaxPeriods = 60;
    private const string Svg = "svg";
    private static readonly string[] _formats = [CsvFile.Json, CsvFile.Csv, Svg];

    public static async Task<Results<Ok<IReadOnlyList<CohortPeriod>>, ValidationProblem, FileContentHttpResult,
        ContentHttpResult>> GetCohorts(
            ReportStore reports,
            CancellationToken cancellation,
            string period = "month",
            int periods = 12,
            string format = CsvFile.Json)
    {
        if (period is not ("month" or "week") || periods is < 1 or > MaxPeriods || !_formats.Contains(format))
        {
            return ReportEndpoints.Invalid(
                $"period month or week; periods 1 to {MaxPeriods}; format {string.Join(", ", _formats)}.");
        }

        var rows = await reports.ReadCohortsAsync(period, periods, cancellation);
        return format switch
        {
            CsvFile.Csv => CsvFile.Create(
                "cohorts",
                rows,
                ("cohort", row => Text(row.Cohort)),
                ("after", row => row.After),
                ("customers", row => row.Customers),
                ("orders", row => row.Orders),
                ("spent", row => row.Spent)),
            Svg => SvgResult(DrawCohorts(rows, period)),
            _ => TypedResults.Ok(rows),
        };
    }

    public static async Task<Results<Ok<GridResponse>, ValidationProblem, FileContentHttpResult, ContentHttpResult>>
        GetRecencyFrequency(ReportStore reports, CancellationToken cancellation, string format = CsvFile.Json)
    {
        if (!_formats.Contains(format))
        {
            return ReportEndpoints.Invalid($"format {string.Join(", ", _formats)}.");
        }

        var cells = await reports.ReadGridAsync(cancellation);
        return format switch
        {
            CsvFile.Csv => CsvFile.Create(
                "recency-frequency",
                cells,
                ("days since the last order", cell => ReportStore.Recencies.Names[cell.Recency]),
                ("orders", cell => ReportStore.Frequencies.Names[cell.Frequency]),
                ("customers", cell => cell.Customers),
                ("spent", cell => cell.Spent)),
            Svg => SvgResult(DrawGrid(cells)),
            _ => TypedResults.Ok(new GridResponse(ReportStore.Recencies.Names, ReportStore.Frequencies.Names, cells)),
        };
    }

    private static string DrawCohorts(IReadOnlyList<CohortPeriod> rows, string period)
    {
        var last = rows.Select(row => row.After).DefaultIfEmpty().Max();
        return HeatMap.Draw(
            $"Customers who ordered again, by the {period} of their first order",
            ["customers", .. Enumerable.Range(1, last).Select(after => $"{period} {after}")],
            [.. rows.GroupBy(row => row.Cohort).Select(Line)]);

        (string Head, IReadOnlyList<(double Share, string Text)?> Cells) Line(IGrouping<DateOnly, CohortPeriod> cohort)
        {
            var first = cohort.First(row => row.After == 0).Customers;
            var later = cohort.ToDictionary(row => row.After, row => (double)row.Customers / first);
            return (Text(cohort.Key)[..(period == "month" ? 7 : 10)],
            [
                (0, Text(first)),
                .. Enumerable.Range(1, last).Select(after => later.TryGetValue(after, out var share)
                    ? ((double Share, string Text)?)(share, $"{Text(Math.Round(100 * share))} %")
                    : null),
            ]);
        }
    }

    private static string DrawGrid(IReadOnlyList<GridCell> cells)
    {
        var max = cells.Select(cell => cell.Customers).DefaultIfEmpty(1).Max();
        var known = cells.ToDictionary(cell => (cell.Recency, cell.Frequency));
        return HeatMap.Draw(
            "Customers by days since their last order, and by orders",
            ReportStore.Frequencies.Names,
            [.. Enumerable.Range(0, ReportStore.Recencies.Count).Select(recency => (
                ReportStore.Recencies.Names[recency],
                (IReadOnlyList<(double Share, string Text)?>)[.. Enumerable.Range(0, ReportStore.Frequencies.Count)
                    .Select(frequency => known.TryGetValue((recency, frequency), out var cell)
                        ? ((double Share, string Text)?)((double)cell.Customers / max, Text(cell.Customers))
                        : null)]))]);
    }

    private static string Text(IFormattable value) =>
        value.ToString(value is DateOnly ? "yyyy-MM-dd" : null, CultureInfo.InvariantCulture);

    private static ContentHttpResult SvgResult(string svg) => TypedResults.Text(svg, "image/svg+xml");
}
