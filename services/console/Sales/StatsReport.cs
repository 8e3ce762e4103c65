using Ecom.Shops.Tables;

namespace Ecom.Console.Sales;

/// <summary>The response of <c>/v1/stats</c>.</summary>
public sealed record StatsReport(
    DateOnly From,
    DateOnly To,
    StatsComparison? Comparison,
    SalesMetric[] Metrics,
    Dictionary<string, double?> Totals,
    Dictionary<string, double?>? Previous,
    StatsGroup[] Rows,
    int Total)
{
    public string Describe(Format format) => new SalesPeriod(From, To) + Comparison switch
    {
        null => "",
        { Until: null } => $", compared with {Comparison}",
        _ => $", compared with {Comparison} until {format.Time(Comparison.Until, "HH:mm")}",
    };
}

public sealed record StatsComparison(DateOnly From, DateOnly To, DateTimeOffset? Until)
{
    public override string ToString() => new SalesPeriod(From, To).ToString();
}

/// <summary>The figures of one interval, or of one value of a dimension.</summary>
public sealed record StatsGroup(
    string Period, string Key, string Label, Dictionary<string, double?> Values, Dictionary<string, double?>? Previous);

public sealed record SalesDefinitions(SalesMetric[] Metrics, SalesDimension[] Dimensions);

public sealed record SalesDimension(string Name, string Label, string Definition)
{
    /// <summary>Turns Ecom's own names, such as "paid_search", into words. The shop's texts stay as they are.</summary>
    public string ToText(string label) => Name switch
    {
        _ when label is "" => "(none)",
        "channel" or "device" or "customer_type" => Format.Words(label),
        "country" => Countries.Names.GetValueOrDefault(label, label),
        _ => label,
    };
}
