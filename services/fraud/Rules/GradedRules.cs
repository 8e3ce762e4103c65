using Ecom.Fraud.Decisions;

namespace Ecom.Fraud.Rules;

/// <summary>The default rules. Their points are log-odds, and about 4 hold a payment of ordinary size.</summary>
/// <remarks>
/// A rule's code starts with the identifier by which its alerts are grouped. Rules that describe the same fact share a
/// group. No rule names an amount, because the cost policy weighs it.
/// </remarks>
internal static class GradedRules
{
    private const string Size = "amount_over_shop_median";
    private const string Authenticated = "is_authenticated >= 1";
    private const string NewBuyer = "buyer_is_new >= 1";
    private const string GiftCards = "gift_card_share >= 0.5";
    private const string Abroad = "card_country_differs_from_ip >= 1";
    private const string OwnCard = "card_known_days >= 2";
    private const string OwnDevice = "device_known_days >= 2";
    private const string OwnAddress = "address_known_days >= 2";

    // Many shops send only the billing and shipping countries.
    private const string ShippingDiffers =
        "coalesce(shipping_address_differs_from_billing, shipping_country_differs_from_billing)";

    private const string Elsewhere = $"{ShippingDiffers} >= 1";
    private const string ToBilling = "shipping_address_differs_from_billing == 0";

    // A thief gains only if the goods reach someone other than the cardholder.
    private const string Diverted = $"({Elsewhere} or {GiftCards})";
    private const string ToCardholder = $"(address_check == \"match\" and {ToBilling} and not {GiftCards})";

    // A card tester wants the bank's response and not the goods, so it does not matter where they go.
    private const string Tiny = $"{Size} < 0.15";
    private const string Harmless = $"({ToCardholder} and not {Tiny})";
    private const string AtHome = $"({OwnDevice} and {OwnAddress} and {ToBilling}"
        + $" and not ({GiftCards} or {Tiny} or address_check_failed >= 1))";

    // The account or mailbox is older than its use of this device.
    private const string StrangeDevice = "(buyer_is_new <= 0 and coalesce(device_known_days, ip_known_days)"
        + $" < min(2, coalesce(customer_age_days, mailbox_age_days, 0)) and not {TrustedDevice})";

    private const string Purchases = "coalesce(card_purchases_1d_with_this, customer_purchases_1d_with_this)";

    // A card that is reused in a ring with at most two cards for every three customers.
    private const string FewCards =
        "(card_buyers_30d_with_this >= 2 and ring_cards_with_this * 3 <= ring_customers_with_this * 2)";

    private const string TrustedAddress = "shipping_address in list(\"trusted_addresses\")";
    private const string TrustedDevice = "device in list(\"trusted_devices\")";
    private const string TrustedIp = "ip in list(\"trusted_ips\")";

    // A buyer's own declines have their own rules, which allow for retries.
    private const string Newcomer = $"{NewBuyer} and not mailbox_failures_1h >= 2";

    // A run of small declines says nothing about a large order.
    private const string LikeTheDeclines = $"({Size} < 1 or 2 * shop_small_failures_10m < shop_failures_10m)";

    // When the banks decline returning customers too, declines say little.
    private const string NoOutage = "min(1, max(0, 1.6 - 3 * coalesce(shop_outage, 0)))";

    /// <summary>The kind of each list that the rules read. A shop creates those that it needs.</summary>
    public static IReadOnlyDictionary<string, string> Lists { get; } = new Dictionary<string, string>
    {
        ["trusted_addresses"] = "shipping_address",
        ["trusted_devices"] = "device",
        ["trusted_ips"] = "ip",
    };

    public static IEnumerable<KeyValuePair<string, RuleOptions>> Create() =>
    [
        .. KnownFrauds(), .. Holds(), .. BankChecks(), .. Sharing(), .. Bursts(), .. Declines(), .. Orders(),
        .. Trust(),
    ];

    // A misused account or device returns to its owner, so its evidence fades. A stolen card stays stolen.
    private static Dictionary<string, RuleOptions> KnownFrauds() => new()
    {
        ["card_stolen"] = Rule("fraud", "card_known_frauds >= 2", "13", "Known frauds with this card: {value}.") with
        {
            Action = RuleAction.Block,
        },
        ["card_fraud_history"] = Rule("fraud", "card_known_frauds >= 1", "11", "Known frauds with this card: {value}."),
        ["customer_fraud_history"] = FraudHistory("customer", "with this account"),
        ["mailbox_fraud_history"] = FraudHistory("mailbox", "with this mailbox"),
        ["phone_fraud_history"] = FraudHistory("phone", "with this phone number"),
        ["device_fraud_history"] = FraudHistory("device", "on this device", TrustedDevice),
        ["address_fraud_history"] = FraudHistory("address", "with delivery to this address", TrustedAddress),
    };

    // Where more than three buyers meet, the counts take over, so that bystanders do not keep each other held.
    private static Dictionary<string, RuleOptions> Holds() => new()
    {
        ["card_still_held"] = Held("card", "with this card"),
        ["customer_still_held"] = Held("customer", "with this account"),
        ["mailbox_still_held"] = Held("mailbox", "with this mailbox"),
        ["device_still_held"] = Held("device", "on this device", "device_buyers_30d_with_this <= 3"),
        ["address_still_held"] = Held("address", "to this address",
            $"{Elsewhere} and address_buyers_30d_with_this <= 3 and address_settled_payments <= 0"
            + $" and not ({TrustedAddress} or card_open_holds >= 1)"),
    };

    // Customers mistype a code and try again, and they move house without telling their bank.
    private static Dictionary<string, RuleOptions> BankChecks() => new()
    {
        ["bank_authentication_failed"] = Rule(null, "authentication_failed >= 1",
            $"if(is_declined >= 1 and (({OwnCard} and {OwnDevice}) or {Harmless}), 2, if({OwnCard}, 8, 6.5))",
            "The buyer failed 3-D Secure."),
        ["bank_code_mismatch"] = Rule(null, "code_check_failed >= 1",
            $"if({Authenticated} or {OwnCard} or is_declined >= 1, 2, 5.5)",
            "The bank says that the card's security code is wrong."),
        ["bank_address_mismatch"] = Rule(null, "address_check_failed >= 1",
            $"if({Authenticated} or {OwnCard}, 1, if(code_check == \"match\", 2.3 + 0.4 * log(max(1, {Size})), 5.5))",
            "The bank has another billing address for this card."),
    };

    // An account, mailbox or phone belongs to one person. Families, offices and stores share everything else.
    private static Dictionary<string, RuleOptions> Sharing() => new()
    {
        ["customer_many_cards"] = Count("sharing", "customer_cards_unusual",
            $"if({AtHome}, customer_cards_unusual - 2, 12)", "Many cards for one customer.", $"not {TrustedDevice}"),
        ["mailbox_many_cards"] = Count("sharing", CardsOrBuyers("mailbox"),
            $"if({AtHome}, max(0, mailbox_cards_unusual - 2), 12.5)", "A reused mailbox.", $"not {TrustedDevice}"),
        ["phone_many_cards"] = Count("sharing", CardsOrBuyers("phone"), $"if({Authenticated}, 3, 10)",
            "A reused phone number.", $"not ({TrustedDevice} or {AtHome} or phone_cards_30d_with_this == 1)",
            Strangers("phone")),
        ["device_many_cards"] = Count(
            "sharing",
            $"{CardsOrBuyers("device")} - {Household("device")}",
            $"if({Authenticated}, if({Diverted}, 6, 2), if({Harmless} and device_failures_1h < 2,"
            + $" 1.5 + 1.2 * log(max(1, {Size})) + 0.5 * is_night, 11))",
            "A shared device.",
            $"not ({TrustedDevice} or {AtHome})",
            Strangers("device")),
        ["address_many_cards"] = Count(
            "sharing",
            $"{CardsOrBuyers("address")} - if({ToBilling} and not address_check_failed >= 1, 0.7, 0)",
            $"if({ToCardholder}, 1.5, if({Authenticated}, 3.5, 9))",
            "A shared delivery address.",
            $"not ({TrustedAddress} or {AtHome} or address_cards_30d_with_this == 1)",
            $"{Strangers("address")} * {Unverified("address", "30d")}"),
        ["address_and_device_shared"] = Rule(
            null,
            $"address_buyers_30d_with_this >= 3 and device_buyers_unusual >= 2 and {Elsewhere}"
            + $" and not ({TrustedAddress} or {TrustedDevice})",
            $"0.5 * {Strangers("address")}",
            "Besides the device, the delivery address is shared: {value} buyers used it within 30 days."),
        ["card_many_buyers"] = Count(
            "sharing",
            $"max(0.9 * card_buyers_unusual, card_devices_unusual) - {Household("card")}",
            $"if({Authenticated} or {ToCardholder}, 2, 9)",
            "A shared card.",
            factor: Strangers("card")),
        ["ip_many_cards"] = Count(
            "sharing",
            CardsOrBuyers("ip"),
            $"if({Tiny} or ip_payments_1m >= 3, 6,"
            + $" if({Diverted} or (ip_payments_10m >= 3 and not {ShippingDiffers} == 0),"
            + $" {Growing("2.5", "ip_cards_1h_with_this / 3")},"
            + $" if(ip_payments_10m >= 4, 2.5, if({Abroad}, 1.5, 0))))",
            "A shared IP address.",
            $"not ({TrustedIp} or {TrustedDevice} or {Harmless} or {AtHome})",
            $"{Strangers("ip")} * {Unverified("ip", "7d")}",
            slope: 4),
    };

    private static Dictionary<string, RuleOptions> Bursts() => new()
    {
        ["ring_new_accounts"] = Rule(
            "sharing",
            $"ring_new_customers_1d_with_this >= 3 and ({FewCards} or ({Abroad} and not billing_country == ip_country))"
            + $" and not ({Authenticated} or {ToCardholder} or {TrustedDevice} or {TrustedIp}"
            + $" or (address_buyers_30d_with_this >= 2 and not {Diverted}))",
            $"if({FewCards}, min(7, 1 + ring_new_customers_1d_with_this), if({ToBilling}, 1, 2.2))"
            + $" * {Strangers("ip")}",
            "{value} new customers of one day share devices, cards or an IP address."),
        ["network_many_cards"] = Crowd("network", Diverted, "Many cards from one network."),
        ["bin_many_cards"] = Crowd("card_range", $"{Diverted} or {Abroad}", "Many cards of one range."),
        ["shop_many_gift_cards"] = Count("sharing", "shop_gift_payments_unusual",
            Growing("2", "shop_gift_payments_unusual / 3"), "A run on gift cards.",
            $"{GiftCards} and card_payments_30d <= 0"),
        ["shop_many_new_buyers"] = Count("sharing", "shop_new_buyers_unusual / 2", "2.5", "A wave of new buyers.",
            $"shop_new_buyers_10m >= 5 and {NewBuyer} and {Abroad} and not {Authenticated}"),
        ["card_many_orders"] = Count(
            "sharing",
            "card_purchases_unusual",
            $"if({Authenticated} or {ToCardholder}, 1, 0.7 * card_purchases_unusual + log(max(0.5, {Size})))",
            "Many orders with one card.",
            $"not (card_failures_1h >= 2 or {OwnDevice})"),
        ["card_repeated_risk"] = Rule(
            "sharing",
            $"{Purchases} >= 3 and ({GiftCards}"
            + $" or ({Elsewhere} and not {OwnAddress} and ({StrangeDevice} or address_check_failed >= 1)))"
            + $" and not ({Authenticated} or {OwnDevice} or {TrustedDevice} or card_failures_1h >= 1)",
            $"2 * log({Purchases} - 1.5)",
            "The buyer keeps ordering: {value} purchases within a day."),
    };

    private static Dictionary<string, RuleOptions> Declines() => new()
    {
        ["device_card_testing"] = Rule(
            "declines",
            "device_failures_1h >= 5 and device_cards_1h_with_this >= 6"
            + " and device_failures_1h * 2 >= device_payments_1h"
            + " and (device_payments_10m >= 5 or device_buyers_1h_with_this <= 2)"
            + $" and not ({Authenticated} or {OwnCard} or {TrustedDevice} or device_familiar_share >= 0.2)",
            "10",
            "Cards are being tested: {value} payments on this device were declined within an hour.") with
        {
            Action = RuleAction.Block,
        },
        ["card_declines"] = Declined("card", "A card that keeps failing."),
        ["customer_declines"] = Declined("customer", "A customer whose payments keep failing."),
        ["mailbox_declines"] = Declined("mailbox", "A mailbox whose payments keep failing."),
        ["device_declines"] = Declined("device", "A device whose payments keep failing."),
        ["network_declines"] = Testing("network", "Possible card testing from one network."),
        ["bin_declines"] = Testing("card_range", "Possible card testing in one range."),
        ["shop_declines"] = Count(
            "declines",
            "shop_failures_unusual",
            $"if(not {Authenticated} and ({Size} < 0.4 or (shop_failures_10m >= 0.75 * shop_payments_10m"
            + $" and {LikeTheDeclines})), 6, if({LikeTheDeclines}, 2, 0))",
            "Possible card testing across the shop.",
            $"{Newcomer} and (shop_failures_10m >= 3 or ({Size} < 0.1 and shop_failures_3h >= 3))",
            NoOutage,
            slope: 6),
    };

    // Each of these is common among genuine customers, so it takes several, or a large order, to hold a payment.
    private static Dictionary<string, RuleOptions> Orders() => new()
    {
        ["customer_takeover"] = Takeover($"{Elsewhere} and not {OwnAddress}", "1.5", "goods to a new address"),
        ["customer_takeover_gift_cards"] = Takeover(GiftCards, "1.8", "gift cards"),
        ["customer_large_amount"] = Rule(
            "goods",
            $"amount_over_customer_habit >= 4 and {Size} >= 2 and (device_known_days < 2 or card_known_days < 2)",
            "min(2.5, log(amount_over_customer_habit))",
            "The customer pays {value} times their usual amount."),
        ["order_sent_elsewhere"] = Rule(
            "goods",
            $"{Elsewhere} and ({NewBuyer} or card_known_days < 2) and not {TrustedAddress}",
            $"min(3.2, 0.9 + log(max(1, {Size})))",
            "Goods for {amount} do not go to the billing address, and the buyer has no history with this card."),
        ["order_gift_cards"] = Rule("goods", $"{GiftCards} and not {OwnCard}",
            $"min(3.5, 2.2 + 0.5 * log(max(1, {Size})))", "Gift cards are bought with a card that is new here."),
        ["order_at_night"] = Rule("goods",
            $"{Size} >= 3 and hour_of_day >= 1 and hour_of_day <= 5 and {NewBuyer}",
            $"min(3.3, 2.2 * log({Size}))", "A new buyer spends {amount} at night."),
        ["order_from_abroad"] = Rule("location", Abroad,
            $"if({Authenticated}, 0.5, if(billing_country == ip_country, 1, 1.8))",
            "The card is from {card_country}, but the IP address is in {ip_country}."),
        ["order_through_proxy"] = Rule("location", $"ip_is_proxy >= 1 and not {TrustedIp}", "1.5",
            "The IP address belongs to a proxy, VPN or hosting provider."),
        ["customer_travel"] = Rule("location", "customer_travel_kmh_1d >= 1000 and customer_travel_km_1d >= 1500", "2",
            "The customer would have had to travel {customer_travel_km_1d} km at {value} km/h."),
        ["order_prepaid_card"] = Rule(null, $"card_is_prepaid >= 1 and not {OwnCard}", $"if({GiftCards}, 2, 0.8)",
            "The card is prepaid."),
        ["order_disposable_email"] = Rule(null, "email_is_disposable >= 1", "1.8",
            "The e-mail address is at {email_domain}, which is a disposable domain."),

        // Clothing customers commonly return half of what they buy.
        ["customer_refunds"] = Rule(null, "customer_refunds_365d >= 3 and customer_refund_share_365d >= 0.9", "9",
            "The customer returned nearly everything, in {value} refunds within a year."),
    };

    private static Dictionary<string, RuleOptions> Trust() => new()
    {
        ["trust_authenticated"] = Rule("verified", Authenticated, "-2", "The buyer passed 3-D Secure."),
        ["trust_billing_address"] = Rule(
            "verified",
            $"{Harmless} and not (code_check_failed >= 1 or authentication_failed >= 1)",
            "-1",
            "The goods go to the billing address, which the bank has confirmed."),
        ["trust_own_device"] = Returning(OwnDevice, "device"),
        ["trust_own_card"] = Returning(OwnCard, "card"),
        ["trust_own_address"] = Returning(OwnAddress, "address"),
        ["trust_known_place"] = KnownPlace(
            $"{TrustedAddress} or address_established_buyers >= 5"
            + " or (address_buyers_30d_with_this >= 3 and address_familiar_share >= 0.2)",
            "The address is known to be shared, such as that of a store, office or campus."),
        ["trust_staff"] = KnownPlace($"{TrustedDevice} or {TrustedIp}", "The order comes from the shop's premises."),
    };

    // One fraud says little about a device or address that many people use.
    private static RuleOptions FraudHistory(string identifier, string where, string? trusted = null) => Rule(
        "fraud",
        $"{identifier}_known_frauds >= 1" + (trusted is null ? "" : $" and not {trusted}"),
        $"max(4.5, 9 - {identifier}_fraud_age_days / 45)" + (trusted is null ? ""
            : $" * if(max({identifier}_buyers_30d_with_this, {identifier}_established_buyers)"
                + $" > 4 * {identifier}_known_frauds, {Strangers(identifier)}, 1)"),
        $"Known frauds {where}: {{value}}.");

    // The owner of a misused account can still pay from their own device, and a retry is no new attempt at fraud.
    private static RuleOptions Held(string identifier, string where, string? condition = null) => Rule(
        "held",
        $"{identifier}_open_holds >= 1" + (condition is null ? "" : $" and {condition}")
        + $" and not ({Authenticated} or {Harmless} or {AtHome} or ({OwnDevice} and {OwnCard}) or {TrustedDevice}"
        + $" or (card_failures_1h >= 1 and not {Diverted}))",
        "3",
        $"Recent purchases {where} that were stopped and have not been cleared: {{value}}.");

    // Whoever takes over an account gets its saved card, but not the card's security code.
    private static RuleOptions Takeover(string goods, string points, string text) => Rule(
        "goods",
        $"{StrangeDevice} and {goods} and not {TrustedAddress}",
        $"min(4, {points} + 1.3 * log(max(1, min({Size}, coalesce(amount_over_customer_habit, {Size}))))"
        + $" - if({OwnCard} and code_check == \"match\", 0.4, 0))",
        $"A returning customer orders {text} from a device that is not known as theirs.");

    private static RuleOptions Returning(string condition, string what) => Rule(
        "returning",
        condition == OwnDevice
            ? condition
            : $"{condition} and not {Diverted} and ({ShippingDiffers} == 0 or is_missing(device))",
        $"-min(if({OwnCard}, 2.5, 1), 1 + 0.7 * log(1 + coalesce(customer_settled_payments, 0)))",
        $"The customer has used this {what} before, without a fraud.");

    private static RuleOptions KnownPlace(string condition, string text) => Rule(
        "verified",
        $"({condition}) and not (code_check_failed >= 1 or address_check_failed >= 1 or authentication_failed >= 1)",
        "-1.5",
        text);

    private static RuleOptions Declined(string identifier, string text) => Count(
        "declines",
        $"max({identifier}_failures_unusual, 0.8 * {identifier}_failed_checks_unusual)",
        $"if({Authenticated} or (({AtHome} or {Harmless}) and not card_failed_checks_1h >= 3), 2, 7)",
        text,
        $"not {TrustedDevice}",
        NoOutage);

    // Bystanders share a network or card range, so its declines count only while they last.
    private static RuleOptions Testing(string identifier, string text) => Count(
        "declines",
        $"{identifier}_failures_unusual",
        $"if({Authenticated}, 2, 8)",
        text,
        $"{Newcomer} and {identifier}_failures_3h >= 1",
        NoOutage,
        slope: 4);

    // Volume alone is what a campaign brings, so it counts only beside something that a thief would do.
    private static RuleOptions Crowd(string identifier, string sign, string text) => Count(
        "sharing",
        $"{identifier}_cards_unusual",
        $"if({Size} < 0.1, 5.8, {Growing("2", $"{identifier}_cards_unusual / 2")})",
        text,
        $"({sign} or ({Size} < 0.1 and {NewBuyer}))"
        + $" and not ({Authenticated} or {OwnDevice} or {TrustedIp} or {TrustedDevice})",
        Strangers("ip"),
        slope: 4);

    private static string CardsOrBuyers(string identifier) =>
        $"max({identifier}_cards_unusual, 0.75 * {identifier}_buyers_unusual)";

    private static string Household(string identifier) =>
        $"if({identifier}_addresses_30d_with_this == 1 and not {Diverted}, 1.2, 0)";

    // What returning customers use too, such as a parcel locker or a store's tablet, is public. Gift cards
    // are the exception, because an account that was taken over can buy them with its usual address.
    private static string Strangers(string identifier) =>
        $"if({GiftCards}, 1, max(0, if({identifier}_established_buyers >= 5, 0.5, 1)"
        + $" - 4 * coalesce({identifier}_familiar_share, 0)))";

    // Two or more purchases that passed 3-D Secure vouch for a place. They do not vouch for each other.
    private static string Unverified(string identifier, string window) =>
        $"if({identifier}_authenticated_share * ({identifier}_purchases_{window}_with_this - 1) > 1.5"
        + $" and not {Authenticated}, max(0, 1 - 2 * {identifier}_authenticated_share), 1)";

    // A fixed limit below the threshold would let an attack of any size through.
    private static string Growing(string points, string ratio) =>
        $"{points} + if({Authenticated} or {ToCardholder}, 0, 2.5 * log(max(1, {ratio})))";

    // The points grow with how unusual a count is, from where chance stops explaining it.
    private static RuleOptions Count(
        string group,
        string unusual,
        string maxPoints,
        string text,
        string? condition = null,
        string? factor = null,
        int slope = 3) => Rule(
        group,
        $"{unusual} >= 2" + (condition is null ? "" : $" and {condition}"),
        $"min({maxPoints}, {slope} * ({unusual} - 1.25))" + (factor is null ? "" : $" * {factor}"),
        $"{text} {{unusual}}");

    private static RuleOptions Rule(string? group, string when, string points, string text) =>
        new() { When = when, Points = points, Group = group, Text = text };
}
