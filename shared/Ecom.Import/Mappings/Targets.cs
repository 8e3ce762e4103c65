namespace Ecom.Import.Mappings;

/// <summary>The fields to which a mapping can assign columns.</summary>
public static class Targets
{
    public const string Order = "order";
    public const string Time = "time";
    public const string Status = "status";
    public const string Event = "event";
    public const string Currency = "currency";
    public const string Customer = "customer";
    public const string CustomerKey = "customerKey";
    public const string Email = "email";
    public const string Visitor = "visitor";
    public const string Country = "country";
    public const string Product = "product";
    public const string Name = "name";
    public const string Group = "group";
    public const string Quantity = "quantity";
    public const string Price = "price";
    public const string LinePrice = "linePrice";
    public const string Payment = "payment";
    public const string Discount = "discount";
    public const string DiscountPercent = "lineDiscountPercent";

    public const string PaymentStatus = "paymentStatus";

    /// <summary>The row type: "refund" for goods on a credit note, "none" for postage or a quote.</summary>
    public const string Type = "type";

    /// <summary>The returned quantity of a line.</summary>
    public const string Returned = "returned";

    /// <summary>A yes/no flag, or the time at which the order or line was cancelled.</summary>
    public const string Cancelled = "cancelled";

    /// <summary>The additional properties of a custom event, as a JSON object.</summary>
    public const string Properties = "properties";

    /// <summary>The prefix of fields that become product attributes.</summary>
    public const string Attribute = "attribute.";

    /// <summary>The prefix of fields that become customer traits.</summary>
    public const string Trait = "trait.";

    /// <summary>The prefix of fields that become the shop's own fields of a payment.</summary>
    internal const string PaymentField = "field.";

    /// <summary>The prefix of fields that become the options of a variant.</summary>
    public const string Option = "option.";

    /// <summary>The prefix of fields that hold a product's name in a language.</summary>
    public const string NameIn = "name.";

    /// <summary>The prefix of fields that hold the stock at a location.</summary>
    public const string StockAt = "stock.";

    /// <summary>The location whose stock a row gives.</summary>
    public const string Location = "location";

    /// <summary>The time of the last change of an order or customer.</summary>
    public const string Updated = "updated";

    /// <summary>The time at which an entire order was cancelled.</summary>
    public const string CancelTime = "cancelTime";

    /// <summary>The separate refunds of an order, as a JSON array.</summary>
    public const string Refunds = "refunds";

    /// <summary>An order's ledger, as a JSON array.</summary>
    public const string Entries = "entries";

    /// <summary>A yes/no flag for rows that are returns of an order, rather than its lines.</summary>
    public const string IsReturn = "isReturn";

    /// <summary>A yes/no flag for test orders and test payments.</summary>
    public const string Test = "test";

    /// <summary>The shop's internal id of a variant, which joins an order line to a listed product.</summary>
    public const string VariantId = "variantId";

    /// <summary>The id of a customer at the payment provider.</summary>
    public const string PaymentCustomer = "paymentCustomer";

    private static readonly string[] _prefixes = [Attribute, Trait, Option, NameIn, StockAt, PaymentField];

    private static readonly string[] _texts =
    [
        Order, Status, Event, Currency, Customer, CustomerKey, Email, Visitor, Country, Product, Name, Group, Payment,
        Type, Cancelled, PaymentStatus, "phone", "region", "city", "gender", "birthday", "marketing", "ip", "session",
        "device", "coupon", "brand", "category", "variant", "available", "active", "cardFingerprint", "cardScheme",
        "cardCountry", "billingCountry", "shippingCountry", "billingAddress", "shippingAddress", "terminal",
        "succeeded", "cardBin", "cardFunding", "avsResult", "cvcResult", "threeDsResult", "disputed", "disputeReason",
        "query", "path", "recommendation", Properties, .. OptionalFields.All, Entries,
        Refunds, Test, VariantId, PaymentCustomer, "paymentMethod", "paymentReference", "captured", "refund", "shipped",
        "browser", "categories", "description", "image", "link", "tracked", "groupName", "groupImage",
        "option1", "option2", "option3", "option1Name", "option2Name", "option3Name", "buyerName", IsReturn, Location,
        "variants", "unsubscribed", "firstName", "street", "postcode",
        "reportedBy", "avsStreet", "providerRisk", "declineCode", "wallet", "dispute", "disputeCategory",
        "disputeStatus", "hidden", "unpublished", "unsearchable", "backorders", "discountType",
    ];

    private static readonly HashSet<string> _numbers = new(StringComparer.Ordinal)
    {
        Quantity, Price, LinePrice, "lineDiscount", DiscountPercent, "lineShipping", "lineTax", "listPrice", "cost",
        Returned, "total", "subtotal", "shipping", "tax", Discount, "refunded", "stock", "amount", "rating", "position",
        "giftCardAmount", "surcharge", "lineShippingDiscount", "lineShippingTax", "lineRefund",
    };

    private static readonly string[] _counts = [Quantity, Returned, DiscountPercent, "stock", "rating", "position"];

    private static readonly HashSet<string> _times = new(StringComparer.Ordinal)
    {
        Time, "refundTime", "disputeTime", "registered", "from", "until", Updated, CancelTime, "paidTime",
        "shippedTime", "marketingTime", "exchangeTime", "addedTime", "unsubscribedTime",
    };

    private static readonly HashSet<string> _ids = new(StringComparer.Ordinal)
    {
        Order, Customer, CustomerKey, Visitor, Product, Group, Payment, "session",
    };

    public static IEnumerable<string> All => [.. _texts, .. _numbers, .. _times];

    public static bool IsNumber(string target) => _numbers.Contains(target);

    /// <summary>Whether the field is an amount of money.</summary>
    public static bool IsMoney(string target) => IsNumber(target) && !_counts.Contains(target);

    /// <summary>Returns whether the field is a unit price or a line total.</summary>
    public static bool IsPrice(string target) => target is Price or LinePrice;

    public static bool IsTax(string target) =>
        target is "tax" or "lineTax" or "lineShippingTax" or "includedTax" or "includedLineTax"
            or "includedLineShippingTax";

    /// <summary>Returns whether the field is a quantity or an amount, be it calculated with or only recorded.</summary>
    public static bool IsAmount(string target) =>
        IsNumber(target) || IsTax(target) || target is "includedShipping" or "fee" or "tip" or "lineSubtotal";

    public static bool IsTime(string target) => _times.Contains(target);

    /// <summary>Returns whether the field is an id, which a spreadsheet may have converted to a number.</summary>
    public static bool IsId(string target) => _ids.Contains(target);

    public static bool IsKnown(string target) =>
        IsNumber(target) || IsTime(target) || _texts.Contains(target)
        || _prefixes.Any(prefix => target.StartsWith(prefix, StringComparison.Ordinal));
}
