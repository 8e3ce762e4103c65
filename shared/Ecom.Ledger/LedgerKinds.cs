using Ecom.Contracts.Orders;

namespace Ecom.Ledger;

/// <summary>The values of <see cref="LedgerEntry.Kind"/>.</summary>
public static class LedgerKinds
{
    /// <summary>Goods or services.</summary>
    public const string Product = "product";

    /// <summary>A delivery charge.</summary>
    public const string Shipping = "shipping";

    /// <summary>A gift card that was sold. It becomes a means of payment.</summary>
    public const string GiftCard = "gift_card";

    /// <summary>A tip or donation.</summary>
    public const string Tip = "tip";

    /// <summary>Any other charge, such as a payment fee or duties.</summary>
    public const string Fee = "fee";

    /// <summary>The part of a total that nothing else explains.</summary>
    public const string Adjustment = "adjustment";
}
