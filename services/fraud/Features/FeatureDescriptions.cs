using System.Text.RegularExpressions;

namespace Ecom.Fraud.Features;

/// <summary>Describes features in sentences: what a feature means, and what its value says about a payment.</summary>
internal static partial class FeatureDescriptions
{
    /// <summary>The only time feature that can be negative.</summary>
    public const string Signed = "terminal_fraud_before_cleared";

    /// <summary>Ends the name of a feature that includes the payment itself.</summary>
    public const string WithThis = "_with_this";

    private static readonly Dictionary<string, string> _entityPhrases = new(StringComparer.Ordinal)
    {
        ["customer"] = "by this customer",
        ["card"] = "with this card",
        ["device"] = "on this device",
        ["ip"] = "from this internet connection",
        ["network"] = "from this internet network",
        ["address"] = "to this postal address",
        ["email_domain"] = "with e-mail addresses of this provider",
        ["email"] = "with this e-mail address",
        ["terminal"] = "at this terminal",
        ["shop"] = "in the whole shop",
    };

    // The names of entities, for reporting that a payment does not have one.
    private static readonly Dictionary<string, string> _entityNames = new(StringComparer.Ordinal)
    {
        ["customer"] = "customer",
        ["card"] = "card",
        ["device"] = "device",
        ["ip"] = "internet connection",
        ["network"] = "internet connection",
        ["address"] = "postal address",
        ["email_domain"] = "e-mail address",
        ["email"] = "e-mail address",
        ["terminal"] = "terminal",
    };

    private static readonly Dictionary<string, (string One, string Many)> _counted = new(StringComparer.Ordinal)
    {
        ["payments"] = ("payment", "payments"),
        ["small_payments"] = ("small payment", "small payments"),
        ["failures"] = ("payment refused by the bank", "payments refused by the bank"),
        ["small_failures"] = ("small payment refused by the bank", "small payments refused by the bank"),
        ["cards"] = ("card", "cards"),
        ["customers"] = ("customer", "customers"),
        ["devices"] = ("device", "devices"),
        ["countries"] = ("country", "countries"),
        ["refunds"] = ("refund", "refunds"),
        ["frauds"] = ("known fraud", "known frauds"),
        ["labels"] = ("payment of known outcome", "payments of known outcome"),
    };

    private static readonly Dictionary<string, (string Never, string Last)> _times = new(StringComparer.Ordinal)
    {
        ["since_first_payment"] = ("First payment", "First payment"),
        ["since_first_order"] = ("No order yet", "First order"),
        ["since_first_seen"] = ("First visit", "First visit"),
        ["since_first_fraud"] = ("No known fraud", "First known fraud"),
        ["since_payment"] = ("No earlier payment", "Last payment"),
        ["since_fraud"] = ("No known fraud", "Last known fraud"),
        ["since_cleared"] = ("No payment known as genuine", "Last payment known as genuine"),
    };

    // The sentences for a true, a false and a missing value.
    private static readonly Dictionary<string, (string Yes, string No, string Unknown)> _flags =
        new(StringComparer.Ordinal)
        {
            ["is_weekend"] = ("Paid at the weekend.", "Paid on a weekday.", "The day is not known."),
            ["is_night"] = ("Paid at night.", "Not paid at night.", "The hour is not known."),
            ["card_country_differs_from_ip"] = (
                "Card and internet connection are of different countries.",
                "Card and internet connection are of the same country.",
                "The country of the card or of the internet connection is not known."),
            ["billing_country_differs_from_card"] = (
                "Card and bill are of different countries.", "Card and bill are of the same country.",
                "The country of the card or of the bill is not known."),
            ["shipping_country_differs_from_billing"] = (
                "The goods go to another country than the bill.", "Goods and bill go to the same country.",
                "The country of the goods or of the bill is not known."),
            ["shipping_address_differs_from_billing"] = (
                "The goods go to another address than the bill.", "Goods and bill go to the same address.",
                "The address of the goods or of the bill is not known."),
            ["card_is_prepaid"] = (
                "The card is prepaid.", "The card is not prepaid.", "How the card is paid is not known."),
            ["card_is_debit"] = (
                "The card is a debit card.", "The card is not a debit card.", "How the card is paid is not known."),
            ["address_check_failed"] = (
                "The bank has another billing address.", "The bank confirmed the billing address.",
                "The bank did not check the billing address."),
            ["code_check_failed"] = (
                "The card's code is wrong.", "The card's code is right.", "The bank did not check the card's code."),
            ["is_authenticated"] = (
                "The bank confirmed the customer by 3-D Secure.",
                "The bank did not confirm the customer by 3-D Secure.",
                "The bank was not asked to confirm the customer."),
            ["customer_is_new"] = ("New customer.", "Known customer.", "No customer is named."),
            ["device_is_new_to_customer"] = (
                "First payment of this customer on this device.", "The customer has paid on this device before.",
                "The device is not known."),
            ["ip_is_new_to_customer"] = (
                "First payment of this customer from this internet connection.",
                "The customer has paid from this internet connection before.",
                "The internet connection is not known."),
            ["country_is_new_to_customer"] = (
                "First payment of this customer from this country.",
                "The customer has paid from this country before.",
                "The country of the internet connection is not known."),
        };

    // The baseline that each ratio compares the amount with.
    private static readonly Dictionary<string, string> _baselines = new(StringComparer.Ordinal)
    {
        ["amount_over_customer_habit"] = "what this customer usually pays",
        ["amount_over_customer_mean"] = "the mean of this customer's earlier attempts",
        ["amount_over_customer_mean_30d"] = "what this customer paid in the last 30 days",
        ["amount_over_customer_mean_before_14d"] = "what this customer paid before the last 14 days",
        ["amount_over_customer_max"] = "the most that this customer ever paid",
        ["amount_over_card_mean_30d"] = "what is usually paid with this card",
        ["amount_over_terminal_mean_30d"] = "what is usually paid at this terminal",
        ["customer_mean_14d_over_mean_before"] = "what this customer paid before, on average of the last 14 days",
    };

    private static readonly Dictionary<string, (string One, string Many)> _rings = new(StringComparer.Ordinal)
    {
        ["ring_customers"] = ("customer", "customers"),
        ["ring_joined_1d"] = ("customer who joined today", "customers who joined today"),
        ["ring_new_customers_1d"] = ("new customer of a day", "new customers of a day"),
        ["ring_new_customers_7d"] = ("new customer of 7 days", "new customers of 7 days"),
        ["ring_devices"] = ("device of customers", "devices of customers"),
        ["ring_cards"] = ("card of customers", "cards of customers"),
    };

    private static readonly Dictionary<string, (string? Unit, string Text)> _others = new(StringComparer.Ordinal)
    {
        ["amount_z_score"] = ("standard deviations",
            "How far the amount is from what this customer usually pays, in logarithms."),
        ["customer_mean_14d_over_mean_before"] = ("times",
            "What this customer paid on average in the last 14 days, divided by the average before."),
        ["customer_travel_km_1d"] = ("km", "Distance from the farthest country of this customer's last day."),
        ["customer_travel_kmh_1d"] = ("km/h", "How fast this customer would have had to travel from there."),
        [Signed] = ("seconds",
            "Above 0 if the last known payment at this terminal was fraud, below if it was genuine."),
        ["gift_card_share"] = ("from 0 to 1", "Share of the amount that is for gift cards."),
        ["goods_units"] = ("number", "Number of units paid for."),
        ["ring_age"] = ("seconds", "Time since customers first shared devices, cards or internet connections."),
        [PaymentVector.ModelScore] = ("from 0 to 1",
            "Probability of fraud by the model; missing while only rules are used."),
        [PaymentVector.ModelAnomaly] = ("from 0 to 1",
            "Share of the known payments that are less unusual; missing while only rules are used."),
        ["card"] = (null, "The card, as a hash: use it with a list of cards."),
        ["card_scheme"] = (null, "Scheme of the card in lower case, such as visa."),
        ["card_country"] = (null, "Country of the card's bank, such as GB."),
        ["customer"] = (null, "Id of the customer."),
        ["device"] = (null, "Id of the device."),
        ["ip"] = (null, "The IP address, as a hash: use it with a list of addresses."),
        ["ip_network"] = (null, "The network of the IP address, as a hash: use it with a list of networks."),
        ["ip_country"] = (null, "Country of the internet connection, such as GB."),
        ["email"] = (null, "The e-mail address, as a hash: use it with a list of e-mails."),
        ["email_domain"] = (null, "Domain of the e-mail address, in lower case."),
        ["billing_country"] = (null, "Billing country, such as GB."),
        ["shipping_country"] = (null, "Shipping country, such as GB."),
        ["currency"] = (null, "Currency of the payment, such as GBP."),
        ["billing_address"] = (null, "Billing address, as a hash: use it with a list of addresses."),
        ["shipping_address"] = (null, "Shipping address, as a hash: use it with a list of addresses."),
        ["mailbox"] = (null, "The normalised e-mail address, as a hash. All spellings of a mailbox have the same."),
        ["phone"] = (null, "The phone number, as a hash: use it with a list of phone numbers."),
        ["normalized_billing_address"] = (null, "The normalised billing address, as a hash."),
        ["normalized_shipping_address"] = (null, "The normalised shipping address, as a hash."),
        ["terminal"] = (null, "Merchant or card terminal."),
        ["card_bin"] = (null, "First six to eight digits of the card's number, which name its bank."),
        ["card_funding"] = (null, "Funding type of the card: credit, debit or prepaid."),
        ["address_check"] = (null, "The bank's check of the billing address: match, partial, mismatch or unchecked."),
        ["code_check"] = (null, "The bank's check of the card's code: match, mismatch or unchecked."),
        ["authentication"] = (null, "3-D Secure: authenticated, attempted, failed or unavailable."),
        ["provider_risk"] = (null, "The payment provider's own rating: normal, elevated or highest."),
        ["decline_code"] = (null, "The provider's code for why the bank declined the payment, in lower case."),
        ["payment_method"] = (null, "The payment method in lower case, such as card or paypal."),
        ["wallet"] = (null, "The wallet that holds the card, in lower case."),
    };

    /// <summary>Returns the description and unit of a feature. Text features have no unit.</summary>
    /// <param name="name">The feature name.</param>
    /// <param name="currency">The shop's base currency.</param>
    public static (string? Unit, string Text) Describe(string name, string currency)
    {
        if (SignalDescriptions.Find(name) is { } signal)
        {
            return (signal.Unit, $"{signal.Text}.");
        }

        if (_others.TryGetValue(name, out var other))
        {
            return other;
        }

        if (_flags.TryGetValue(name, out var fact))
        {
            return ("0 or 1", $"1: {fact.Yes} 0: {fact.No}");
        }

        if (_baselines.TryGetValue(name, out var baseline))
        {
            return ("times", $"The amount, divided by {baseline}.");
        }

        var money = $"minor units of {currency}";
        var (plain, with) = name.EndsWith(WithThis, StringComparison.Ordinal)
            ? (name[..^WithThis.Length], ", with this payment")
            : (name, "");
        return plain == "amount" ? (money, "The amount of the payment.")
            : _rings.TryGetValue(plain, out var ring)
                ? ("number",
                    $"{ReasonFormat.Capitalize(ring.Many)} linked by devices, cards or internet connections{with}.")
            : EntitySentence(plain, money, with);
    }

    /// <summary>Returns the sentence that describes a feature value.</summary>
    /// <param name="name">The feature name.</param>
    /// <param name="value">The value. NaN means missing.</param>
    /// <param name="usual">The typical value, or NaN if there is none.</param>
    /// <param name="currency">The shop's base currency.</param>
    public static string Sentence(string name, double value, double usual, string currency)
    {
        if (SignalDescriptions.Find(name) is { } signal)
        {
            return SignalDescriptions.Sentence(signal, value);
        }

        var plain = name.Replace(WithThis, "", StringComparison.Ordinal);
        if (_flags.TryGetValue(name, out var fact))
        {
            return double.IsNaN(value) ? fact.Unknown : value >= 0.5 ? fact.Yes : fact.No;
        }

        if (_baselines.TryGetValue(name, out var baseline))
        {
            return double.IsNaN(value)
                ? $"Nothing to compare with: {baseline}."
                : $"{ReasonFormat.Number(value)} times {baseline}.";
        }

        return name switch
        {
            "amount" => $"{ReasonFormat.Money(value, currency)}; usual here: {ReasonFormat.Money(usual, currency)}.",
            "amount_z_score" => double.IsNaN(value) ? "Too few orders of this customer to compare the amount with."
                : value >= 0 ? "Larger than this customer's usual orders."
                : "Smaller than this customer's usual orders.",
            "ring_age" => double.IsNaN(value) ? "Nothing ties this customer to others."
                : $"First tied to other customers {ReasonFormat.Duration(value)} ago.",
            "customer_travel_km_1d" =>
                $"{ReasonFormat.Number(value)} km from where this customer paid within the last day.",
            "customer_travel_kmh_1d" => $"The customer would have had to travel at {ReasonFormat.Number(value)} km/h.",
            "gift_card_share" => double.IsNaN(value) ? "What was paid for is not known."
                : $"{ReasonFormat.Number(100 * value)} % of the amount is for gift cards.",
            "goods_units" => double.IsNaN(value) ? "What was paid for is not known."
                : $"{ReasonFormat.Number(value)} {(value == 1 ? "piece" : "pieces")} paid for{Usually(value, usual)}.",
            "terminal_fraud_before_cleared" => value > 0
                ? "The last known payment at this terminal was fraud."
                : "The last known payment at this terminal was genuine.",
            _ when _rings.TryGetValue(plain, out var ring) =>
                $"{Count(value, ring)} linked by devices, cards or internet connections{Usually(value, usual)}.",
            _ => EntitySentence(name, value, usual, currency),
        };
    }

    /// <summary>Returns the optional entity that a feature refers to, or null if there is none.</summary>
    public static string? FindEntity(string name) =>
        Parts().Match(name).Groups["entity"].Value is var entity && _entityNames.ContainsKey(entity) ? entity : null;

    /// <summary>Returns the sentence for features of an entity that the payment does not have.</summary>
    public static string DescribeMissing(string entity) => $"The payment names no {_entityNames[entity]}.";

    private static string EntitySentence(string name, double value, double usual, string currency)
    {
        if (Parts().Match(name) is not { Success: true } parts)
        {
            return $"{ReasonFormat.Capitalize(name.Replace('_', ' '))}: "
                + $"{ReasonFormat.Number(value)}{Usually(value, usual)}.";
        }

        var (what, where) = (parts.Groups["what"].Value, _entityPhrases[parts.Groups["entity"].Value]);
        if (_times.TryGetValue(what, out var time))
        {
            return double.IsNaN(value) ? $"{time.Never} {where}."
                : $"{time.Last} {where} {ReasonFormat.Duration(value)} ago"
                    + (double.IsNaN(usual) ? "." : $"; usually {ReasonFormat.Duration(usual)}.");
        }

        var when = ReasonFormat.Window(parts.Groups["window"].Value);
        return _counted.TryGetValue(what, out var counted)
            ? $"{Count(value, counted)} {where} {when}{Usually(value, usual)}."
            : what switch
            {
                "amount" => $"{ReasonFormat.Money(value, currency)} {where} {when}{UsualMoney(usual, currency)}.",
                "mean_amount" =>
                    $"{ReasonFormat.Money(value, currency)} on average {where} {when}{UsualMoney(usual, currency)}.",
                "max_amount" =>
                    $"{ReasonFormat.Money(value, currency)} at most {where} {when}{UsualMoney(usual, currency)}.",
                "refund_share" => double.IsNaN(value) ? $"Nothing was paid {where} {when}."
                    : $"{ReasonFormat.Number(100 * value)} % of the money paid {where} {when} was refunded.",
                _ => $"{ReasonFormat.Number(100 * value)} % of the known payments {where} {when} were fraud.",
            };
    }

    private static string Count(double value, (string One, string Many) counted) =>
        double.IsNaN(value) ? $"An unknown number of {counted.Many}"
        : value == 0 ? $"No {counted.One}"
        : $"{ReasonFormat.Number(value)} {(value == 1 ? counted.One : counted.Many)}";

    private static string Usually(double value, double usual) =>
        double.IsNaN(usual) || value == usual ? "" : $"; usually {ReasonFormat.Number(usual)}";

    private static string UsualMoney(double usual, string currency) =>
        double.IsNaN(usual) ? "" : $"; usual here: {ReasonFormat.Money(usual, currency)}";

    private static (string? Unit, string Text) EntitySentence(string name, string money, string with)
    {
        var parts = Parts().Match(name);
        if (!parts.Success)
        {
            return (null, $"{ReasonFormat.Capitalize(name.Replace('_', ' '))}.");
        }

        var (what, where) = (parts.Groups["what"].Value, _entityPhrases[parts.Groups["entity"].Value]);
        if (_times.TryGetValue(what, out var time))
        {
            return ("seconds", $"Time since the {char.ToLowerInvariant(time.Last[0])}{time.Last[1..]} {where}.");
        }

        var which = $"{where} {ReasonFormat.Window(parts.Groups["window"].Value)}{with}.";
        return what switch
        {
            "amount" => (money, $"Money paid or tried {which}"),
            "mean_amount" => (money, $"Average amount {which}"),
            "max_amount" => (money, $"Greatest amount {which}"),
            "refund_share" => ("from 0 to 1", $"Refunded share of the money paid {which}"),
            "fraud_share" => ("from 0 to 1", $"Share of frauds among the known payments {which}"),
            _ => ("number", $"{ReasonFormat.Capitalize(_counted[what].Many)} {which}"),
        };
    }

    [GeneratedRegex("^(?<entity>customer|card|device|ip|network|address|email_domain|email|terminal|shop)_"
        + "(?<what>payments|small_payments|failures|small_failures|cards|customers|devices|countries|refunds|frauds"
        + "|labels|amount|mean_amount|max_amount|refund_share|fraud_share|since_[a-z_]+)_(?<window>[0-9]+[mhd])"
        + "(_with_this)?$")]
    private static partial Regex Parts();
}
