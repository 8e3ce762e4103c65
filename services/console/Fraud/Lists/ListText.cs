using Ecom.Api.Fraud;
using Ecom.Console.Fraud.Rules;

namespace Ecom.Console.Fraud.Lists;

/// <summary>Names lists, their kinds and their actions.</summary>
internal static class ListText
{
    public static IReadOnlyList<(string Value, string Text)> Kinds { get; } =
    [
        ("email", "E-mail address"), ("email_domain", "E-mail domain"), ("card", "Card"), ("card_bin", "Card BIN"),
        ("customer", "Customer"), ("device", "Device"), ("ip", "IP address"), ("ip_network", "IP network"),
        ("billing_address", "Billing address"), ("shipping_address", "Shipping address"), ("phone", "Phone number"),
        ("card_country", "Card country"), ("ip_country", "IP country"), ("billing_country", "Billing country"),
        ("shipping_country", "Shipping country"), ("currency", "Currency"), ("terminal", "Terminal"),
        ("card_scheme", "Card scheme"), ("card_funding", "Card funding"), ("address_check", "Address check"),
        ("code_check", "Security code check"), ("authentication", "3-D Secure result"),
    ];

    public static IReadOnlyList<(string Value, string Text)> Actions { get; } =
        [.. FraudNames.Actions, ("Score", "Only used by rules")];

    extension(EntityList list)
    {
        public string Address => Links.Escape($"/fraud/lists/{list.Name}");

        public string Kind =>
            Kinds.FirstOrDefault(kind => kind.Value == list.Entity).Text ?? Format.Words(list.Entity);

        public string Effect =>
            Actions.First(action => action.Value == $"{list.Action ?? RuleAction.Score}").Text;

        public bool IsHashed =>
            list.Entity is "card" or "ip" or "ip_network" or "email" or "billing_address" or "shipping_address"
                or "phone" or "mailbox" or "normalized_billing_address" or "normalized_shipping_address";

        /// <summary>Returns the value to list for a payment: the one that covers all spellings, if any.</summary>
        public string GetValue(IReadOnlyDictionary<string, string> texts) =>
            texts.GetValueOrDefault(list.Entity == "email" ? "mailbox" : $"normalized_{list.Entity}")
                ?? texts[list.Entity];
    }
}
