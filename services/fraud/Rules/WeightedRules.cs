using Ecom.Fraud.Features;

namespace Ecom.Fraud.Rules;

/// <summary>The default rules of earlier releases, which shops and their settings may still use.</summary>
internal static class WeightedRules
{
    // Amounts in euros.
    private const long MediumAmount = 100;
    private const long LargeAmount = 200;
    private const long VeryLargeAmount = 300;

    // At most two cards for every three customers.
    private const string FewCards = "ring_cards_with_this * 3 <= ring_customers_with_this * 2";

    private const string FewCardsOrAbroad = $"({FewCards} or {PaymentVector.CardCountryDiffers} >= 1)";

    // Members of a household share one address and also use it for billing.
    private const string NoHousehold =
        "(coalesce(address_customers_30d_with_this, 1) <= 1 or shipping_address_differs_from_billing >= 1)";

    // Many shops send only the billing and shipping countries.
    private const string ShipsElsewhere =
        $"coalesce(shipping_address_differs_from_billing, {PaymentVector.ShippingCountryDiffers}) >= 1";

    // A new customer or guest with a card that has not been used in this shop.
    private const string NewBuyer = $"{PaymentVector.NewCustomer} >= 1 and card_payments_30d <= 0";

    /// <summary>
    /// The evidence group of each rule. Within a group, only the strongest matching rule adds to the score.
    /// </summary>
    public static IReadOnlyDictionary<string, string> Evidence { get; } = new (string Of, string[] Rules)[]
    {
        ("known frauds",
            ["card_known_fraud", "customer_known_fraud", "email_known_fraud", "device_known_fraud",
                "address_known_fraud", "stolen_card"]),
        ("many tries",
            ["card_velocity_1h", "card_velocity_1d", "card_failures_1h", "customer_velocity_1d",
                "customer_failures_1h", "ip_failures_1h", "card_testing", "network_card_testing", "shop_card_testing"]),
        ("many share",
            ["card_shared", "device_cards_1h", "device_ring", "device_crowd", "ring_growth", "ring_growth_7d",
                "device_accounts", "ring_farm", "ip_cards_1h", "ip_customers_1d", "customer_cards_7d",
                "address_cards_7d"]),
        ("countries",
            ["card_abroad", "card_abroad_new_customer", "billing_differs", "shipping_differs", "impossible_travel"]),
        ("goods elsewhere", ["account_takeover", "card_abroad_goods_elsewhere", "dear_goods_elsewhere"]),
    }.SelectMany(group => group.Rules, (group, rule) => KeyValuePair.Create(rule, group.Of)).ToDictionary();

    /// <param name="euro">The value of one euro in minor units of the shop's currency.</param>
    public static Dictionary<string, RuleOptions> Create(long euro = 100) => new(
        [
            .. KnownFraudRules(),
            .. VelocityRules(euro),
            .. SharingRules(),
            .. LocationRules(euro),
            .. PaymentRules(euro),
        ],
        StringComparer.Ordinal);

    // A single fraud label can be wrong, and a misused account or device returns to its owner. A stolen card does not.
    private static Dictionary<string, RuleOptions> KnownFraudRules() => new()
    {
        ["card_known_fraud"] = Rule("card_frauds_30d >= 1", 0.8,
            "Known frauds with this card in the last 30 days: {value}.", RuleAction.Review),
        ["customer_known_fraud"] = Rule("customer_frauds_30d >= 1", 0.8,
            "Known frauds with this customer's account in the last 30 days: {value}.", RuleAction.Review),
        ["email_known_fraud"] = Rule("email_frauds_30d >= 1", 0.75,
            "Known frauds with this e-mail address in the last 30 days: {value}.", RuleAction.Review),
        ["device_known_fraud"] = Rule(
            "device_frauds_30d >= 1 and device_customers_7d_with_this <= 4 * device_frauds_30d", 0.7,
            "Known frauds on this device in the last 30 days: {value}.", RuleAction.Review),
        ["address_known_fraud"] = Rule(
            "address_frauds_30d >= 1 and address_customers_30d_with_this <= 4 * address_frauds_30d", 0.6,
            "Known frauds whose goods went to this postal address in the last 30 days: {value}.", RuleAction.Review),
        ["stolen_card"] = Rule("card_frauds_30d >= 2", 0.95,
            "Known frauds with this card in the last 30 days: {value}.", RuleAction.Block),
    };

    private static Dictionary<string, RuleOptions> VelocityRules(long euro) => new()
    {
        ["card_velocity_1h"] = Rule("card_payments_1h >= 4", 0.5,
            "The card was tried {value} times within the last hour."),
        ["card_velocity_1d"] = Rule("card_payments_1d >= 8", 0.4,
            "The card was tried {value} times within the last day."),
        // Three failures can be a mistyped security code.
        ["card_failures_1h"] = Rule("card_failures_1h >= 4", 0.6,
            "The card was refused {value} times within the last hour."),
        ["customer_velocity_1d"] = Rule("customer_payments_1d >= 8", 0.3,
            "The customer tried to pay {value} times within the last day."),
        ["customer_failures_1h"] = Rule("customer_failures_1h >= 3", 0.35,
            "{value} payments of the customer were refused within the last hour."),
        ["ip_failures_1h"] = Rule("ip_failures_1h >= 5 and ip_failures_1h * 2 >= ip_payments_1h", 0.5,
            "{value} payments from this internet connection were refused within the last hour."),
        ["card_testing"] = Rule($"device_failures_1h >= 5 and device_mean_amount_1h <= {10 * euro}", 0.9,
            "{value} mostly small payments on the device were refused within the last hour.", RuleAction.Block),
        ["network_card_testing"] = Rule(
            $"network_failures_1h >= 5 and network_failures_1h * 2 >= network_payments_1h and {NewBuyer}", 0.6,
            "{value} payments from this internet network were refused by the banks within the last hour.",
            RuleAction.Review),
        // If large payments are declined too, the cause is an outage rather than card testing.
        ["shop_card_testing"] = Rule(
            "shop_small_failures_10m >= 8 and shop_small_failures_10m * 3 >= shop_small_payments_10m"
            + " and (shop_failures_10m - shop_small_failures_10m) * 4 <= shop_payments_10m - shop_small_payments_10m"
            + $" and amount <= {PaymentVector.SmallAmount * euro} and {NewBuyer}", 0.6,
            "{value} small payments in the shop were refused by the banks within 10 minutes: cards are being tested.",
            RuleAction.Review),
    };

    private static Dictionary<string, RuleOptions> SharingRules() => new()
    {
        ["card_shared"] = Rule($"card_customers_7d_with_this >= 3 and {NoHousehold}", 0.6,
            "{value} customers tried the card within 7 days."),
        ["customer_cards_7d"] = Rule("customer_cards_7d_with_this >= 4", 0.4,
            "The customer tried {value} cards within 7 days."),
        ["device_cards_1h"] = Rule(
            "device_cards_1h_with_this >= 5"
            + " or (device_cards_1h_with_this >= 4 and device_customers_1d_with_this <= 2)", 0.7,
            "{value} cards were tried on the device within an hour."),
        ["device_ring"] = Rule(
            "device_customers_7d_with_this >= 3 and ring_new_customers_7d_with_this >= 2"
            + $" and {FewCardsOrAbroad} and {NoHousehold}", 0.6,
            "{value} customers used the device within 7 days, and pay with few cards or, this time, from abroad.",
            RuleAction.Review),
        // A store's tablet is also used by regular customers.
        ["device_accounts"] = Rule(
            "device_customers_7d_with_this >= 5 and ring_new_customers_7d_with_this >= ring_customers_with_this"
            + $" and {NoHousehold}", 0.5,
            "{value} customers used the device within 7 days, all of them new.", RuleAction.Review),
        ["device_crowd"] = Rule("device_customers_1d_with_this >= 6", 0.25,
            "{value} customers used the device within a day."),
        ["ring_growth"] = Rule(
            $"ring_new_customers_1d_with_this >= 3 and {FewCardsOrAbroad} and {NoHousehold}", 0.6,
            "{value} new customers of a day share devices, cards or an internet connection,"
            + " and pay with few cards or, this time, from abroad.", RuleAction.Review),
        ["ring_growth_7d"] = Rule(
            $"ring_new_customers_7d_with_this >= 5 and {FewCardsOrAbroad} and {NoHousehold}", 0.5,
            "{value} new customers of 7 days share devices, cards or an internet connection,"
            + " and pay with few cards or, this time, from abroad.", RuleAction.Review),
        ["ring_farm"] = Rule(
            "ring_new_customers_1d_with_this >= 6 and ring_cards_with_this * 2 <= ring_customers_with_this"
            + $" and {NoHousehold}", 0.9,
            "{value} new customers of a day share devices, cards or an internet connection, and pay with few cards.",
            RuleAction.Block),
    };

    private static Dictionary<string, RuleOptions> LocationRules(long euro) => new()
    {
        ["ip_cards_1h"] = Rule(
            "ip_cards_1h_with_this >= 5 and (ip_failures_1h * 3 >= ip_payments_1h"
            + " or (ip_customers_1d_with_this >= 1 and ip_customers_1d_with_this * 2 <= ip_cards_1h_with_this))", 0.6,
            "{value} cards were tried from this internet connection within an hour."),
        ["ip_customers_1d"] = Rule("ip_customers_1d_with_this >= 8", 0.25,
            "{value} customers came from this internet connection within a day."),
        // Parcel lockers and offices receive parcels for many people, but rarely expensive ones for a series of new
        // customers.
        ["address_cards_7d"] = Rule(
            $"address_cards_7d_with_this >= 3 and amount >= {LargeAmount * euro}"
            + $" and {ShipsElsewhere} and {NewBuyer}", 0.6,
            "New customer: expensive goods go to one postal address for which {value} cards were tried in 7 days.",
            RuleAction.Review),
    };

    private static Dictionary<string, RuleOptions> PaymentRules(long euro) => new()
    {
        ["amount_unusual"] = Rule($"{PaymentVector.AmountOverHabit} >= 5 and customer_payments_365d >= 3", 0.4,
            "The amount is {value} times what the customer usually pays."),
        // Clothing customers commonly return half of what they buy.
        ["refund_abuse"] = Rule("customer_refunds_365d >= 3 and customer_refund_share_365d >= 0.9", 0.5,
            "{value} refunds within a year: the customer returned nearly everything.", RuleAction.Review),
        ["account_takeover"] = Rule(
            $"{PaymentVector.AmountOverHabit} >= 3 and customer_payments_365d >= 3 and device_is_new_to_customer >= 1"
            + $" and {ShipsElsewhere}", 0.6,
            "On a new device the account pays {value} times its usual amount, and the goods go to another address than "
            + "the bill.", RuleAction.Review),
        ["card_abroad_goods_elsewhere"] = Rule(
            $"(amount >= {MediumAmount * euro} or {PaymentVector.ShippingCountryDiffers} >= 1)"
            + $" and {PaymentVector.CardCountryDiffers} >= 1 and {ShipsElsewhere} and {NewBuyer}", 0.6,
            "New customer: card from {card_country}, internet connection in {ip_country}, and the goods go to another "
            + "address than the bill.", RuleAction.Review),
        ["dear_goods_elsewhere"] = Rule($"amount >= {VeryLargeAmount * euro} and {ShipsElsewhere} and {NewBuyer}", 0.5,
            "New customer: goods for {value} go to another address than the bill.", RuleAction.Review),
        ["dear_at_night"] = Rule($"amount >= {LargeAmount * euro} and is_night >= 1 and {NewBuyer}", 0.5,
            "New customer: {value} at night.", RuleAction.Review),
        ["card_abroad"] = Rule($"{PaymentVector.CardCountryDiffers} >= 1", 0.3,
            "Card from {card_country}, internet connection in {ip_country}."),
        ["card_abroad_new_customer"] = Rule(
            $"{PaymentVector.NewCustomer} >= 1 and {PaymentVector.ShippingCountryDiffers} >= 1", 0.35,
            "New customer; bill to {billing_country}, goods to {shipping_country}."),
        ["anomaly"] = Rule($"{PaymentVector.ModelAnomaly} >= 0.999", 0.3,
            "Hardly any known payment is as unusual as this one."),
        ["impossible_travel"] = Rule("customer_travel_kmh_1d >= 1000 and customer_travel_km_1d >= 1500", 0.4,
            "The customer would have had to travel {customer_travel_km_1d} km at {value} km/h."),
        ["billing_differs"] = Rule($"{PaymentVector.BillingCountryDiffers} >= 1", 0.2,
            "Card from {card_country}, bill to {billing_country}."),
        ["shipping_differs"] = Rule($"{PaymentVector.ShippingCountryDiffers} >= 1", 0.15,
            "Bill to {billing_country}, goods to {shipping_country}."),
    };

    private static RuleOptions Rule(
        string when, double weight, string text, RuleAction action = RuleAction.Score) =>
        new() { When = when, Weight = weight, Text = text, Action = action };
}
