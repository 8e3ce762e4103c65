using Ecom.Api.Analytics;
using Ecom.Console.Api;

namespace Ecom.Console.Sales;

/// <summary>What the user has selected on the Sales page. Each filter has the form "dimension:value".</summary>
public sealed record SalesView(StatsDefinitions Definitions, SalesPeriod Period, string[] Filters, string? MetricName)
{
    /// <summary>The selected metric, or net sales if the filters do not apply to it.</summary>
    public MetricDescription Metric =>
        Definitions.Metrics.FirstOrDefault(metric => metric.Name == MetricName && Allows(metric))
        ?? GetMetric(SalesMetric.NetSales);

    public MetricDescription GetMetric(string name) => Definitions.Metrics.First(metric => metric.Name == name);

    /// <summary>Returns the dimension with a name, or that of a filter.</summary>
    public DimensionDescription? FindDimension(string text) =>
        Definitions.Dimensions.FirstOrDefault(dimension => dimension.Name == text.Split(':')[0]);

    public bool Allows(MetricDescription metric) => FindConflict(metric.Dimensions) is null;

    /// <summary>Says which filters a report with these dimensions cannot apply, or returns null.</summary>
    public string? FindConflict(IEnumerable<string> dimensions)
    {
        var others = Filters.Select(FindDimension).OfType<DimensionDescription>()
            .ExceptBy(dimensions, dimension => dimension.Name)
            .Select(dimension => dimension.Label.ToLowerInvariant())
            .ToArray();
        return others is [] ? null : $"Cannot be filtered by {string.Join(" or ", others)}";
    }

    /// <summary>Returns the filters without this one if it is set, or else with it alone in its dimension.</summary>
    public string[] Toggle(string filter) => Filters.Contains(filter)
        ? [.. Filters.Except([filter])]
        : [.. Filters.Where(other => FindDimension(other) != FindDimension(filter)), filter];

    /// <summary>Returns the address of the orders behind a figure, or null if it counts visits.</summary>
    /// <param name="metric">The figure.</param>
    /// <param name="row">The filter of the row that has the figure, or null for a total.</param>
    public string? GetOrdersAddress(MetricDescription metric, string? row = null) => !metric.IsOfOrders ? null
        : $"/sales/orders?from={Period.From:O}&to={Period.To:O}&metric={metric.Name}"
            + string.Concat(Filters.Select(filter => $"&filter={Uri.EscapeDataString(filter)}"))
            + (row is null ? "" : $"&row={Uri.EscapeDataString(row)}");

    /// <summary>Returns the audience builder's address.</summary>
    /// <param name="step">Such as "reached=2", "left=2" or null for the buyers.</param>
    public string GetAudienceAddress(string? step = null) =>
        Links.Escape($"/audiences/new?from={Period.From}&to={Period.To}")
        + string.Concat(Filters.Select(filter => Links.Escape($"&filter={filter}")))
        + (step is null ? "" : $"&{step}");

    /// <summary>Adds the days and the filters to a request.</summary>
    public Resource AddTo(Resource resource) => Filters.Aggregate(
        resource.With("from", Period.From).With("to", Period.To), (request, filter) => request.With("filter", filter));

    public Resource GetStats(ServiceApi api, params IEnumerable<MetricDescription> metrics) =>
        AddTo(api.Analytics($"v1/stats"))
            .With("metrics", string.Join(',', metrics.Select(metric => metric.Name)))
            .With("compare", Period.Comparison);
}
