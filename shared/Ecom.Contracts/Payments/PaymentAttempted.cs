using Ecom.Contracts.Orders;

namespace Ecom.Contracts.Payments;

/// <summary>A payment was attempted. Published by ingestion once per payment id, and assessed by fraud.</summary>
public sealed record PaymentAttempted
{
    /// <summary>The unique event id, assigned by ingestion. It is also the message id.</summary>
    public required Guid EventId { get; init; }

    /// <summary>The shop's payment id, unique, 1–100 characters.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The ids that other systems have for the same attempt; null if none is known.</summary>
    public IReadOnlyList<string>? OtherIds { get; init; }

    /// <summary>
    /// "shop" if the report comes from the shop's order, or "provider" if it comes from the payment provider; null if
    /// it comes from the checkout.
    /// </summary>
    public string? ReportedBy { get; init; }

    /// <summary>The id of the order being paid; null if not known yet.</summary>
    public string? OrderId { get; init; }

    /// <summary>Known customer; null if anonymous.</summary>
    public string? CustomerId { get; init; }

    /// <summary>True if the buyer did not sign in, so that only a typed address links them to the customer.</summary>
    public bool IsGuest { get; init; }

    /// <summary>The browser id; null if not provided.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>The amount of the payment.</summary>
    public required Money Amount { get; init; }

    /// <summary>Keyed hash of the card or account; null if not a card.</summary>
    public string? CardHash { get; init; }

    /// <summary>Card scheme, lower case ("visa"); null if unknown.</summary>
    public string? CardScheme { get; init; }

    /// <summary>ISO 3166 country of the card's issuer; null if unknown.</summary>
    public string? CardCountry { get; init; }

    /// <summary>Domain of the e-mail address, lower case; null if unknown.</summary>
    public string? EmailDomain { get; init; }

    /// <summary>Keyed hash of the e-mail address; null if unknown.</summary>
    public string? EmailHash { get; init; }

    /// <summary>
    /// The keyed hash of the e-mail address in normalised form, which is the same for all spellings of one mailbox;
    /// null if unknown.
    /// </summary>
    public string? MailboxHash { get; init; }

    /// <summary>Whether the e-mail domain is on the shop's list of disposable domains; null without a list.</summary>
    public bool? EmailIsDisposable { get; init; }

    /// <summary>The keyed hash of the phone number in normalised form; null if unknown.</summary>
    public string? PhoneHash { get; init; }

    /// <summary>Whether the IP address belongs to a proxy, VPN or hosting provider; null if unknown.</summary>
    public bool? IpIsProxy { get; init; }

    /// <summary>ISO 3166 billing country; null if unknown.</summary>
    public string? BillingCountry { get; init; }

    /// <summary>ISO 3166 shipping country; null if unknown.</summary>
    public string? ShippingCountry { get; init; }

    /// <summary>
    /// The keyed hash of the billing address, using only its letters and digits; null if not provided.
    /// </summary>
    public string? BillingAddressHash { get; init; }

    /// <summary>
    /// The keyed hash of the shipping address, using only its letters and digits; null if not provided.
    /// </summary>
    public string? ShippingAddressHash { get; init; }

    /// <summary>
    /// The keyed hash of the billing address in normalised form; null if not provided, and in messages from earlier
    /// versions.
    /// </summary>
    public string? NormalizedBillingAddressHash { get; init; }

    /// <summary>
    /// The keyed hash of the shipping address in normalised form; null if not provided, and in messages from earlier
    /// versions.
    /// </summary>
    public string? NormalizedShippingAddressHash { get; init; }

    /// <summary>
    /// The merchant or card terminal that receives the payment, 1–100 characters; null if the shop has only one.
    /// </summary>
    public string? TerminalId { get; init; }

    /// <summary>
    /// The bank identification number, which is the first six to eight digits of the card number; null if unknown.
    /// </summary>
    public string? CardBin { get; init; }

    /// <summary>"credit", "debit" or "prepaid"; null if unknown.</summary>
    public string? CardFunding { get; init; }

    /// <summary>
    /// The result of the billing address check (AVS): "match", "partial", "mismatch" or "unchecked"; null if unknown.
    /// </summary>
    public string? AddressCheck { get; init; }

    /// <summary>
    /// The result of the security code check (CVC): "match", "mismatch" or "unchecked"; null if unknown.
    /// </summary>
    public string? CodeCheck { get; init; }

    /// <summary>
    /// The result of 3-D Secure: "authenticated", "attempted", "failed" or "unavailable"; null if it was not requested.
    /// </summary>
    public string? Authentication { get; init; }

    /// <summary>The payment provider's own rating: "normal", "elevated" or "highest"; null if unknown.</summary>
    public string? ProviderRisk { get; init; }

    /// <summary>Why the bank declined the payment, in lower case ("stolen_card"); null if unknown.</summary>
    public string? DeclineCode { get; init; }

    /// <summary>The payment method, in lower case ("card", "paypal"); null if unknown.</summary>
    public string? Method { get; init; }

    /// <summary>The wallet that holds the card, in lower case ("apple_pay"); null if there is none.</summary>
    public string? Wallet { get; init; }

    /// <summary>The goods being paid for; empty if not provided.</summary>
    public IReadOnlyList<OrderLine> Goods { get; init; } = [];

    /// <summary>The part of the amount that buys gift cards; null if not provided.</summary>
    public Money? GiftCards { get; init; }

    /// <summary>The shop's own fields by name, such as a coupon or sales channel; null if there are none.</summary>
    public IReadOnlyDictionary<string, string>? Fields { get; init; }

    /// <summary>Whether the processor accepted the payment; null if not known yet.</summary>
    public bool? Succeeded { get; init; }

    /// <summary>The session, device and network that the event came from.</summary>
    public required Source Source { get; init; }

    /// <summary>Event time, UTC.</summary>
    public required DateTimeOffset AttemptedAt { get; init; }

    /// <summary>When ingestion received it, UTC.</summary>
    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>
    /// True if the event is part of a history import. It updates state but triggers no alerts or notifications.
    /// </summary>
    public bool Backfill { get; init; }

    /// <summary>The partition key: the customer id, or else the card hash, or else the payment id.</summary>
    public required string PartitionKey { get; init; }

    /// <summary>The W3C trace context of the request that sent the event; null if not sampled.</summary>
    public string? TraceParent { get; init; }
}
