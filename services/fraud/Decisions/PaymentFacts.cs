using Ecom.Contracts.Payments;
using Ecom.Shops.Privacy;

namespace Ecom.Fraud.Decisions;

/// <summary>
/// All inputs of the rules for one payment. They are stored with the decision, so that it can be evaluated again.
/// </summary>
internal sealed record PaymentFacts
{
    private const int MinOwnDays = 2;

    /// <summary>The names of <see cref="Texts"/>.</summary>
    public static IReadOnlyList<string> TextNames { get; } =
    [
        "card", "card_scheme", "card_country", "customer", "device", "ip", "ip_network", "ip_country", "email",
        "email_domain", "billing_country", "shipping_country", "currency", "billing_address", "shipping_address",
        "terminal", "card_bin", "card_funding", "address_check", "code_check", "authentication",
        "mailbox", "phone", "normalized_billing_address", "normalized_shipping_address",
        "provider_risk", "decline_code", "payment_method", "wallet",
    ];

    /// <summary>The numeric features by name. An absent or null value is missing.</summary>
    public required IReadOnlyDictionary<string, double?> Vector { get; init; }

    /// <summary>The known text features by name. The card, addresses and e-mail are keyed hashes.</summary>
    public IReadOnlyDictionary<string, string> Texts { get; init; } = new Dictionary<string, string>();

    /// <summary>The model's prediction at decision time, or null if the model was not used.</summary>
    public ModelPrediction? Opinion { get; init; }

    /// <summary>The text features that were on lists at decision time.</summary>
    public IReadOnlyList<ListHit> Listed { get; init; } = [];

    /// <summary>Whether Redis was unavailable, so that earlier events and the model's output are unknown.</summary>
    public bool WithoutHistory { get; init; }

    /// <summary>Whether the caller can ask the customer for 3-D Secure.</summary>
    public bool CanStepUp { get; init; }

    /// <summary>The codes of the reasons that the team has cleared for this customer and card.</summary>
    public IReadOnlyList<string> ClearedReasons { get; init; } = [];

    /// <summary>Whether the card is known only by a masked number, which a stranger's card may share.</summary>
    public bool HasWeakCard => PersonalData.IsWeakCard(Texts.GetValueOrDefault("card"));

    /// <summary>
    /// Whether somebody else has used this account's e-mail address for a fraud, and the account now pays with its
    /// own card and device.
    /// </summary>
    public bool IsOwnerOfMisusedMailbox => Vector.GetValueOrDefault("mailbox_known_frauds") >= 1
        && Vector.GetValueOrDefault("customer_known_frauds") == 0
        && Vector.GetValueOrDefault("card_known_days") >= MinOwnDays
        && Vector.GetValueOrDefault("device_known_days") >= MinOwnDays;

    /// <summary>Returns the facts without the card's identity and history. Its bank, country and type remain.</summary>
    public PaymentFacts WithoutCard() => this with
    {
        Vector = Vector.Where(one => one.Key.Split('_') is not ["card", not ("range" or "country" or "is"), ..])
            .ToDictionary(),
        Texts = Texts.Where(one => one.Key != "card").ToDictionary(),
    };

    /// <summary>Returns the text features of a payment.</summary>
    public static IReadOnlyDictionary<string, string> GetTexts(PaymentAttempted payment)
    {
        string?[] values =
        [
            payment.CardHash, payment.CardScheme, payment.CardCountry, payment.CustomerId, payment.Source.DeviceId,
            payment.Source.IpHash, payment.Source.IpNetworkHash, payment.Source.IpCountry, payment.EmailHash,
            payment.EmailDomain, payment.BillingCountry, payment.ShippingCountry, payment.Amount.Currency,
            payment.BillingAddressHash, payment.ShippingAddressHash, payment.TerminalId,
            payment.CardBin, payment.CardFunding, payment.AddressCheck, payment.CodeCheck, payment.Authentication,
            payment.MailboxHash, payment.PhoneHash, payment.NormalizedBillingAddressHash,
            payment.NormalizedShippingAddressHash,
            payment.ProviderRisk, payment.DeclineCode, payment.Method, payment.Wallet,
        ];
        var texts = TextNames.Zip(values).Where(pair => pair.Second is not null)
            .ToDictionary(pair => pair.First, pair => pair.Second!);
        foreach (var (name, value) in payment.Fields?.AsEnumerable() ?? [])
        {
            texts[PaymentField.GetFeature(name)] = value;
        }

        return texts;
    }
}
