using Ecom.Shops.Tables;

namespace Ecom.Fraud.Rules;

/// <summary>The rules that the settings start from.</summary>
internal static class DefaultRules
{
    // The graded rules that do the job of one weighted rule.
    private static readonly Dictionary<string, string> _successors = new()
    {
        ["stolen_card"] = "card_stolen",
        ["card_known_fraud"] = "card_fraud_history",
        ["customer_known_fraud"] = "customer_fraud_history",
        ["email_known_fraud"] = "mailbox_fraud_history",
        ["device_known_fraud"] = "device_fraud_history",
        ["address_known_fraud"] = "address_fraud_history",
        ["card_testing"] = "device_card_testing",
        ["network_card_testing"] = "network_declines",
        ["shop_card_testing"] = "shop_declines",
        ["ring_growth"] = "ring_new_accounts",
        ["card_shared"] = "card_many_buyers",
        ["address_cards_7d"] = "address_many_cards",
        ["account_takeover"] = "customer_takeover",
        ["refund_abuse"] = "customer_refunds",
        ["impossible_travel"] = "customer_travel",
        ["card_abroad"] = "order_from_abroad",
        ["dear_goods_elsewhere"] = "order_sent_elsewhere",
        ["dear_at_night"] = "order_at_night",
    };

    /// <inheritdoc cref="WeightedRules.Evidence"/>
    public static IReadOnlyDictionary<string, string> Evidence => WeightedRules.Evidence;

    /// <summary>Returns the graded rules, and the weighted rules of earlier releases switched off.</summary>
    public static Dictionary<string, RuleOptions> Create() => new(
        [
            .. GradedRules.Create(),
            .. WeightedRules.Create().Select(old => KeyValuePair.Create(old.Key, old.Value with { Enabled = false })),
        ],
        StringComparer.Ordinal);

    /// <summary>Prepares the rules before the settings are bound, so that earlier settings keep their effect.</summary>
    /// <remarks>
    /// Changing a weighted rule switches it on, and disabling it disables its successor. A shop's own rule inherits
    /// nothing from a graded rule with the same code.
    /// </remarks>
    public static void Prepare(FraudOptions options, IConfiguration configuration)
    {
        foreach (var settings in configuration.GetSection($"{FraudOptions.Section}:Rules").GetChildren())
        {
            if (!options.Rules.TryGetValue(settings.Key, out var rule))
            {
                continue;
            }

            if (rule.Points is null)
            {
                rule.Enabled = settings.GetValue("Enabled", true);
                if (!rule.Enabled && _successors.TryGetValue(settings.Key, out var code)
                    && options.Rules[code] is { Points: not null } successor)
                {
                    successor.Enabled = false;
                }
            }
            else if (settings["When"] is not null && settings["Text"] is not null && settings["Points"] is null
                && (settings["Weight"] ?? settings["Action"]) is not null)
            {
                options.Rules[settings.Key] = new RuleOptions();
            }
        }
    }

    /// <summary>
    /// Returns the configured rules, with the amounts in unchanged default conditions converted to the shop's currency.
    /// </summary>
    public static Dictionary<string, RuleOptions> ForCurrency(
        string currency, IReadOnlyDictionary<string, RuleOptions> configured)
    {
        var (defaults, converted) =
            (WeightedRules.Create(), WeightedRules.Create(Currencies.MinorUnitsPerEuro(currency)));
        return configured.ToDictionary(
            rule => rule.Key,
            rule => defaults.GetValueOrDefault(rule.Key)?.When == rule.Value.When
                ? rule.Value with { When = converted[rule.Key].When }
                : rule.Value);
    }
}
