using System.Globalization;
using Ecom.Api.Analytics;
using Ecom.Console.Components;

namespace Ecom.Console.Sales;

/// <summary>Builds charts of one metric over time.</summary>
internal sealed class MetricChart(MetricDescription metric, Format format)
{
    public const string Color = "#6c63ff";
    private const string ComparisonColor = "#8792a2";

    /// <summary>Draws a report of one metric by interval, with its comparison.</summary>
    public static object Draw(StatsResponse report, string interval, Format format)
    {
        var metric = report.Metrics[0];
        var chart = new MetricChart(metric, format);
        var labels = report.Rows.Select(row => chart.Label(row.Period!, interval, report));
        var current = chart.DrawLine(
            $"{new SalesPeriod(report.From, report.To)}", report.Rows.Select(row => row.Values.Get(metric.Name)));
        var previous = chart.DrawLine(
            report.Comparison?.ToText() ?? "",
            report.Rows.Select(row => row.Previous?.Get(metric.Name)),
            ComparisonColor,
            isDashed: true);
        return chart.ToOption(labels, report.Comparison is null ? [current] : [current, previous]);
    }

    public object DrawBars(string name, IEnumerable<double?> values, string color) => new
    {
        type = "bar",
        name,
        color,
        data = values.Select(Scale),
        barGap = "-100%",
        itemStyle = new { borderRadius = 2 },
    };

    public object DrawLine(string name, IEnumerable<double?> values, string color = Color, bool isDashed = false)
    {
        var data = values.Select(Scale).ToArray();
        return new
        {
            type = "line",
            name,
            color,
            data,

            // A value without neighbours has no line.
            showSymbol = data.Where((value, index) => value is not null
                && (data.ElementAtOrDefault(index - 1) ?? data.ElementAtOrDefault(index + 1)) is null).Any(),
            showAllSymbol = true,
            lineStyle = new { type = isDashed ? "dashed" : "solid", width = isDashed ? 1.5 : 2 },
            areaStyle = isDashed ? null : new { opacity = 0.1 },
        };
    }

    public object ToOption(IEnumerable<string> labels, object[] series)
    {
        (string Axis, object Tooltip) formats = metric.Kind switch
        {
            ColumnKind.Money =>
                (format.AddCurrency("{value}"), new { style = "currency", format.Currency }),
            ColumnKind.Percent => ("{value}%", new { style = "unit", unit = "percent", maximumFractionDigits = 2 }),
            _ => ("{value}", new { }),
        };
        return new
        {
            legend = new { selectedMode = false },
            tooltip = new { trigger = "axis", valueFormat = formats.Tooltip },
            xAxis = new { type = "category", data = labels },
            grid = new { bottom = 26 },
            yAxis = new
            {
                splitNumber = 4,
                minInterval = metric.Kind == ColumnKind.Percent ? 0 : 1,
                axisLabel = new { template = formats.Axis },
            },
            series,
        };
    }

    /// <summary>Converts a value of the API to the unit of the axis.</summary>
    public double? Scale(double? value) => (metric.Kind, value) switch
    {
        (ColumnKind.Money, { } minor) => (double)format.ToMajor(minor),
        (ColumnKind.Percent, _) => 100 * value,
        _ => value,
    };

    public string GetWeekday(DateOnly day) => format.Time(format.GetStart(day), "ddd");

    private string Label(string period, string interval, StatsResponse report)
    {
        var start = DateTimeOffset.Parse(period, CultureInfo.InvariantCulture);
        var day = DateOnly.FromDateTime(start.DateTime);
        var date = report.From.Year == report.To.Year ? Format.DayAndMonth(day) : Format.Day(day);
        return interval switch
        {
            "hour" => format.Time(start, report.From == report.To ? "HH:mm" : "ddd HH:mm"),
            "day" => $"{GetWeekday(day)} {date}",
            "week" => date,
            _ => Format.Month(day),
        };
    }
}
