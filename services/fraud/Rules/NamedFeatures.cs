using Ecom.Features.Payments;

namespace Ecom.Fraud.Rules;

/// <summary>A feature that is a formula of others, in the rule language.</summary>
internal sealed record NamedFeature(string Name, string Description, string Formula);

/// <summary>The ideas that the default rules share. Any rule can use them.</summary>
/// <remarks>
/// They are computed when a rule reads them, so they follow late bank results and exist for every stored decision.
/// Stored rules refer to them by name: never change a released formula, but add a feature with a new name.
/// </remarks>
internal static class NamedFeatures
{
    private const string Orders = "{0}_purchases_1d_with_this - {0}_failures_1d";

    private const string PlaceFraud = "if({0}_known_frauds >= 1 and not trusted_{0},"
        + " if(max({0}_buyers_30d_with_this, {0}_established_buyers) > 4 * {0}_known_frauds,"
        + " {0}_stranger_factor, 1), 0)";

    private static readonly string[] _buyer = ["card", "customer", "mailbox"];
    private static readonly string[] _person = ["customer", "mailbox", "phone"];

    public static IReadOnlyList<NamedFeature> All { get; } =
        [.. Payment(), .. Goods(), .. Buyer(), .. Places(), .. Record(), .. Reuse(), .. Limits(), .. Declines()];

    private static NamedFeature[] Payment() =>
    [
        new("passed_3ds", "The buyer passed 3-D Secure.", "is_authenticated >= 1"),
        new("failed_a_check", "The security code, the billing address or 3-D Secure failed the bank's check.",
            "code_check_failed >= 1 or address_check_failed >= 1 or authentication_failed >= 1"),
        new("passed_checks", "The bank confirmed the buyer or the billing address, and found nothing wrong.",
            """(passed_3ds or address_check in ("match", "partial")) and not (failed_a_check or is_declined >= 1)"""),
        new("is_tiny", "The amount is below 15 % of the shop's median, as in card testing.",
            "amount_over_shop_median < 0.15"),
        new("size_points", "0 up to the shop's median amount, and 1 more each time the amount grows 2.7-fold.",
            "log(max(1, amount_over_shop_median))"),
        new("splurge_points", "Like size points, but only as far as the amount also exceeds the customer's usual one.",
            "log(max(1, min(amount_over_shop_median, coalesce(amount_over_customer_habit, amount_over_shop_median))))"),
        new("pays_from_abroad", "The card and the IP address are from different countries.",
            "card_country_differs_from_ip >= 1"),
        new("trusted_address", "The delivery address is on your list of trusted addresses.",
            """shipping_address in list("trusted_addresses")"""),
        new("trusted_device", "The device is on your list of trusted devices.",
            """device in list("trusted_devices")"""),
        new("trusted_ip", "The IP address is on your list of trusted IP addresses.", """ip in list("trusted_ips")"""),
    ];

    private static NamedFeature[] Goods() =>
    [
        new("buys_gift_cards", "At least half of the amount buys gift cards.", "gift_card_share >= 0.5"),
        new("shipping_differs", "1 if the delivery and billing addresses, or else their countries, differ; 0 if not.",
            "coalesce(shipping_address_differs_from_billing, shipping_country_differs_from_billing)"),
        new("ships_elsewhere", "The goods do not go to the billing address.", "shipping_differs >= 1"),
        new("ships_to_billing", "The goods go to the billing address.", "shipping_address_differs_from_billing == 0"),
        new("goods_diverted", "Somebody other than the cardholder can get the goods.",
            "ships_elsewhere or buys_gift_cards"),
        new("ships_to_cardholder", "The goods go to the billing address that the bank confirmed.",
            """address_check == "match" and ships_to_billing and not buys_gift_cards"""),
        new("nothing_to_gain", "The goods go to the cardholder, and the amount is too large for a card test.",
            "ships_to_cardholder and not is_tiny"),
        new("ships_home", "Goods of some value go to a billing address that the bank did not reject.",
            "ships_to_billing and not (buys_gift_cards or is_tiny or address_check_failed >= 1)"),
    ];

    private static NamedFeature[] Buyer() =>
    [
        new("new_buyer", "The buyer has no proven history in the shop.", "buyer_is_new >= 1"),
        new("own_card", "The buyer used this card two or more days ago.", "card_known_days >= 2"),
        new("own_device", "The buyer used this device two or more days ago.", "device_known_days >= 2"),
        new("own_address", "The buyer used this address two or more days ago.", "address_known_days >= 2"),
        new("at_home", "A returning buyer orders from their own device to their own billing address.",
            "own_device and own_address and ships_home"),
        new("strange_device", "A returning buyer pays from a device, or else an IP address, that is new for them.",
            "buyer_is_new <= 0 and coalesce(device_known_days, ip_known_days)"
            + " < min(2, coalesce(customer_age_days, mailbox_age_days, 0)) and not trusted_device"),
        new("takeover_doubt", "What speaks against a takeover: the right code, only a new IP address, or a habit.",
            """if(own_card and code_check == "match", 0.4, 0) + if(not is_missing(device), 0,"""
            + " if(coalesce(customer_addresses_30d_with_this - customer_addresses_1d_with_this,"
            + " card_addresses_30d_with_this - card_addresses_1d_with_this) >= 3, 1.4, 0.5))"),
        new("purchases_today", "The purchases within a day with this card, or else with this account or mailbox.",
            "coalesce(card_purchases_1d_with_this, customer_purchases_1d_with_this, mailbox_purchases_1d_with_this)"),
        new("cards_today", "The cards within a day with this mailbox or account, or else what stands for them.",
            "if(is_missing(card), coalesce(mailbox_cardholders_1d_with_this, customer_cardholders_1d_with_this),"
            + " coalesce(mailbox_cards_1d_with_this, customer_cards_1d_with_this))"),
        new("declines_today", "The earlier declines within a day with this mailbox, or else with this account.",
            "coalesce(mailbox_failures_1d, customer_failures_1d)"),
        new("tries_another_card", "After a decline, the buyer tries one of up to four cards for goods to their home.",
            "ships_home and declines_today in (1, 2, 3) and cards_today in (2, 3, 4)"
            + " and not (failed_a_check or customer_addresses_1d_with_this >= 2 or mailbox_buyers_1d_with_this >= 2"
            + " or device_buyers_1d_with_this >= 2 or phone_buyers_1d_with_this >= 2)"),
        new("hold_is_excused", "The payment is evidently the owner's, or only retries a declined one.",
            "passed_3ds or nothing_to_gain or at_home or (own_device and own_card) or trusted_device"
            + " or (card_failures_1h >= 1 and not goods_diverted)"),
        new("loyalty_points", "The trust that a returning customer has earned, from 1 to 2.5.",
            "min(if(own_card, 2.5, 1), 1 + 0.7 * log(1 + coalesce(customer_settled_payments, 0)))"),
    ];

    private static NamedFeature[] Record() =>
    [
        new("proven_buyer", "The buyer has their own card and device, or one of them and an old account without fraud.",
            "(own_card and own_device) or (is_guest <= 0 and customer_settled_payments >= 1"
            + " and customer_known_frauds <= 0"
            + " and (own_device or (own_card and is_missing(device) and not goods_diverted)))"),
        new("orders_today", "The orders within a day with this card, account or mailbox, without declined ones.",
            $"if(is_missing(coalesce({ForEach(_buyer, "{0}_failures_1d", ", ")})),"
            + $" coalesce({ForEach(["phone", "device", "address"], Orders, ", ")}),"
            + $" max({ForEach(_buyer, $"coalesce({Orders}, 0)", ", ")}))"),
        new("repeat_points", "Grows with a day's orders and their size, but slowly or not at all for a regular.",
            "if(new_buyer, if(orders_today >= 3, 6 + size_points, min(3.3, 1 + 2 * size_points)),"
            + $" if(({ForEach(_buyer, "{0}_settled_payments >= 1", " or ")}) and not goods_diverted, 0,"
            + " min(6, 0.5 * (orders_today - 2) + size_points)))"),
        new("last_fraud_days", "Days since the last fraud of the account, mailbox, phone, device or address.",
            $"min({ForEach([.. _person, "device", "address"], "coalesce({0}_fraud_age_days, 365)", ", ")})"),
        new("own_fraud_factor", "1 if a known fraud points to this buyer, and less if it only shares a busy place.",
            $"if({ForEach(_person, "{0}_known_frauds >= 1", " or ")}, 1,"
            + $" max({ForEach(["device", "address"], PlaceFraud, ", ")}))"),
        new("declined_among_few", "A card was declined as stolen at a phone, device or address that few buyers use.",
            $"({ForEach(["phone", "device", "address"], "{0}_buyers_30d_with_this <= 3 * {0}_fraud_declines", " or ")}"
            + " or ip_buyers_7d_with_this <= 3 * ip_fraud_declines)"
            + " and not (trusted_device or trusted_ip or trusted_address)"),
    ];

    private static NamedFeature[] Places() =>
    [
        new("address_is_clean", "Payments for this address were rarely declined, and rarely failed a check.",
            "max(address_failures_30d + coalesce(is_declined, 0), address_failed_checks_30d)"
            + " <= 0.25 * address_purchases_30d_with_this and address_known_frauds <= 0"),
        new("like_a_workplace", "Buyers with their own devices, phones and cards share an address with a clean record.",
            "address_buyers_30d_with_this >= 3 and address_cards_30d_with_this <= address_buyers_30d_with_this + 1"
            + " and address_is_clean and not (failed_a_check or is_tiny or buys_gift_cards"
            + " or device_buyers_30d_with_this >= 3 or phone_buyers_30d_with_this >= 3)"),
        new("workplace_points", "The most that sharing adds at a workplace. Haste and missing bank checks raise it.",
            "if(passed_checks, 1, 1.7) + if(address_buyers_1h_with_this >= 5, 1.2, 0)"
            + " + if(ships_elsewhere, 0, 0.5 + size_points)"),
        new("known_place", "The address or device is on a trusted list, or regulars share the address.",
            "(trusted_address or trusted_device or trusted_ip or address_established_buyers >= 5"
            + " or (address_buyers_30d_with_this >= 3 and address_familiar_share >= 0.2)) and not failed_a_check"),
        new("personal_device", "At most three buyers used this device within 30 days.",
            "device_buyers_30d_with_this <= 3"),
        new("new_drop_address", "The goods go elsewhere, to an address without a history that few buyers use.",
            "ships_elsewhere and address_buyers_30d_with_this <= 3 and address_settled_payments <= 0"
            + " and not trusted_address"),
        new("ip_is_gateway", "Many buyers have paid through this IP address without trouble, as through a server.",
            "ip_allowed_buyers >= if(buys_gift_cards, 20, 8) and ip_failures_1d <= 3 + 0.25 * ip_payments_1d"),
        new("ip_keeps_failing", "No device is known, and a third of the day's payments from this IP address failed.",
            "is_missing(device) and ip_failures_1d + coalesce(is_declined, 0) >= max(2, (ip_payments_1d + 1) / 3)"),
        Strangers("address"), Strangers("card"), Strangers("device"), Strangers("phone"),
        Strangers("ip") with { Formula = $"if(ip_is_gateway, 0, {Strangers("ip").Formula})" },
        Unverified("address", "30d"),
        Unverified("ip", "7d"),
        new("ring_has_few_cards", "The card is reused in a ring with at most two cards for every three customers.",
            "card_buyers_30d_with_this >= 2 and ring_cards_with_this * 3 <= ring_customers_with_this * 2"),
    ];

    // Without card fingerprints, each billing address or buyer stands for a card.
    private static NamedFeature[] Reuse() =>
    [
        new("buyer_weight", "How much a further buyer counts, compared with a further card.",
            "if(is_missing(card), 1, 0.75)"),
        Score("customer", "max(customer_cards_unusual, coalesce(customer_cardholders_unusual, 0))"),
        Score("mailbox", $"max({CardsOrBuyers("mailbox")}, coalesce(mailbox_cardholders_unusual, 0))"),
        Score("phone", CardsOrBuyers("phone")),
        new("buyer_reuse_score", "How unusual the number of cards with this account, mailbox or phone number is.",
            "max(coalesce(customer_reuse_score, 0), coalesce(mailbox_reuse_score, 0),"
            + " if(passed_3ds or phone_cards_30d_with_this == 1, 0,"
            + " coalesce(phone_reuse_score * phone_stranger_factor, 0)))"),
        Score("device", $"{CardsOrBuyers("device")} - {Household("device")}"),
        Score("address", "max(address_cards_unusual, 0.75 * address_buyers_unusual)"
            + " - if(ships_to_billing and not address_check_failed >= 1, 0.7, 0)"),
        Score("card", $"max(0.9 * card_buyers_unusual, card_devices_unusual) - {Household("card")}"),
        Score("ip", CardsOrBuyers("ip")),
        Score("network", "if(is_missing(card), network_buyers_unusual, network_cards_unusual)"),
        Score("card_range", "if(is_missing(card), card_range_buyers_unusual, card_range_cards_unusual)"),
    ];

    private static NamedFeature[] Limits() =>
    [
        new("crowd_growth", "How fast a crowd's points grow. It is 0 if the bank confirmed the buyer or recipient.",
            "if(passed_3ds or ships_to_cardholder, 0, 2.5)"),
        new("device_max_points", "The most that a shared device adds. It is low if a thief would gain nothing.",
            "if(passed_3ds, if(goods_diverted, 6, 2),"
            + " if(nothing_to_gain and device_failures_1h < 2, 1.5 + 1.2 * size_points + 0.5 * is_night, 11))"),
        new("address_max_points", "The most that a shared address adds. It is low for homes and workplaces.",
            "if(ships_to_cardholder, 1.5, if(like_a_workplace, workplace_points, if(passed_3ds, 3.5, 9)))"),
        new("ip_crowd_points", "Grows from 2.5 with the cards, or else buyers, of an IP address's last hour.",
            "2.5 + crowd_growth"
            + " * log(max(1, if(is_missing(card), ip_buyers_1h_with_this, ip_cards_1h_with_this) / 3))"),
        new("ip_max_points", "The most that a shared IP address adds. It depends on speed and on who gets the goods.",
            "if(like_a_workplace, workplace_points, if(is_tiny or ip_payments_1m >= 3 or ip_keeps_failing, 6,"
            + " if(goods_diverted or (ip_payments_10m >= 3 and not shipping_differs == 0), ip_crowd_points,"
            + " if(ip_payments_10m >= 4, 2.5, if(pays_from_abroad, 1.5, 0)))))"),
    ];

    private static NamedFeature[] Declines() =>
    [
        DeclineScore("card"), DeclineScore("customer"), DeclineScore("mailbox"), DeclineScore("device"),
        new("buyer_decline_score", "How unusual the declines with this card, account, mailbox or device are.",
            $"max({ForEach([.. _buyer, "device"], "coalesce({0}_decline_score, 0)", ", ")})"),
        new("orders_keep_failing", "A buyer whose card is not known keeps starting orders that are declined.",
            "declines_today + coalesce(is_declined, 0) >= if(amount_over_shop_median < 0.6, 3, 4)"
            + " and purchases_today >= 4 and is_missing(card) and not tries_another_card"),
        new("declines_are_excused", "The buyer is evidently the cardholder, and is not guessing the card's details.",
            "passed_3ds or ((at_home or nothing_to_gain or tries_another_card) and not card_failed_checks_1h >= 3)"),
        new("newcomer", "A new buyer who is not retrying their own declined payments.",
            "new_buyer and not mailbox_failures_1h >= 2"),
        new("no_outage_factor", "Falls from 1 to 0 when the banks decline returning customers too.",
            "min(1, max(0, 1.6 - 3 * coalesce(shop_outage, 0)))"),
        new("like_the_declines", "The amount is below the median, or the shop's recent declines are not small either.",
            "amount_over_shop_median < 1 or 2 * shop_small_failures_10m < shop_failures_10m"),
        new("bystander", "While small payments fail, this one has another amount, or goes to the cardholder.",
            "2 * shop_small_failures_10m >= shop_failures_10m and not (is_tiny or is_declined >= 1 or failed_a_check)"
            + " and (ships_to_cardholder or not shop_similar_declines >= 2)"),
        new("like_a_card_test", "The amount is small, or most of the shop's recent payments of this size failed.",
            "not (passed_3ds or bystander) and (amount_over_shop_median < 0.4"
            + " or (shop_failures_10m >= 0.75 * shop_payments_10m and like_the_declines))"),
    ];

    private static string ForEach(string[] identifiers, string term, string separator) =>
        string.Join(separator, identifiers.Select(name => term.Replace("{0}", name, StringComparison.Ordinal)));

    private static NamedFeature Score(string identifier, string formula) => new(
        $"{identifier}_reuse_score",
        $"How unusual the number of cards or people {GetPhrase(identifier)} is (2 is rare).",
        formula);

    private static NamedFeature DeclineScore(string identifier) => new(
        $"{identifier}_decline_score",
        $"How unusual the declines and failed checks {GetPhrase(identifier)} are (2 is rare).",
        $"max({identifier}_failures_unusual, 0.8 * {identifier}_failed_checks_unusual)");

    // Gift cards are the exception, because an account that was taken over can buy them with its usual address.
    private static NamedFeature Strangers(string identifier) => new(
        $"{identifier}_stranger_factor",
        $"Falls from 1 to 0 when trusted customers pay {GetPhrase(identifier)} too.",
        $"if(buys_gift_cards, 1, max(0, if({identifier}_established_buyers >= 5, 0.5, 1)"
        + $" - 4 * coalesce({identifier}_familiar_share, 0)))");

    // Two or more purchases that passed 3-D Secure vouch for a place. They do not vouch for each other.
    private static NamedFeature Unverified(string identifier, string window) => new(
        $"{identifier}_unverified_factor",
        $"Falls from 1 to 0 when other purchases {GetPhrase(identifier)} passed 3-D Secure.",
        $"if({identifier}_authenticated_share * ({identifier}_purchases_{window}_with_this - 1) > 1.5"
        + $" and not passed_3ds, max(0, 1 - 2 * {identifier}_authenticated_share), 1)");

    private static string CardsOrBuyers(string identifier) =>
        $"max({identifier}_cards_unusual, buyer_weight * {identifier}_buyers_unusual)";

    private static string Household(string identifier) =>
        $"if({identifier}_addresses_30d_with_this == 1 and not goods_diverted, 1.2, 0)";

    private static string GetPhrase(string identifier) =>
        CountTable.Identifiers.Single(one => one.Name == identifier).Phrase;
}
