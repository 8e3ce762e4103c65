using System.ComponentModel;
using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Analytics.Stats;

/// <summary>The parameters of <c>/v1/stats</c> besides its period and filters.</summary>
internal sealed class StatsParameters
{
    public const int MaxLimit = TimeAxis.MaxIntervals;

    private const int MaxSearchLength = 200;

    [FromQuery(Name = "metrics")]
    [Description("Metrics from /v1/stats/definitions, separated by commas. The default is net_sales,orders.")]
    public string? Metrics { get; init; }

    [FromQuery(Name = "compare")]
    [Description(PeriodParameters.CompareDescription)]
    public string? Compare { get; init; }

    [FromQuery(Name = "interval")]
    [Description("Splits the period by hour, day, week or month.")]
    public string? Interval { get; init; }

    [FromQuery(Name = "by")]
    [Description("Splits the figures by a dimension from /v1/stats/definitions.")]
    public string? By { get; init; }

    [FromQuery(Name = "search")]
    [Description("With by, words that a row's label or key must contain. The totals still include all rows.")]
    public string? Search { get; init; }

    [FromQuery(Name = "sort")]
    [Description("One of the requested metrics, key or period. A leading minus sorts in descending order. The default "
        + "is period if there is an interval, and otherwise the first metric, descending.")]
    public string? Sort { get; init; }

    [FromQuery(Name = "limit")]
    [Description("The maximum number of rows, up to 10,000. The default is 50, or 10,000 with an interval. "
        + "By default, a CSV file has all rows.")]
    public int? Limit { get; init; }

    [FromQuery(Name = "format")]
    [Description("Either json (the default) or csv. CSV has money in major units.")]
    public string? Format { get; init; }

    /// <exception cref="BadHttpRequestException">A parameter is invalid.</exception>
    public StatsSelection Parse(PeriodParameters period, FilterParameters filters)
    {
        if (Format is not (null or CsvFile.Json or CsvFile.Csv))
        {
            throw new BadHttpRequestException("format must be json or csv.");
        }

        if (Search is not null && (By is null || Search.Length > MaxSearchLength))
        {
            throw new BadHttpRequestException($"search needs by, and can have {MaxSearchLength} characters.");
        }

        var metrics = Metrics?.Split(',', StringSplitOptions.TrimEntries).Distinct().Select(Metric.Parse);
        return new StatsSelection(period.Parse(), [.. metrics ?? [Metric.NetSales, Metric.Orders]])
        {
            Comparison = Compare is null ? null : period.Compare(Compare),
            By = By is null ? null : Dimension.Parse(By),
            Filters = filters.Parse(),
            Interval = Interval switch
            {
                null => null,
                "hour" => Stats.Interval.Hour,
                "day" => Stats.Interval.Day,
                "week" => Stats.Interval.Week,
                "month" => Stats.Interval.Month,
                _ => throw new BadHttpRequestException("interval must be hour, day, week or month."),
            },
        };
    }

    public int GetPageSize() => Limit ?? (Interval is null ? 50 : MaxLimit);
}
