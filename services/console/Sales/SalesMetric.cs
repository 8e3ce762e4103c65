using Ecom.Api.Analytics;
using Ecom.Console.Components;

namespace Ecom.Console.Sales;

/// <summary>Names and shows the metrics of the analytics service.</summary>
internal static class SalesMetric
{
    public const string NetSales = "net_sales";

    public static IReadOnlyList<string> Headlines { get; } =
        [NetSales, "orders", "order_value", "visits", "conversion", "margin"];

    extension(MetricDescription metric)
    {
        /// <summary>Whether it adds up orders rather than visits, which have no coupon.</summary>
        public bool IsOfOrders => metric.Dimensions.Contains("coupon");

        public ColumnKind Kind => metric.Unit switch
        {
            "money" => ColumnKind.Money,
            "ratio" => ColumnKind.Percent,
            _ => ColumnKind.Number,
        };
    }

    public static string ToText(this MetricDescription metric, double? value, Format format) => metric.Kind switch
    {
        ColumnKind.Money => format.Money(value),
        ColumnKind.Percent => Format.Percent(value, 2),
        _ => Format.Count(value),
    };

    /// <summary>Returns whether a rise or a fall is good news.</summary>
    public static Tone GetTone(this MetricDescription metric, bool isRise) => metric.Name switch
    {
        "discounts" or "list_reductions" or "tax" or "shipping" or "other_charges" or "estimated_orders" =>
            Tone.Neutral,
        "refunds" or "cancelled_orders" => isRise ? Tone.Bad : Tone.Good,
        _ => isRise ? Tone.Good : Tone.Bad,
    };
}
