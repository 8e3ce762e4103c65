namespace Ecom.Lab.Bench.Analytics;

/// <summary>The requests of the Today and Sales pages for a year, also after a click on each top row.</summary>
internal static class AnalyticsRequests
{
    private static readonly string[] _visitFilters =
        ["channel:direct", "campaign:campaign-0", "landing_page:/", "country:GB", "device:mobile"];

    private static readonly string[] _productFilters =
        ["product:product-0", "group:group-0", "category:Department 0", "brand:Brand 0"];

    private static readonly string[] _filters =
        [.. _visitFilters, .. _productFilters, "coupon:COUPON0", "customer_type:returning", "segment:segment-0"];

    public static IEnumerable<(string Kind, string Path)> List(DateOnly today)
    {
        var year = $"from={today.AddDays(-364):O}&to={today:O}";
        yield return ("hours", $"/v1/stats?from={today:O}&compare=week&interval=hour&metrics=net_sales,conversion");
        yield return ("changesOfWeek", "/v1/changes");
        yield return ("changesOfYear", $"/v1/changes?from={today.AddDays(-364):O}&to={today.AddDays(-1):O}");
        foreach (var filter in _filters.Prepend(""))
        {
            var query = filter.Length == 0 ? year : $"{year}&filter={Uri.EscapeDataString(filter)}";
            var stats = $"/v1/stats?{query}&compare=previous&metrics=net_sales,orders";
            var visits = filter.Length == 0 || _visitFilters.Contains(filter) ? ",visits,conversion" : "";
            var charges = _productFilters.Contains(filter) ? "" : ",tax,shipping,total_sales";
            yield return ("totals", $"{stats},order_value,margin,gross_sales,discounts,refunds{charges}{visits}");
            yield return ("chart", $"{stats}{visits}&interval=day");
            foreach (var by in _filters)
            {
                yield return (
                    filter.Length == 0 ? "topRows" : "filteredTopRows",
                    $"{stats}{(_visitFilters.Contains(by) ? visits : ",units")}&by={by.Split(':')[0]}&limit=10");
            }

            if (visits.Length > 0)
            {
                yield return ("funnel", $"/v1/funnel?{query}&by=device");
                yield return ("searches", $"/v1/searches?{query}");
            }

            if (filter.Length == 0 || _productFilters.Contains(filter))
            {
                yield return ("productReports", $"/v1/products/rarely-bought?{query}");
                yield return ("productReports", $"/v1/products/often-returned?{query}");
            }
        }
    }
}
