namespace Ecom.Features;

/// <summary>The fields of a <see cref="ShopEvent"/> that definitions can name.</summary>
public enum EventField
{
    /// <summary>Known customer (text).</summary>
    Customer,

    /// <summary>Anonymous id (text).</summary>
    Anonymous,

    /// <summary>Product (text).</summary>
    Product,

    /// <summary>Category path (text).</summary>
    Category,

    /// <summary>Session (text).</summary>
    Session,

    /// <summary>Device (text).</summary>
    Device,

    /// <summary>Hash of the IP address (text).</summary>
    Ip,

    /// <summary>Hash of the network (text).</summary>
    IpNetwork,

    /// <summary>Country of the IP address (text).</summary>
    IpCountry,

    /// <summary>Hash of the card (text).</summary>
    Card,

    /// <summary>Country of the card's issuer (text).</summary>
    CardCountry,

    /// <summary>Billing country (text).</summary>
    BillingCountry,

    /// <summary>Shipping country (text).</summary>
    ShippingCountry,

    /// <summary>Hash of the e-mail address (text).</summary>
    Email,

    /// <summary>Domain of the e-mail address (text).</summary>
    EmailDomain,

    /// <summary>Merchant or card terminal (text).</summary>
    Terminal,

    /// <summary>Hash of the billing address (text).</summary>
    BillingAddress,

    /// <summary>Hash of the shipping address (text).</summary>
    ShippingAddress,

    /// <summary>Whether the processor accepted the payment, as "true" or "false" (text).</summary>
    Succeeded,

    /// <summary>Money in minor units of the shop's base currency (number).</summary>
    Amount,

    /// <summary>Natural logarithm of the amount + 1, in thousandths (number).</summary>
    LogAmount,

    /// <summary>Square of <see cref="LogAmount"/> (number).</summary>
    LogAmountSquared,

    /// <summary>Units (number).</summary>
    Quantity,

    /// <summary>Rating in hundredths: 100 to 500 (number).</summary>
    Rating,

    /// <summary>Whether the amount is small, like that of a voucher, as "true" or "false" (text).</summary>
    IsSmall,

    /// <summary>The amount before discounts (number).</summary>
    ListAmount,

    /// <summary>The shop's cost (number).</summary>
    Cost,

    /// <summary>The coupon code (text).</summary>
    Coupon,

    /// <summary>The name of a custom event (text).</summary>
    Name,

    /// <summary>Hash of the e-mail address, normalised if possible (text).</summary>
    Mailbox,

    /// <summary>Hash of the phone number (text).</summary>
    Phone,

    /// <summary>Hash of the shipping address, or else the billing address, normalised if possible (text).</summary>
    Address,

    /// <summary>The first six digits of the card's number (text).</summary>
    CardRange,

    /// <summary>The customer, or else a guest's mailbox, browser or card (text).</summary>
    Buyer,

    /// <summary>The order of a payment, or else the payment (text).</summary>
    Purchase,

    /// <summary>The id of a payment (text).</summary>
    Payment,

    /// <summary>Whether the security code, address check or 3-D Secure failed, as "true" or "false" (text).</summary>
    CheckFailed,

    /// <summary>The result of 3-D Secure (text).</summary>
    Authentication,

    /// <summary>Whether the payment buys gift cards, as "true" or "false" (text).</summary>
    HasGiftCards,

    /// <summary>Whether the buyer was new, as "true" or "false" (text).</summary>
    IsNewBuyer,

    /// <summary>Whether the buyer had used the device or address before, as "true" or "false" (text).</summary>
    IsFamiliar,

    /// <summary>Whether the payment was blocked or only verified a card, as "true" or "false" (text).</summary>
    IsBlocked,

    /// <summary>
    /// Whether a payment was allowed, or was authenticated or found genuine after it had been stopped, as "true" or
    /// "false" (text).
    /// </summary>
    EarnsTrust,

    /// <summary>Whether the first decision was a step-up, review or block, as "true" or "false" (text).</summary>
    IsStopped,

    /// <summary>Whether the bank declined the card as lost, stolen or fraud, as "true" or "false" (text).</summary>
    DeclinedAsFraud,

    /// <summary>The hashed billing address and the card range of a payment without a card fingerprint (text).</summary>
    Cardholder,

    /// <summary>A new buyer's small amount, with a tag that tells most buyers apart but names none (text).</summary>
    SmallAttempt,
}
