namespace Ecom.Analytics.Stats;

/// <summary>Explains why a figure is missing or covers only a part of the sales.</summary>
internal static class MetricNotes
{
    /// <summary>Adds the metrics from which the notes are derived.</summary>
    public static IReadOnlyList<Metric> AddInputs(IReadOnlyList<Metric> metrics) =>
    [
        .. metrics
            .Union(metrics.Any(metric => metric.IsOfVisits) ? [Metric.Visits] : [])
            .Union(metrics.Any(IsMargin) ? [Metric.Margin, Metric.NetSales, Metric.CostedSales] : []),
    ];

    public static string? Find(Metric metric, Figures totals) =>
        metric.IsOfVisits && totals[Metric.Visits] == 0 ? "No visits recorded"
        : IsMargin(metric) ? DescribeCosts(totals)
        : null;

    private static bool IsMargin(Metric metric) => metric == Metric.Margin || metric == Metric.MarginRate;

    private static string? DescribeCosts(Figures totals)
    {
        var (costed, net) = (totals.Get(Metric.CostedSales), totals.Get(Metric.NetSales));
        return totals[Metric.Margin] is null ? (net == 0 ? null : "No costs recorded")
            : costed == net ? null
            : costed > 0 && costed < net ? $"Costs are known for {Math.Floor(1000m * costed / net) / 10}% of net sales"
            : "Some sales or refunds have no cost";
    }
}
