using System.ComponentModel.DataAnnotations;
using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Shops.Cleaning;

namespace Ecom.Fraud.Screening;

/// <summary>A product in a payment to assess.</summary>
internal sealed record AssessedProduct
{
    /// <summary>The maximum number of products in one payment.</summary>
    public const int MaxCount = 500;

    private const int MaxQuantity = 1_000_000;
    private const long MaxPrice = 4_000_000_000;

    /// <summary>The validation message for invalid goods.</summary>
    public static string Requirement =>
        $"At most {MaxCount}, each with productId, a quantity above 0 and a unitPrice that is "
        + "not negative: whole numbers, the price in minor units.";

    /// <summary>Required. The product id, 1–100 characters.</summary>
    [Required]
    public string? ProductId { get; init => field = CleanText.Clean(value); }

    /// <summary>The number of units. The default is 1.</summary>
    public int Quantity { get; init; } = 1;

    /// <summary>
    /// The price of one unit, in minor units of the payment's currency. Use 0 if it is free or unknown.
    /// </summary>
    public long UnitPrice { get; init; }

    /// <summary>Whether the product is a gift card.</summary>
    public bool GiftCard { get; init; }

    /// <summary>Deprecated. The service computes this value, and ignores it in a request.</summary>
    public bool IsRight => ProductId is { Length: <= CleanText.MaxIdLength } && Quantity is > 0 and <= MaxQuantity
        && UnitPrice is >= 0 and <= MaxPrice;

    /// <summary>Converts the product to an order line.</summary>
    /// <param name="total">The payment's amount, which provides the exchange rate.</param>
    public OrderLine ToLine(Money total) => new()
    {
        ProductId = ProductId!,
        Quantity = Quantity,
        UnitPrice = total with
        {
            Amount = UnitPrice,
            BaseAmount = (long)decimal.Round((decimal)UnitPrice * total.BaseAmount / total.Amount),
        },
    };
}
