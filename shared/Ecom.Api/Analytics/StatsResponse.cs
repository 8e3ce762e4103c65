namespace Ecom.Api.Analytics;

/// <summary>The figures of a period. Money is in minor units, and an undefined figure is null.</summary>
public sealed record StatsResponse
{
    /// <summary>The ISO 4217 code of all amounts.</summary>
    public required string Currency { get; init; }

    /// <summary>The time zone of the days and hours.</summary>
    public required string TimeZone { get; init; }

    /// <summary>The first day.</summary>
    public required DateOnly From { get; init; }

    /// <summary>The last day, inclusive.</summary>
    public required DateOnly To { get; init; }

    /// <summary>The day of the shop's first order, regardless of the period and filters.</summary>
    public DateOnly? FirstDay { get; init; }

    /// <summary>The day of the shop's latest order, regardless of the period and filters.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>The earlier period, if the request has <c>compare</c>.</summary>
    public ComparedPeriod? Comparison { get; init; }

    /// <summary>The requested metrics, with their definitions.</summary>
    public required IReadOnlyList<MetricDescription> Metrics { get; init; }

    /// <summary>The figures of the whole period, by metric.</summary>
    public required IReadOnlyDictionary<string, decimal?> Totals { get; init; }

    /// <summary>The figures of the whole earlier period, by metric.</summary>
    public IReadOnlyDictionary<string, decimal?>? Previous { get; init; }

    /// <summary>A page of rows. It is empty unless the request has <c>interval</c> or <c>by</c>.</summary>
    public required IReadOnlyList<StatsRow> Rows { get; init; }

    /// <summary>The number of rows on all pages.</summary>
    public required int Total { get; init; }
}

/// <summary>The period that a report is compared with.</summary>
/// <param name="From">The first day.</param>
/// <param name="To">The last day, inclusive.</param>
/// <param name="Until">The time up to which the last day counts, if the reported period is still running.</param>
public sealed record ComparedPeriod(DateOnly From, DateOnly To, DateTimeOffset? Until);

/// <summary>The figures of one interval, one value of a dimension, or both.</summary>
public sealed record StatsRow
{
    /// <summary>The interval's first day in the period, or the start of the hour with the shop's UTC offset.</summary>
    public string? Period { get; init; }

    /// <summary>The value of the dimension, as a filter takes it. It is empty for rows without a value.</summary>
    public string? Key { get; init; }

    /// <summary>The text to show for the key, such as a product's name.</summary>
    public string? Label { get; init; }

    /// <summary>The figures, by metric. They are null in an interval that has not started.</summary>
    public required IReadOnlyDictionary<string, decimal?> Values { get; init; }

    /// <summary>The corresponding figures of the earlier period, by metric.</summary>
    public IReadOnlyDictionary<string, decimal?>? Previous { get; init; }
}

/// <summary>Describes a metric.</summary>
/// <param name="Name">The name in requests.</param>
/// <param name="Label">The name for people.</param>
/// <param name="Unit">One of money (minor units), count and ratio (1 is 100%).</param>
/// <param name="Definition">How it is calculated.</param>
/// <param name="Dimensions">The dimensions by which it can be split and filtered.</param>
/// <param name="Note">Explains why the figure is missing or incomplete.</param>
public sealed record MetricDescription(
    string Name, string Label, string Unit, string Definition, IReadOnlyList<string> Dimensions, string? Note);

/// <summary>Describes a dimension.</summary>
/// <param name="Name">The name in requests.</param>
/// <param name="Label">The name for people.</param>
/// <param name="Definition">What its values mean.</param>
public sealed record DimensionDescription(string Name, string Label, string Definition);

/// <summary>What a report can contain.</summary>
/// <param name="Metrics">The metrics, each with its dimensions.</param>
/// <param name="Dimensions">The dimensions.</param>
public sealed record StatsDefinitions(
    IReadOnlyList<MetricDescription> Metrics, IReadOnlyList<DimensionDescription> Dimensions);
