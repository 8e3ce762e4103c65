namespace Ecom.Features;

/// <summary>The kinds of event that features are computed from.</summary>
/// <remarks>An order or refund produces one event for itself and one for each of its lines.</remarks>
public enum ShopEventKind
{
    /// <summary>A product page was viewed.</summary>
    ProductViewed,

    /// <summary>A product was clicked in a list.</summary>
    ProductClicked,

    /// <summary>A product was added to the cart.</summary>
    ProductAdded,

    /// <summary>A product was removed from the cart.</summary>
    ProductRemoved,

    /// <summary>A product was added to the wish list.</summary>
    ProductWished,

    /// <summary>A product was rated.</summary>
    ProductReviewed,

    /// <summary>A page was viewed.</summary>
    PageViewed,

    /// <summary>The shop was searched.</summary>
    Searched,

    /// <summary>A list or category page was viewed.</summary>
    ListViewed,

    /// <summary>The cart was viewed.</summary>
    CartViewed,

    /// <summary>A checkout was started.</summary>
    CheckoutStarted,

    /// <summary>A recommended product was shown.</summary>
    RecommendationShown,

    /// <summary>A recommended product was clicked.</summary>
    RecommendationClicked,

    /// <summary>An order was placed.</summary>
    OrderPlaced,

    /// <summary>One line of an order.</summary>
    ProductBought,

    /// <summary>An order was cancelled.</summary>
    OrderCancelled,

    /// <summary>A refund was issued.</summary>
    OrderRefunded,

    /// <summary>One line of a refund.</summary>
    ProductReturned,

    /// <summary>A payment was attempted.</summary>
    PaymentAttempted,

    /// <summary>A payment was disputed; counts from the moment the dispute arrived.</summary>
    PaymentDisputed,

    /// <summary>An anonymous id was linked to a customer.</summary>
    CustomerIdentified,

    /// <summary>A product was added or changed.</summary>
    ProductChanged,

    /// <summary>A payment was confirmed as genuine. It counts from the time that became known.</summary>
    PaymentCleared,

    /// <summary>A product was removed from the wish list.</summary>
    ProductUnwished,

    /// <summary>A custom event, identified by its name.</summary>
    CustomEvent,

    /// <summary>One line of a payment's goods.</summary>
    ProductPaidFor,
}

/// <summary>A flattened event. It is the only input of the feature engine, both online and offline.</summary>
/// <remarks>Made from contract messages by <see cref="ShopEvents"/>, or read from the event history.</remarks>
public sealed record ShopEvent
{
    /// <summary>The id of the one <see cref="EntityKind.Shop"/>.</summary>
    public const string Shop = "shop";

    /// <summary>The kind of event.</summary>
    public required ShopEventKind Kind { get; init; }

    /// <summary>Id of the contract event it came from.</summary>
    public required Guid Id { get; init; }

    /// <summary>
    /// The line number: 0 for the event itself, and from 1 for the lines of an order or refund. It is unique together
    /// with the id.
    /// </summary>
    public int Line { get; init; }

    /// <summary>The event time in Unix milliseconds. Finer precision is truncated, so that all stores agree.</summary>
    public required long AtMs { get; init; }

    /// <summary>Known customer; null while anonymous.</summary>
    public string? Customer { get; init; }

    /// <summary>Anonymous id; null if none.</summary>
    public string? Anonymous { get; init; }

    /// <summary>The product id, or null if there is none.</summary>
    public string? Product { get; init; }

    /// <summary>The name of a custom event, or null for other events.</summary>
    public string? Name { get; init; }

    /// <summary>Order, refund or payment number; null if it has none.</summary>
    public string? Reference { get; init; }

    /// <summary>The id of the order that is refunded or assessed, or null if there is none.</summary>
    public string? Order { get; init; }

    /// <summary>The category path, or null if not provided.</summary>
    public string? Category { get; init; }

    /// <summary>The session id, or null if not provided.</summary>
    public string? Session { get; init; }

    /// <summary>The device id, or null if not provided.</summary>
    public string? Device { get; init; }

    /// <summary>The hash of the IP address, or null if not provided.</summary>
    public string? Ip { get; init; }

    /// <summary>The hash of the network, or null if not provided.</summary>
    public string? IpNetwork { get; init; }

    /// <summary>Country of the IP address; null if unknown.</summary>
    public string? IpCountry { get; init; }

    /// <summary>Hash of the card; null if there is none.</summary>
    public string? Card { get; init; }

    /// <summary>The merchant or card terminal that receives the payment, or null if the shop has only one.</summary>
    public string? Terminal { get; init; }

    /// <summary>Country of the card's issuer; null if unknown.</summary>
    public string? CardCountry { get; init; }

    /// <summary>Billing country; null if unknown.</summary>
    public string? BillingCountry { get; init; }

    /// <summary>Shipping country; null if unknown.</summary>
    public string? ShippingCountry { get; init; }

    /// <summary>Hash of the e-mail address; null if unknown.</summary>
    public string? Email { get; init; }

    /// <summary>Domain of the e-mail address; null if unknown.</summary>
    public string? EmailDomain { get; init; }

    /// <summary>Hash of the billing address; null if unknown.</summary>
    public string? BillingAddress { get; init; }

    /// <summary>Hash of the shipping address; null if unknown.</summary>
    public string? ShippingAddress { get; init; }

    /// <summary>Hash of the normalised e-mail address; null if unknown.</summary>
    public string? Mailbox { get; init; }

    /// <summary>Hash of the phone number; null if unknown.</summary>
    public string? Phone { get; init; }

    /// <summary>Hash of the normalised billing address; null if unknown.</summary>
    public string? NormalizedBillingAddress { get; init; }

    /// <summary>Hash of the normalised shipping address; null if unknown.</summary>
    public string? NormalizedShippingAddress { get; init; }

    /// <summary>Whether the e-mail domain is disposable; null if unknown.</summary>
    public bool? EmailIsDisposable { get; init; }

    /// <summary>Whether the IP address belongs to a proxy; null if unknown.</summary>
    public bool? IpIsProxy { get; init; }

    /// <summary>Whether the buyer was new when the payment was assessed; null if unknown.</summary>
    public bool? IsNewBuyer { get; init; }

    /// <summary>Whether the buyer had used the device or address two or more days before; null if unknown.</summary>
    public bool? IsFamiliar { get; init; }

    /// <summary>Whether the first decision blocked the payment; null if it has not been assessed.</summary>
    public bool? IsBlocked { get; init; }

    /// <summary>Whether the first decision was a step-up, review or block; null if it has not been assessed.</summary>
    public bool? IsStopped { get; init; }

    /// <summary>The provider's rating: "normal", "elevated" or "highest"; null if unknown.</summary>
    public string? ProviderRisk { get; init; }

    /// <summary>Whether the bank declined the card as lost, stolen or fraud; null without a decline code.</summary>
    public bool? DeclinedAsFraud { get; init; }

    /// <summary>First digits of the card's number; null if unknown.</summary>
    public string? CardBin { get; init; }

    /// <summary>"credit", "debit" or "prepaid"; null if unknown.</summary>
    public string? CardFunding { get; init; }

    /// <summary>
    /// The result of the billing address check: "match", "partial", "mismatch" or "unchecked". Null if unknown.
    /// </summary>
    public string? AddressCheck { get; init; }

    /// <summary>The result of the security code check: "match", "mismatch" or "unchecked". Null if unknown.</summary>
    public string? CodeCheck { get; init; }

    /// <summary>
    /// The result of 3-D Secure: "authenticated", "attempted", "failed" or "unavailable". Null if it was not requested.
    /// </summary>
    public string? Authentication { get; init; }

    /// <summary>
    /// The part of a payment that buys gift cards, in minor units of the base currency. Null if not provided.
    /// </summary>
    public long? GiftCards { get; init; }

    /// <summary>
    /// Whether the processor accepted the payment. Null if it is unknown or the event is not a payment.
    /// </summary>
    public bool? Succeeded { get; init; }

    /// <summary>
    /// The amount of the order, line (units × price), refund or payment, in minor units of the base currency. Null if
    /// there is none.
    /// </summary>
    public long? Amount { get; init; }

    /// <summary>
    /// Natural logarithm of the amount + 1, in thousandths; null if there is no amount, or a negative one.
    /// </summary>
    public long? LogAmount => Amount is >= 0 and var amount ? (long)Math.Round(1000 * Math.Log(1.0 + amount)) : null;

    /// <summary>
    /// A line's amount before discounts (units × list price), in minor units of the base currency. Null if not
    /// provided.
    /// </summary>
    public long? ListAmount { get; init; }

    /// <summary>
    /// The shop's cost of a line (units × cost) or a product, in minor units of the base currency. Null if not
    /// provided.
    /// </summary>
    public long? Cost { get; init; }

    /// <summary>A line's coupon code, or an order's codes separated by commas. Null if there is none.</summary>
    public string? Coupon { get; init; }

    /// <summary>The number of units, or null if it does not apply.</summary>
    public long? Quantity { get; init; }

    /// <summary>Rating in hundredths, 100 to 500; null if it is not a review.</summary>
    public long? Rating { get; init; }

    /// <summary>Part of a history import.</summary>
    public bool Backfill { get; init; }

    /// <summary>
    /// Whether this retracts an event of the same kind and time. It affects only counts and sums.
    /// </summary>
    public bool TakesBack { get; init; }

    /// <summary>
    /// The largest amount that counts as small, in minor units of the base currency. Card testers do not spend more.
    /// </summary>
    public long SmallAmount { get; init; } = 2_000;

    /// <summary>The text in a field; null if the event has none or the field is a number.</summary>
    public string? Text(EventField field) => field switch
    {
        EventField.Customer => Customer,
        EventField.Anonymous => Anonymous,
        EventField.Product => Product,
        EventField.Category => Category,
        EventField.Session => Session,
        EventField.Device => Device,
        EventField.Ip => Ip,
        EventField.IpNetwork => IpNetwork,
        EventField.IpCountry => IpCountry,
        EventField.Card => Card,
        EventField.CardCountry => CardCountry,
        EventField.BillingCountry => BillingCountry,
        EventField.ShippingCountry => ShippingCountry,
        EventField.Email => Email,
        EventField.EmailDomain => EmailDomain,
        EventField.Terminal => Terminal,
        EventField.BillingAddress => BillingAddress,
        EventField.ShippingAddress => ShippingAddress,
        EventField.Succeeded => ToText(Succeeded),
        EventField.Coupon => Coupon,
        EventField.Name => Name,
        EventField.Mailbox => Mailbox ?? Email,
        EventField.Phone => Phone,
        EventField.Address =>
            NormalizedShippingAddress ?? ShippingAddress ?? NormalizedBillingAddress ?? BillingAddress,
        EventField.CardRange => CardBin is { Length: > 6 } ? CardBin[..6] : CardBin,
        EventField.Buyer => Customer ?? Mailbox ?? Email ?? Anonymous ?? Card,
        EventField.Purchase => Order ?? Reference,
        EventField.Payment => Reference,
        EventField.CheckFailed =>
            ToText(CodeCheck == "mismatch" || AddressCheck == "mismatch" || Authentication == "failed"),
        EventField.Authentication => Authentication,
        EventField.HasGiftCards => ToText(GiftCards > 0),
        EventField.IsNewBuyer => ToText(IsNewBuyer),
        EventField.IsFamiliar => ToText(IsFamiliar),
        EventField.IsBlocked => ToText(IsBlocked == true || Amount == 0),
        EventField.DeclinedAsFraud => ToText(DeclinedAsFraud),
        EventField.Cardholder => Card is null && (NormalizedBillingAddress ?? BillingAddress ?? CardBin) is { } known
            ? known + Text(EventField.CardRange)
            : null,
        EventField.SmallAttempt => IsNewBuyer == true ? SmallAttempt.From(this)?.ToString() : null,
        EventField.IsStopped => ToText(IsStopped == true),
        EventField.EarnsTrust => ToText(Kind == ShopEventKind.PaymentCleared
            ? IsStopped == true
            : IsBlocked != true && (IsStopped != true || Authentication == "authenticated")),
        EventField.IsSmall => Amount is { } amount ? ToText(amount <= SmallAmount) : null,
        _ => null,
    };

    /// <summary>The number in a field; null if the event has none or the field is a text.</summary>
    public long? Number(EventField field) => field switch
    {
        EventField.Amount => Amount,
        EventField.LogAmount => LogAmount,
        EventField.LogAmountSquared => LogAmount * LogAmount,
        EventField.ListAmount => ListAmount,
        EventField.Cost => Cost,
        EventField.Quantity => Quantity,
        EventField.Rating => Rating,
        _ => null,
    };

    /// <summary>Returns the id of the event's entity of the given kind, or null if it has none.</summary>
    /// <remarks>An event of a known customer belongs only to the customer, not to its browser.</remarks>
    public string? EntityId(EntityKind kind) => kind switch
    {
        EntityKind.Customer => Customer,
        EntityKind.Visitor => Customer is null ? Anonymous : null,
        EntityKind.Product => Product,
        EntityKind.Session => Session,
        EntityKind.Device => Device,
        EntityKind.Ip => Ip,
        EntityKind.IpNetwork => IpNetwork,
        EntityKind.Card or EntityKind.StolenCard => Card,
        EntityKind.Category => Category,
        EntityKind.Terminal => Terminal,
        EntityKind.EmailDomain => EmailDomain,
        EntityKind.Address => Text(EventField.Address),
        EntityKind.Shop => Shop,
        EntityKind.Email => Text(EventField.Mailbox),
        EntityKind.Phone => Phone,
        EntityKind.CardRange => Text(EventField.CardRange),
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    private static string? ToText(bool? value) => value switch { true => "true", false => "false", null => null };
}
