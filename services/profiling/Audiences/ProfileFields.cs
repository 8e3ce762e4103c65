using Ecom.Algorithms.Segmentation;
using Ecom.ServiceDefaults.Tables;

namespace Ecom.Profiling.Audiences;

/// <summary>Fields that stand in a customer's profile, segment and predictions.</summary>
internal static class ProfileFields
{
    private static readonly string[] _genders = ["female", "male", "other"];
    private static readonly string[] _devices = ["mobile", "tablet", "desktop"];
    private static readonly string[] _levels = ["low", "middle", "high"];

    /// <summary>Those that every shop has.</summary>
    public static IReadOnlyList<CustomerField> Always { get; } =
    [
        Count(CustomerFields.Orders, "orders that were not cancelled", "p.orders"),
        Count("spent", "minor units of the base currency, after refunds", "p.spent - p.refunded") with
        {
            Lowest = double.NegativeInfinity,
        },
        Count("refunded", "minor units refunded", "p.refunded"),
        Count("views", "product views", "p.views"),
        Count("carts", "products put into the cart", "p.carts"),
        Days(CustomerFields.DaysSinceOrder, "the last order", "p.last_order_at"),
        Days(CustomerFields.DaysSinceFirstOrder, "the first order", "p.first_order_at"),
        Days("days_since_visit", "the last visit", "p.last_seen_at"),
        Days(
            "days_inactive", "the last visit or order, whichever is later",
            "greatest(p.last_order_at, p.last_seen_at)"),
        Days("days_since_registration", "the account was created", "p.registered_at"),
        new()
        {
            Name = "birth_year",
            Text = "year of birth",
            Form = FieldForm.Number,
            Sql = "p.birth_year",
            Lowest = 1850,
            Highest = 2150,
        },
        Word("gender", "female, male or other", "p.gender") with { Allows = _genders.Contains },
        Word("country", "ISO 3166 code, such as \"FR\"", "p.country") with { Allows = IsCountry },
        Word("region", "as stated", "p.region"),
        Word("city", "as stated", "p.city"),
        Word("segment", $"one of {string.Join(", ", SegmentNames.All)}", "g.segment") with
        {
            Allows = SegmentNames.All.Contains,
        },
        Word("price_level", "low, middle or high: their preferred third of prices", "p.interests ->> 'priceLevel'")
            with { Allows = _levels.Contains },
        Share("discount_share", "share of orders with a discount, 0 to 1", "(p.interests ->> 'discounts')::float8"),
        Number("usual_hour", "hour of the day at which they usually visit, 0 to 23", "(p.interests ->> 'hour')::int")
            with { Highest = 23 },
        Share("buys_30_days", "probability of an order within 30 days, 0 to 1", "s.buys_30_days"),
        Share("buys_90_days", "the same within 90 days", "s.buys_90_days"),
        Share("leaves", "probability that no order comes within 90 days", "1 - s.buys_90_days"),
        Number("expected_spend", "minor units that such customers spend in 90 days", "s.expected_spend"),
        Share("active", "probability that they have not left for good", "s.active"),
        Number("expected_orders", "days with an order that are expected in a year", "s.expected_orders") with
        {
            IsWhole = false,
        },
        Number("lifetime_value", "minor units that these bring", "s.lifetime_value"),
        Word("device", "mobile, tablet or desktop: what they use most", "p.interests ->> 'device'") with
        {
            Allows = _devices.Contains,
        },
    ];

    /// <summary>A trait of the shop's own, as text and as a number.</summary>
    public static CustomerField[] OfTrait(string trait) =>
    [
        Word($"trait_{trait}", "own trait, as text", "p.traits ->> {0}") with { Of = trait },
        new()
        {
            Name = $"number_{trait}",
            Text = "the same as a number, where it is one",
            Form = FieldForm.NumberInText,
            Sql = "p.traits ->> {0}",
            Of = trait,
            Lowest = double.NegativeInfinity,
            IsWhole = false,
        },
    ];

    private static CustomerField Number(string name, string text, string sql) =>
        new() { Name = name, Text = text, Form = FieldForm.Number, Sql = sql };

    private static CustomerField Count(string name, string text, string sql) =>
        Number(name, text, sql) with { IsAlwaysKnown = true };

    private static CustomerField Share(string name, string text, string sql) =>
        Number(name, text, sql) with { Highest = 1, IsWhole = false };

    private static CustomerField Word(string name, string text, string sql) =>
        new() { Name = name, Text = text, Form = FieldForm.Text, Sql = sql };

    private static CustomerField Days(string name, string since, string sql) =>
        new() { Name = name, Text = $"whole days since {since}", Form = FieldForm.DaysSince, Sql = sql };

    private static bool IsCountry(string text) => Countries.Code(text) == text;
}
