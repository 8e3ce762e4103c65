namespace Ecom.Console.Customers.Audiences;

/// <summary>How the value of a field is entered.</summary>
public enum FieldKind
{
    Number,
    Money,
    Percent,
    Text,
}

/// <summary>How the builder presents a field. Argument labels the name that it takes, such as a category.</summary>
public sealed record ConditionField(string Name, string Title, FieldKind Kind = default, string? Argument = null)
{
    public static IReadOnlyList<ConditionField> Standard { get; } =
    [
        new("orders", "Number of orders"),
        new("spent", "Amount spent", FieldKind.Money),
        new("refunded", "Amount refunded", FieldKind.Money),
        new("discount_share", "Share of discounted orders", FieldKind.Percent),
        new("segment", "Segment", FieldKind.Text),
        new("days_since_order", "Days since the last order"),
        new("days_since_first_order", "Days since the first order"),
        new("days_since_visit", "Days since the last visit"),
        new("days_inactive", "Days without a visit or order"),
        new("days_since_registration", "Days since registering"),
        new("views", "Product views"),
        new("carts", "Additions to the cart"),
        new("interest", "Interest", FieldKind.Percent, "Category or brand"),
        new("events_1d", "Events since yesterday", Argument: "Event name"),
        new("events_7d", "Events in 7 days", Argument: "Event name"),
        new("events_30d", "Events in 30 days", Argument: "Event name"),
        new("events_90d", "Events in 90 days", Argument: "Event name"),
        new("events_365d", "Events in a year", Argument: "Event name"),
        new("buys_30_days", "Chance of an order in 30 days", FieldKind.Percent),
        new("buys_90_days", "Chance of an order in 90 days", FieldKind.Percent),
        new("leaves", "Chance of no order in 90 days", FieldKind.Percent),
        new("active", "Chance of still being a customer", FieldKind.Percent),
        new("expected_spend", "Expected spending in 90 days", FieldKind.Money),
        new("lifetime_value", "Expected spending in a year", FieldKind.Money),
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

    /// <summary>The comparisons that suit the field. The first is the default.</summary>
    public IReadOnlyList<(string Symbol, string Text)> Operators => Kind == FieldKind.Text
        ? [("==", "is"), ("!=", "is not"), ("in", "is one of"), ("not in", "is none of")]
        : [(">=", "at least"), ("<=", "at most"), (">", "over"), ("<", "under"), ("==", "exactly"), ("!=", "not")];

    public static ConditionField? Find(string name) => name.Split('_', 2) switch
    {
        ["trait", var trait] => new(name, Format.Words(trait), FieldKind.Text),
        ["number", var trait] => new(name, $"{Format.Words(trait)} as a number"),
        _ => Standard.FirstOrDefault(one => one.Name == name),
    };
}
