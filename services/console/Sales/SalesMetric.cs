using Ecom.Console.Components;

namespace Ecom.Console.Sales;

/// <summary>A metric as the analytics service describes it.</summary>
public sealed record SalesMetric(
    string Name, string Label, string Unit, string Definition, string[] Dimensions, string? Note)
{
    public const string NetSales = "net_sales";

    public static IReadOnlyList<string> Headlines { get; } =
        [NetSales, "orders", "order_value", "visits", "conversion", "margin"];

    /// <summary>Whether it adds up orders rather than visits, which have no coupon.</summary>
    public bool IsOfOrders => Dimensions.Contains("coupon");

    public ColumnKind Kind => Unit switch
    {
        "money" => ColumnKind.Money,
        "ratio" => ColumnKind.Percent,
        _ => ColumnKind.Number,
    };

    public string ToText(double? value, Format format) => Kind switch
    {
        ColumnKind.Money => format.Money(value),
        ColumnKind.Percent => Format.Percent(value, 2),
        _ => Format.Count(value),
    };

    /// <summary>Returns whether a rise or a fall is good news.</summary>
    public Tone GetTone(bool isRise) => Name switch
    {
        "discounts" or "list_reductions" or "tax" or "shipping" or "other_charges" or "estimated_orders" =>
            Tone.Neutral,
        "refunds" or "cancelled_orders" => isRise ? Tone.Bad : Tone.Good,
        _ => isRise ? Tone.Good : Tone.Bad,
    };
}
