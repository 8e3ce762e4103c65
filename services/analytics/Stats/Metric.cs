using Ecom.Hosting.Http;

namespace Ecom.Analytics.Stats;

/// <summary>A figure of a report: the sum of a column, or the ratio of two sums.</summary>
internal sealed record Metric(string Name, string Label, string Unit, string Definition)
{
    public const string Money = "money";
    public const string Count = "count";
    public const string Ratio = "ratio";

    public static readonly Metric Orders = new(
        "orders", "Orders", Count, "The number of orders placed, including those that were cancelled later.");

    public static readonly Metric GrossSales = new(
        "gross_sales", "Gross sales", Money, "Price times quantity, before discounts, refunds, tax and shipping.");

    public static readonly Metric Discounts = new(
        "discounts", "Discounts", Money, "Discounts on products and on whole orders, without tax.");

    public static readonly Metric Refunds = new(
        "refunds", "Refunds", Money,
        "The value of refunded and cancelled goods, without tax and shipping, on the day of the refund or "
        + "cancellation.");

    public static readonly Metric NetSales = new(
        "net_sales", "Net sales", Money, "Gross sales minus discounts and refunds, without tax and shipping.");

    public static readonly Metric Tax = new("tax", "Tax", Money, "Tax charged minus tax refunded.")
    {
        Dimensions = Dimension.OfOrders,
    };

    public static readonly Metric Shipping = new(
        "shipping", "Shipping", Money, "Shipping charged minus shipping refunded.")
    {
        Dimensions = Dimension.OfOrders,
    };

    public static readonly Metric TotalSales = new(
        "total_sales", "Total sales", Money, "Net sales plus tax, shipping and other charges.")
    {
        Dimensions = Dimension.OfOrders,
    };

    public static readonly Metric ListReductions = new(
        "list_reductions", "Below list price", Money,
        "What goods were priced below their list or compare-at price, without tax. It is not a discount.");

    public static readonly Metric OtherCharges = new(
        "other_charges", "Other charges", Money, "Tips, fees and the amounts that an order's lines do not explain.")
    {
        Dimensions = Dimension.OfOrders,
    };

    public static readonly Metric GiftCards = new(
        "gift_cards", "Gift cards sold", Money, "Gift cards sold minus those refunded. They become sales when spent.")
    {
        Dimensions = Dimension.OfOrders,
    };

    public static readonly Metric EstimatedOrders = new(
        "estimated_orders", "Estimated orders", Count, "The number of orders whose tax or discounts were inferred.");

    public static readonly Metric Units = new("units", "Units", Count, "Units sold minus units returned or cancelled.");

    public static readonly Metric UnitsOrdered = new(
        "units_ordered", "Units ordered", Count, "Units sold, before returns and cancellations.");

    public static readonly Metric UnitsReturned = new(
        "units_returned", "Units returned", Count, "Units refunded, without cancellations, on the day of the refund.");

    public static readonly Metric Margin = new(
        "margin", "Margin", Money, "Net sales minus the cost of the goods. Sales without a known cost are left out.")
    {
        Requires = "costed_lines",
    };

    public static readonly Metric MarginRate = new(
        "margin_rate", "Margin rate", Ratio, "Margin divided by the net sales whose cost is known.")
    {
        Column = "margin",
        Divisor = "costed_sales",
    };

    public static readonly Metric OrderValue = new(
        "order_value", "Average order value", Money, "Gross sales minus discounts, divided by the number of orders.")
    {
        Column = "discounted_sales",
        Divisor = "orders",
    };

    public static readonly Metric CancelledOrders = new(
        "cancelled_orders", "Cancelled orders", Count, "The number of orders cancelled, on the day of cancellation.");

    public static readonly Metric Visits = CountVisits(
        "visits", "Visits", "The number of visits, without bots. A visit ends after 30 minutes without activity.");

    public static readonly Metric ProductVisits = CountVisits(
        "product_visits", "Viewed a product", "The number of visits that reached a product page or a later step.");

    public static readonly Metric CartVisits = CountVisits(
        "cart_visits", "Added to cart", "The number of visits that reached the cart or a later step.");

    public static readonly Metric CheckoutVisits = CountVisits(
        "checkout_visits", "Reached checkout", "The number of visits that reached the checkout or ended in an order.");

    public static readonly Metric OrderVisits = CountVisits(
        "order_visits", "Ordered", "The number of visits that ended in an order.");

    public static readonly Metric Conversion = new(
        "conversion", "Conversion rate", Ratio, "The share of visits that ended in an order. A visit counts when it "
            + "starts, even if its order came after the end of the period.")
    {
        Column = "order_visits",
        Divisor = "visits",
        Dimensions = Dimension.OfVisits,
    };

    public static readonly Metric CostedSales = new(
        "costed_sales", "Net sales with a cost", Money, "The net sales of the goods whose cost is known.");

    public static IReadOnlyList<Metric> All { get; } =
    [
        Orders, GrossSales, Discounts, Refunds, NetSales, Tax, Shipping, TotalSales, Units, UnitsOrdered, UnitsReturned,
        Margin, MarginRate, CostedSales, OrderValue, CancelledOrders, Visits, Conversion, ProductVisits, CartVisits,
        CheckoutVisits, OrderVisits, ListReductions, OtherCharges, GiftCards, EstimatedOrders,
    ];

    /// <summary>The visits that reached each step of the funnel, in the order of the steps.</summary>
    public static IReadOnlyList<Metric> FunnelSteps { get; } =
        [Visits, ProductVisits, CartVisits, CheckoutVisits, OrderVisits];

    /// <summary>The dimensions by which it can be split and filtered.</summary>
    public IReadOnlyList<Dimension> Dimensions { get; private init; } = Dimension.All;

    public bool IsOfVisits => Dimensions == Dimension.OfVisits;

    /// <summary>The columns whose sums it needs.</summary>
    public IEnumerable<string> Columns => new[] { Column, Divisor, Requires }.OfType<string>();

    /// <summary>The column whose sum is the value, or null if the value needs more than that.</summary>
    public string? SumColumn => Divisor is null && Requires is null ? Column : null;

    private string Column { get; init; } = Name;

    private string? Divisor { get; init; }

    // The metric has no value if the sum of this column is zero.
    private string? Requires { get; init; }

    /// <exception cref="BadHttpRequestException">The name is unknown.</exception>
    public static Metric Parse(string name) => All.FirstOrDefault(metric => metric.Name == name)
        ?? throw new BadHttpRequestException($"'{name}' is not a metric. Choose from {string.Join(", ", All)}.");

    /// <summary>Returns whether a column counts an order once, however many of its lines match.</summary>
    public static bool CountsOrders(string column) => column is "orders" or "cancelled_orders" or "estimated_orders";

    /// <summary>Returns the value in major units.</summary>
    public ExactNumber ToCsv(decimal? value, int minorDigits) =>
        new(value * (Unit == Money ? new(1, 0, 0, false, (byte)minorDigits) : 1m));

    /// <summary>Returns the value, with money rounded to minor units, or null if it is undefined.</summary>
    public decimal? Compute(Func<string, long> getSum)
    {
        var divisor = Divisor is null ? 1 : getSum(Divisor);
        var isDefined = divisor > 0 && (Requires is null || getSum(Requires) != 0);
        var digits = Unit == Ratio ? 6 : 0;
        return !isDefined ? null : Math.Round((decimal)getSum(Column) / divisor, digits, MidpointRounding.AwayFromZero);
    }

    public override string ToString() => Name;

    private static Metric CountVisits(string name, string label, string definition) =>
        new(name, label, Count, definition) { Dimensions = Dimension.OfVisits };
}
