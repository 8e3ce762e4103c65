namespace Ecom.Analytics.Stats;

/// <summary>The figures to read, and how to split them.</summary>
internal sealed record StatsSelection(Period Period, IReadOnlyList<Metric> Metrics)
{
    public Comparison? Comparison { get; init; }

    public Interval? Interval { get; init; }

    public Dimension? By { get; init; }

    public Filters Filters { get; init; } = Filters.None;

    /// <summary>The dimensions that split or filter the figures.</summary>
    public IEnumerable<Dimension> Dimensions => By is null ? Filters.Dimensions : Filters.Dimensions.Union([By]);

    /// <exception cref="BadHttpRequestException">A metric does not have one of the dimensions.</exception>
    public void Validate()
    {
        foreach (var metric in Metrics)
        {
            if (Dimensions.Except(metric.Dimensions).FirstOrDefault() is { } dimension)
            {
                throw new BadHttpRequestException(
                    $"{metric} cannot be {(dimension == By ? "split" : "filtered")} by {dimension}. "
                    + $"Its dimensions are {string.Join(", ", metric.Dimensions)}. The metrics of {dimension} are "
                    + $"{string.Join(", ", Metric.All.Where(other => other.Dimensions.Contains(dimension)))}.");
            }
        }
    }
}
