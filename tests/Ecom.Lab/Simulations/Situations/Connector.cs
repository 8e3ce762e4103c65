namespace Ecom.Lab.Simulations.Situations;

/// <summary>What a connector reports of a payment. It always comes with the bank's response.</summary>
/// <param name="Name">The system that it reads.</param>
/// <param name="SendsOrders">Whether it also reports the orders and refunds of accounts.</param>
/// <param name="Fields">The fields of <c>POST /v1/assess</c> that it supplies.</param>
public sealed record Connector(string Name, bool SendsOrders, IReadOnlyList<string> Fields)
{
    private static readonly string[] _common =
    [
        "paymentId", "orderId", "attemptedAt", "amount", "currency", "succeeded", "email",
        "billingAddress", "billingCountry", "shippingAddress", "shippingCountry",
    ];

    private static readonly string[] _card = ["cardFingerprint", "avsResult", "cvcResult"];

    /// <summary>Shopify, WooCommerce and Stripe.</summary>
    public static IReadOnlyList<Connector> All { get; } =
    [
        // Shopify does not say who signed in, so every buyer is a guest.
        new("Shopify", false, [.. _common, .. _card, "phone", "ip", "goods", "cardBin"]),
        new("WooCommerce", true, [.. _common, "customerId", "phone", "ip", "goods"]),
        new("Stripe", false, [.. _common, .. _card, "customerId", "cardCountry", "cardFunding", "threeDsResult"]),
    ];

    /// <summary>Returns the integration of a shop that uses only this connector.</summary>
    internal Integration Replace(Integration checkout) =>
        new() { Fields = Fields, SendsEvents = SendsOrders, ChallengeShare = checkout.ChallengeShare };
}
