using Ecom.Features.Payments;

namespace Ecom.Fraud.Rules;

/// <summary>Says what each default rule looks for, without the values of a payment.</summary>
internal static class RuleDescriptions
{
    private static readonly Dictionary<string, RuleOptions> _defaults = new(GradedRules.Create());

    /// <summary>Returns null unless the code and the condition are those of a default rule.</summary>
    public static string? Find(string code, string when) =>
        _defaults.TryGetValue(code, out var rule) && rule.When == when
            ? DescribeOne(code) ?? DescribeKind(code.Split('_', 2)) ?? rule.Text
            : null;

    private static string? DescribeOne(string code) => code switch
    {
        "card_stolen" => "The card was used for two or more known frauds.",
        "bank_fraud_decline" => "The bank declined the card as lost, stolen or fraud.",
        "address_and_device_shared" => "Several buyers share both a device and a delivery address.",
        "card_many_buyers" => "Unusually many buyers or devices use one card.",
        "card_many_accounts" => "Many buyers share one card and address, as when a welcome offer is used repeatedly.",
        "card_many_orders" => "One card pays for unusually many orders.",
        "card_repeated_risk" => "A buyer keeps ordering gift cards, or goods to a new address, on one day.",
        "ring_new_accounts" => "Linked accounts appear on one day, and pay with few cards or from abroad.",
        "shop_many_new_buyers" => "A new buyer pays from abroad during a wave of new buyers.",
        "shop_small_declines" => "Most new buyers who tried about this small amount within a day were declined.",
        "mailbox_failed_orders" => "A buyer whose card is not known keeps starting orders that are declined.",
        "customer_large_amount" => "A customer pays at least four times their usual amount with a new device or card.",
        "customer_travel" => "A customer pays from two countries faster than anybody can travel.",
        "customer_refunds" => "A customer has returned nearly everything that they bought within a year.",
        "order_sent_elsewhere" => "A buyer without a history with the card has goods sent to another address.",
        "order_at_night" => "A new buyer spends at least three times the shop's median amount at night.",
        "order_from_abroad" => "The card and the IP address are from different countries.",
        "order_disposable_email" => "The e-mail address is at a disposable domain.",
        _ => null,
    };

    private static string? DescribeKind(string[] code)
    {
        var name = code[0] == "bin" ? "card_range" : code[0];
        var where = CountTable.Identifiers.FirstOrDefault(one => one.Name == name)?.Phrase;
        return code[1] switch
        {
            "fraud_history" => $"An earlier payment {where} is known as fraud.",
            "fraud_decline" => $"Within a week, the bank declined a payment {where} as lost, stolen or fraud.",
            "still_held" => $"A recent purchase {where} was stopped, and has not been cleared.",
            "many_cards" => $"Unusually many cards or buyers pay {where}.",
            "many_gift_cards" => $"Unusually many payments {where} buy gift cards.",
            "card_testing" => $"One card after another is tried and declined {where}.",
            "declines" => $"Unusually many payments {where} are declined.",
            _ => null,
        };
    }
}
