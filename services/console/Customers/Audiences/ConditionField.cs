namespace Ecom.Console.Customers.Audiences;

/// <summary>How the value of a field is entered.</summary>
public enum FieldKind
{
    Number,
    Money,
    Percent,
    Text,
    Count,
    Minutes,
    Audience,
}

/// <summary>How the builder presents a field. Argument labels the name that it takes, such as a category.</summary>
public sealed record ConditionField(string Name, string Title, FieldKind Kind = default, string? Argument = null)
{
    public const string IsMissing = "is_missing";
    public const string Contains = "contains";
    public const string InAudience = "in_audience";

    private const string Replenishment = "days_until_replenishment";

    /// <summary>The fields of a customer.</summary>
    public static IReadOnlyList<ConditionField> Standard { get; } =
    [
        new("orders", "Number of orders"),
        new("count_events", "Number of events", FieldKind.Count),
        new("minutes_since", "Time since an event", FieldKind.Minutes),
        new(InAudience, "Another audience", FieldKind.Audience),
        new("cart_items", "Items in the cart"),
        new("count_cart", "Specific items in the cart", FieldKind.Count),
        new("cart_value", "Amount in the cart", FieldKind.Money),
        new("minutes_since_cart", "Minutes since the cart changed", FieldKind.Minutes),
        new(Replenishment, "Days until replenishment", Argument: "Only for (optional)")
        {
            Suggestions = "category,brand,group",
        },
        new("days_until_birthday", "Days until the birthday"),
        new("spent", "Amount spent", FieldKind.Money),
        new("refunded", "Amount refunded", FieldKind.Money),
        new("discount_share", "Share of discounted orders", FieldKind.Percent),
        new("segment", "Segment", FieldKind.Text),
        new("cluster", "Cluster") { Suggestions = "cluster" },
        new("days_since_order", "Days since the last order"),
        new("days_since_first_order", "Days since the first order"),
        new("days_since_visit", "Days since the last visit"),
        new("days_inactive", "Days without a visit or order"),
        new("days_since_registration", "Days since registering"),
        new("days_since_consent", "Days since consenting to marketing"),
        new("views", "Product views"),
        new("carts", "Additions to the cart"),
        new("interest", "Interest", FieldKind.Percent, "Category or brand") { Suggestions = "category,brand" },
        new("days_until_next_order", "Days until the predicted next order"),
        new("buys_30_days", "Chance of an order in 30 days", FieldKind.Percent),
        new("buys_90_days", "Chance of an order in 90 days", FieldKind.Percent),
        new("leaves", "Chance of no order in 90 days", FieldKind.Percent),
        new("active", "Chance of still being a customer", FieldKind.Percent),
        new("expected_spend", "Expected spending in 90 days", FieldKind.Money),
        new("lifetime_value", "Expected spending in a year", FieldKind.Money),
        new("at_risk", "Spending at risk", FieldKind.Money),
        new("lifetime_margin", "Expected margin in a year", FieldKind.Money),
        new("expected_orders", "Expected orders in a year"),
        new("country", "Country code", FieldKind.Text),
        new("region", "Region", FieldKind.Text),
        new("city", "City", FieldKind.Text),
        new("gender", "Gender", FieldKind.Text),
        new("birth_year", "Year of birth"),
        new("price_level", "Preferred price level", FieldKind.Text),
        new("device", "Usual device", FieldKind.Text),
        new("usual_hour", "Usual hour of visits"),
    ];

    /// <summary>The fields of an event.</summary>
    public static IReadOnlyList<ConditionField> Filters { get; } =
    [
        new("category", "Category", FieldKind.Text) { Suggestions = "category" },
        new("product", "Product", FieldKind.Text),
        new("group", "Variant group", FieldKind.Text) { Suggestions = "group" },
        new("brand", "Brand", FieldKind.Text) { Suggestions = "brand" },
        new("attribute", "Product attribute", FieldKind.Text, "Attribute") { Suggestions = "attribute" },
        new("price", "Price", FieldKind.Money),
        new("quantity", "Quantity"),
        new("kept", "Quantity not returned"),
        new("total", "Total", FieldKind.Money),
        new("coupon", "Coupon", FieldKind.Text),
        new("channel", "Sales channel", FieldKind.Text),
        new("country", "Country code", FieldKind.Text),
        new("device", "Device", FieldKind.Text) { Suggestions = "device" },
        new("utm_source", "Campaign source", FieldKind.Text),
        new("utm_medium", "Campaign medium", FieldKind.Text),
        new("utm_campaign", "Campaign", FieldKind.Text),
        new("referrer", "Referrer", FieldKind.Text),
        new("path", "Page path", FieldKind.Text),
        new("query", "Search term", FieldKind.Text),
        new("results", "Search results"),
        new("rating", "Rating"),
        new("property", "Property", FieldKind.Text, "Property"),
        new("property", "Numeric property", Argument: "Property") { Key = "numeric_property" },
    ];

    /// <summary>Identifies the field in a list.</summary>
    public string Key { get; init; } = Name;

    /// <summary>The kinds of values to suggest for the argument, or else for the value.</summary>
    public string? Suggestions { get; init; }

    public bool NeedsArgument => Argument is not null && Name != Replenishment;

    public bool HasFilters => Kind == FieldKind.Count || Name == "minutes_since";

    /// <summary>The comparisons that suit the field. The first is the default.</summary>
    public IReadOnlyList<(string Symbol, string Text)> Operators => Kind switch
    {
        FieldKind.Audience => [("in", "is in"), ("not in", "is not in")],
        FieldKind.Text =>
        [
            ("==", "is"), ("!=", "is not"), ("in", "is one of"), ("not in", "is none of"), (Contains, "contains"),
            (IsMissing, "is unknown"),
        ],
        _ when Name == "cluster" => [("==", "is"), ("!=", "is not"), (IsMissing, "is unknown")],
        FieldKind.Minutes => Inequalities,
        FieldKind.Count => [.. Inequalities, ("==", "exactly"), ("!=", "not")],
        _ => [.. Inequalities, ("==", "exactly"), ("!=", "not"), (IsMissing, "is unknown")],
    };

    private static (string, string)[] Inequalities =>
        [(">=", "at least"), ("<=", "at most"), (">", "over"), ("<", "under")];

    public static ConditionField? Find(string name) => name.Split('_', 2) switch
    {
        ["trait", var trait] => new(name, Format.Words(trait), FieldKind.Text),
        ["number", var trait] => new(name, $"{Format.Words(trait)} as a number"),
        ["events", "1d" or "7d" or "30d" or "90d" or "365d"] =>
            new(name, name == "events_1d" ? "Events since yesterday" : $"Events in {name[7..^1]} days")
            {
                Argument = "Event name",
                Suggestions = "event",
            },
        _ => Standard.FirstOrDefault(one => one.Name == name),
    };
}
