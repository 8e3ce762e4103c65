using Ecom.Cli.Simulator;

namespace Ecom.Lab.Simulations.Situations;

/// <summary>A payment of a situation.</summary>
public sealed record StagedPayment
{
    /// <summary>Unique within a run.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The order. Several payments can belong to one.</summary>
    public required string OrderId { get; init; }

    /// <summary>The time of the attempt.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The amount in pence.</summary>
    public required long Amount { get; init; }

    /// <summary>The bank's response if the payment is not stepped up.</summary>
    public required BankResponse Bank { get; init; }

    /// <summary>The bank's response after a step-up; null if no customer is present to authenticate.</summary>
    public BankResponse? BankAfterStepUp { get; init; }

    /// <summary>Whether the payment counts in the evaluation. Other payments are history or background.</summary>
    public bool IsEvaluated { get; init; }

    /// <summary>When the payment is refunded; null if it is not.</summary>
    public DateTimeOffset? RefundedAt { get; init; }

    /// <summary>When it becomes known as fraud; null if it does not.</summary>
    public DateTimeOffset? FraudKnownAt { get; init; }

    /// <summary>Whether the bank's response is reported after the assessment.</summary>
    public bool IsBankLate => Integration.AssessesBeforeBank;

    /// <summary>Whether the shop also sends the checkout and the order as events.</summary>
    public bool HasEvents => Integration.SendsEvents && Shopper.CustomerId is not null;

    internal Shopper Shopper { get; init; } = null!;

    internal Integration Integration { get; init; } = new();

    internal bool BuysGiftCard { get; init; }

    /// <summary>Returns the body of <c>POST /v1/assess</c>, without the fields that the shop does not send.</summary>
    /// <param name="withBank">Whether to include the bank's response.</param>
    public Dictionary<string, object> ToRequest(bool withBank)
    {
        string? Sent(Details detail, string value) => Integration.Omits.HasFlag(detail) ? null : value;
        string? Country(Details detail, string value) => Integration.SendsCountries ? Sent(detail, value) : null;

        var bank = withBank ? Bank : null;
        (string Name, object? Value)[] fields =
        [
            ("paymentId", PaymentId), ("orderId", OrderId), ("attemptedAt", At),
            ("amount", Amount), ("currency", "GBP"),
            ("customerId", Shopper.CustomerId),
            ("email", Sent(Details.Mailbox, Shopper.Email)),
            ("phone", Sent(Details.Phone, Shopper.Phone)),
            ("deviceId", Sent(Details.DeviceId, Shopper.DeviceId)),
            ("ip", Sent(Details.Ip, $"{Shopper.Network.Prefix}:{Shopper.Host}::1")),
            ("ipCountry", Country(Details.Ip, Shopper.Network.Country)),
            ("cardFingerprint", Sent(Details.CardNumber, Shopper.Card)),
            ("cardCountry", Country(Details.CardNumber, Shopper.Issuer.Country)),
            ("cardBin", Sent(Details.Bin, Shopper.Issuer.Range.Bin)),
            ("cardFunding", Sent(Details.Bin, Shopper.Issuer.Range.Funding)),
            ("billingAddress", Sent(Details.Billing, Shopper.Billing.Address)),
            ("billingCountry", Sent(Details.Billing, Shopper.Billing.Country)),
            ("shippingAddress", Sent(Details.Shipping, Shopper.Shipping.Address)),
            ("shippingCountry", Sent(Details.Shipping, Shopper.Shipping.Country)),
            ("goods", BuysGiftCard ? new[] { new { productId = "gift", unitPrice = Amount, giftCard = true } } : null),
            ("succeeded", bank?.Succeeded), ("avsResult", bank?.AvsResult),
            ("cvcResult", bank?.CvcResult), ("threeDsResult", bank?.ThreeDsResult),
        ];
        return fields.Where(pair => pair.Value is not null && Integration.Fields?.Contains(pair.Name) != false)
            .ToDictionary(pair => pair.Name, pair => pair.Value!);
    }
}
