using Ecom.Analytics.Stats;

namespace Ecom.Analytics.OrderLists;

/// <summary>The rows to list, and their order.</summary>
internal sealed record OrderSelection(StatsSelection Stats, string SortColumn, bool IsDescending)
{
    /// <summary>The metric that each row must contribute to, or null for all rows.</summary>
    public Metric? Behind { get; init; }

    /// <summary>The value that the rows have in the dimension by which the report is split.</summary>
    public string Key { get; init; } = "";

    public string? Kind { get; init; }

    public string? Search { get; init; }
}
