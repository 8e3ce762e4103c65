namespace Ecom.Fraud.Rules;

/// <summary>The default rules. Their points are log-odds, and about 4 hold a payment of ordinary size.</summary>
/// <remarks>
/// A rule's code starts with the identifier by which its alerts are grouped. Rules that describe the same fact share a
/// group. <see cref="NamedFeatures"/> defines their terms.
/// </remarks>
internal static class DefaultRules
{
    private const string Facts = "{facts}";

    /// <summary>The kind of each list that the rules read. A shop creates those that it needs.</summary>
    public static IReadOnlyDictionary<string, string> Lists { get; } = new Dictionary<string, string>
    {
        ["trusted_addresses"] = "shipping_address",
        ["trusted_devices"] = "device",
        ["trusted_ips"] = "ip",
    };

    public static IReadOnlyList<DefaultRule> All { get; } =
        [.. History(), .. Bank(), .. Reuse(), .. Declines(), .. Orders(), .. Trust()];

    /// <summary>Returns the rules that the settings start from.</summary>
    public static Dictionary<string, RuleOptions> Create() =>
        All.ToDictionary(one => one.Code, one => one.Rule with { });

    /// <summary>Returns null unless the code and the condition are those of a default.</summary>
    public static string? Describe(string code, string when) =>
        All.FirstOrDefault(one => one.Code == code && one.Rule.When == when)?.Description;

    // A misused account or device returns to its owner, so its evidence fades. A stolen card stays stolen.
    private static DefaultRule[] History() =>
    [
        new("card_stolen", "The card was used for two or more known frauds.",
            Block("fraud", "card_known_frauds >= 2", "13", "Known frauds with this card: {value}.")),
        new("card_fraud_history", "An earlier payment with this card is known as fraud.",
            Rule("fraud", "card_known_frauds >= 1", "11", "Known frauds with this card: {value}.")),
        new("buyer_fraud_history", "The account, mailbox, phone, device or address had a fraud within a year.", Rule(
            "fraud",
            "customer_known_frauds >= 1 or mailbox_known_frauds >= 1 or phone_known_frauds >= 1"
            + " or (device_known_frauds >= 1 and not trusted_device)"
            + " or (address_known_frauds >= 1 and not trusted_address)",
            "if(proven_buyer, 0, max(4.5, 9 - last_fraud_days / 45) * own_fraud_factor)",
            Facts)),
        new("buyer_still_held", "A purchase by this buyer was stopped within 3 days, and has not been cleared.", Rule(
            "held",
            "(card_open_holds >= 1 or customer_open_holds >= 1 or mailbox_open_holds >= 1"
            + " or (device_open_holds >= 1 and personal_device) or (address_open_holds >= 1 and new_drop_address))"
            + " and not (hold_is_excused or proven_buyer)",
            "3",
            Facts)),
    ];

    // Customers mistype a code and try again, move house without telling their bank, and lose their cards.
    private static DefaultRule[] Bank() =>
    [
        new("bank_authentication_failed", "The buyer failed 3-D Secure.", Rule(
            null,
            "authentication_failed >= 1",
            "if(is_declined >= 1 and ((own_card and own_device) or nothing_to_gain), 2, if(own_card, 8, 6.5))",
            "The buyer failed 3-D Secure.")),
        new("bank_code_mismatch", "The bank says that the card's security code is wrong.", Rule(
            null,
            "code_check_failed >= 1",
            "if(passed_3ds or own_card or is_declined >= 1, 2, 5.5)",
            "The bank says that the card's security code is wrong.")),
        new("bank_address_mismatch", "The bank has another billing address for this card.", Rule(
            null,
            "address_check_failed >= 1",
            "if(passed_3ds or own_card, 1, if(code_check == \"match\", 2.3 + 0.4 * size_points, 5.5))",
            "The bank has another billing address for this card.")),
        new("buyer_fraud_decline", "This card, or another of the buyer's within a week, was declined as stolen.", Rule(
            "provider",
            "declined_as_fraud >= 1 or card_fraud_declines >= 1 or customer_fraud_declines >= 1"
            + " or mailbox_fraud_declines >= 1 or ((phone_fraud_declines >= 1 or device_fraud_declines >= 1"
            + " or address_fraud_declines >= 1 or ip_fraud_declines >= 1) and declined_among_few)",
            "if(declined_as_fraud >= 1, if(own_card, 2, 8), if(proven_buyer, 0, if(own_address and ships_home, 2, 7)))",
            Facts)),
        new("provider_risk", "The payment provider rates the risk as elevated or highest.", Rule(
            "provider",
            "provider_risk_highest >= 1 or provider_risk_elevated >= 1",
            "if(provider_risk_highest >= 1, 9.5, 3)",
            Facts)),
    ];

    // An account, mailbox or phone belongs to one person. Families, offices and stores share everything else.
    private static DefaultRule[] Reuse() =>
    [
        new("buyer_many_orders", "A new buyer orders a third time within a day, or a second time for a large amount.",
            Rule(
                "sharing",
                "orders_today >= 2 and not (own_device or trusted_device)",
                "if(passed_3ds or nothing_to_gain, 1, repeat_points)",
                "The buyer keeps ordering: {value} orders within a day.")),
        new("buyer_many_cards", "Unusually many cards pay with one account, mailbox or phone number.", Count(
            "sharing",
            "buyer_reuse_score",
            "if(at_home or tries_another_card, buyer_reuse_score - 2, 12)",
            "Many cards for one buyer.",
            "not (trusted_device or (own_card and own_device))")),
        new("card_many_buyers", "Unusually many buyers or devices use one card.", Count(
            "sharing", "card_reuse_score", "if(passed_3ds or ships_to_cardholder, 2, 9)", "A shared card.",
            factor: "card_stranger_factor")),

        // The bank's checks say nothing here, because the card is the buyer's own.
        new("card_many_accounts", "Many buyers share one card and address, as when a welcome offer is reused.", Rule(
            "sharing",
            "card_buyers_30d_with_this >= if(card_buyers_1h_with_this >= 4, 4, 5) and card_addresses_30d_with_this == 1"
            + " and not (own_card or trusted_address or (is_guest >= 1 and card_buyers_1d_with_this <= 2))",
            "if(passed_3ds, 8.5, 6.5) * card_stranger_factor",
            "{value} buyers share one card and one address, as when a welcome offer is used repeatedly.")),
        new("device_many_cards", "Unusually many cards or buyers pay on this device.", Count(
            "sharing", "device_reuse_score", "device_max_points", "A shared device.",
            "not (trusted_device or at_home or tries_another_card)", "device_stranger_factor")),
        new("address_many_cards", "Unusually many cards or buyers pay with this delivery address.", Count(
            "sharing", "address_reuse_score", "address_max_points", "A shared delivery address.",
            "not (trusted_address or at_home or address_cards_30d_with_this == 1)",
            "address_stranger_factor * address_unverified_factor")),
        new("ip_many_cards", "Unusually many cards or buyers pay from this IP address.", Count(
            "sharing", "ip_reuse_score", "ip_max_points", "A shared IP address.",
            "not (trusted_ip or trusted_device or nothing_to_gain or at_home or tries_another_card)",
            "ip_stranger_factor * ip_unverified_factor", slope: 4)),
        new("ring_new_accounts", "Linked accounts appear on one day, and pay with few cards or from abroad.", Rule(
            "sharing",
            "ring_new_customers_1d_with_this >= 3"
            + " and (ring_has_few_cards or (pays_from_abroad and not billing_country == ip_country))"
            + " and not (passed_3ds or ships_to_cardholder or trusted_device or trusted_ip"
            + " or (address_buyers_30d_with_this >= 2 and not goods_diverted))",
            "if(ring_has_few_cards, min(7, 1 + ring_new_customers_1d_with_this), if(ships_to_billing, 1, 2.2))"
            + " * ip_stranger_factor",
            "{value} new customers of one day share devices, cards or an IP address.")),
        new("network_many_gift_cards", "Unusually many payments from this network buy gift cards.", Count(
            "sharing", "network_gift_payments_unusual", "4", "Gift cards for many buyers from one network.",
            "buys_gift_cards and network_buyers_1d_with_this >= 3 and not (own_device or trusted_ip or trusted_device)",
            "coalesce(ip_stranger_factor, 1)")),
    ];

    // Without goods, there is nothing to hold. Only a block keeps the bank's answer from a card tester.
    private static DefaultRule[] Declines() =>
    [
        new("device_card_testing", "One card after another is tried and declined on this device.", Block(
            "declines",
            "device_failures_1h >= 5 and device_cards_1h_with_this >= 6"
            + " and device_failures_1h * 2 >= device_payments_1h"
            + " and (device_payments_10m >= 5 or device_buyers_1h_with_this <= 2)"
            + " and not (passed_3ds or own_card or trusted_device or device_familiar_share >= 0.2)",
            "10",
            "Cards are being tested: {value} payments on this device were declined within an hour.")),
        new("ip_card_verifications", "An IP address or account tests one card after another with an amount of 0.",
            Block(
                "declines",
                "((ip_failures_1h >= 4 and ip_cards_1h_with_this >= 5 and ip_failures_1h * 2 >= ip_payments_1h"
                + " and not (trusted_ip or ip_allowed_buyers >= 8))"
                + " or (customer_failures_1h >= 4 and customer_cards_1h_with_this >= 5))"
                + " and amount == 0 and not own_card",
                "10",
                "Cards are being tested without a purchase: {value} were declined within an hour.")),
        new("buyer_declines", "Unusually many payments with one card, account, mailbox or device are declined.", Rule(
            "declines",
            "(buyer_decline_score >= 2 or orders_keep_failing) and not trusted_device",
            "max(if(orders_keep_failing, if(passed_3ds, 2, 7), 0),"
            + " min(if(declines_are_excused, 2, 7), 3 * (buyer_decline_score - 1.25)) * no_outage_factor)",
            "The buyer's payments keep failing. {unusual}")),
        new("network_declines", "Unusually many payments from this network are declined.",
            Testing("network", "Possible card testing from one network.")),
        new("bin_declines", "Unusually many payments in this card range are declined.",
            Testing("card_range", "Possible card testing in one range.")),
        new("shop_declines", "Unusually many payments across the shop are declined.", Count(
            "declines", "shop_failures_unusual", "if(like_a_card_test, 6, if(like_the_declines, 2, 0))",
            "Possible card testing across the shop.",
            "newcomer and (shop_failures_10m >= 3 or (amount_over_shop_median < 0.1 and shop_failures_3h >= 3))",
            "no_outage_factor", slope: 6)),
        new("shop_small_declines", "Most new buyers who tried about this small amount within a day were declined.",
            Rule(
                "declines",
                "shop_similar_declines >= if(is_declined >= 1, 3, 4)"
                + " and shop_similar_declines >= 0.6 * shop_similar_buyers and newcomer",
                "if(passed_3ds or bystander, 2, 6.5) * no_outage_factor",
                "Possible card testing: {value} other new buyers were declined for about this amount within a day.")),
    ];

    // Each of these is common among genuine customers, so it takes several, or a large order, to hold a payment.
    private static DefaultRule[] Orders() =>
    [
        new("customer_diverted_goods", "A returning customer orders gift cards or to a new address, on a new device.",
            Rule(
                "goods",
                "(strange_device or (buyer_is_new <= 0 and is_missing(device) and is_missing(ip)"
                + " and not buys_gift_cards))"
                + " and (buys_gift_cards or (ships_elsewhere and not own_address)) and not trusted_address",
                "min(4, if(buys_gift_cards, 1.8, if(strange_device, 1.5, 1.7)) + 1.3 * splurge_points"
                + " - takeover_doubt)",
                "A returning customer orders gift cards or to a new address, on a device not known as theirs.")),
        new("customer_large_amount", "A customer pays four times their usual amount with a new device or card.",
            Rule(
                "goods",
                "amount_over_customer_habit >= 4 and amount_over_shop_median >= 2"
                + " and (device_known_days < 2 or card_known_days < 2)",
                "min(2.5, log(amount_over_customer_habit))",
                "The customer pays {value} times their usual amount.")),
        new("order_sent_elsewhere", "A buyer without a history with the card has goods sent to another address.", Rule(
            "goods",
            "ships_elsewhere and (new_buyer or card_known_days < 2) and not trusted_address",
            "min(3.2, 0.9 + size_points)",
            "Goods for {amount} do not go to the billing address, and the buyer has no history with this card.")),
        new("order_gift_cards", "Gift cards are bought with a card that is new here.", Rule(
            "goods", "buys_gift_cards and not own_card", "min(3.5, 2.2 + 0.5 * size_points)",
            "Gift cards are bought with a card that is new here.")),
        new("order_at_night", "A new buyer spends at least three times the shop's median amount at night.", Rule(
            "goods", "amount_over_shop_median >= 3 and hour_of_day >= 1 and hour_of_day <= 5 and new_buyer",
            "min(3.3, 2.2 * log(amount_over_shop_median))", "A new buyer spends {amount} at night.")),
        new("order_from_abroad", "The card and the IP address are from different countries.", Rule(
            "location", "pays_from_abroad", "if(passed_3ds, 0.5, if(billing_country == ip_country, 1, 1.8))",
            "The card is from {card_country}, but the IP address is in {ip_country}.")),
        new("order_hard_to_trace", "The buyer uses a proxy, a disposable e-mail address or a new prepaid card.", Rule(
            null,
            "(ip_is_proxy >= 1 and not trusted_ip) or email_is_disposable >= 1"
            + " or (card_is_prepaid >= 1 and not own_card)",
            "if(ip_is_proxy >= 1 and not (trusted_ip or pays_from_abroad), 1.5, 0)"
            + " + if(email_is_disposable >= 1, 1.8, 0)"
            + " + if(card_is_prepaid >= 1 and not own_card, if(buys_gift_cards, 2, 0.8), 0)",
            Facts)),

        // Clothing customers commonly return half of what they buy.
        new("customer_refunds", "A customer has returned nearly everything that they bought within a year.", Rule(
            null, "customer_refunds_365d >= 3 and customer_refund_share_365d >= 0.9", "9",
            "The customer returned nearly everything, in {value} refunds within a year.")),
    ];

    private static DefaultRule[] Trust() =>
    [
        new("trust_verified", "The buyer passed 3-D Secure, or the place is confirmed by the bank or known to you.",
            Rule(
                "verified",
                "passed_3ds or known_place"
                + " or (nothing_to_gain and not (code_check_failed >= 1 or authentication_failed >= 1))",
                "-if(passed_3ds, 2, if(known_place, 1.5, 1))",
                "The buyer passed 3-D Secure, or the address or device is confirmed or known.")),
        new("trust_returning", "The customer has used this device, card or address before, without a fraud.", Rule(
            "returning",
            "own_device or ((own_card or own_address) and not goods_diverted"
            + " and (shipping_differs == 0 or is_missing(device)))",
            "-loyalty_points",
            "The customer has used this device, card or address before, without a fraud.")),
    ];

    // Bystanders share a network or card range, so its declines count only while they last.
    private static RuleOptions Testing(string identifier, string text) => Count(
        "declines", $"{identifier}_failures_unusual", "if(passed_3ds, 2, 8)", text,
        $"newcomer and {identifier}_failures_3h >= 1", "no_outage_factor", slope: 4);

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

    private static RuleOptions Block(string group, string when, string points, string text) =>
        Rule(group, when, points, text) with { Action = RuleAction.Block };

    private static RuleOptions Rule(string? group, string when, string points, string text) =>
        new() { When = when, Points = points, Group = group, Text = text };
}

/// <summary>A default rule, with what it looks for in words.</summary>
internal sealed record DefaultRule(string Code, string Description, RuleOptions Rule);
