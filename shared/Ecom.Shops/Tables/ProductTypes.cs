namespace Ecom.Shops.Tables;

/// <summary>The types of products in the catalogue.</summary>
public static class ProductTypes
{
    /// <summary>Something that the shop sells. Only goods are recommended, forecast and counted as units.</summary>
    public const string Goods = "goods";

    /// <summary>A gift card, which becomes a sale only when it is spent.</summary>
    public const string GiftCard = "gift_card";

    /// <summary>A tip or donation.</summary>
    public const string Tip = "tip";

    /// <summary>A delivery charge.</summary>
    public const string Shipping = "shipping";

    /// <summary>Any other charge, such as a payment fee.</summary>
    public const string Fee = "fee";
}
