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
        + "a whole number of minor units, and not negative.";

    /// <summary>Required. The product id, 1–100 characters.</summary>
    [Required]
    public string? ProductId { get; init => field = CleanText.Clean(value); }

    /// <summary>The number of units, or a weight such as 0.5. The default is 1.</summary>
    public decimal Quantity { get; init; } = 1;

    /// <summary>
    /// The price of one unit, in minor units of the payment's currency. Use 0 if it is free or unknown.
    /// </summary>
    public long UnitPrice { get; init; }

    /// <summary>Whether the product is a gift card.</summary>
    public bool GiftCard { get; init; }

    public bool IsValid() => ProductId is { Length: <= CleanText.MaxIdLength } && Quantity is > 0 and <= MaxQuantity
        && UnitPrice is >= 0 and <= MaxPrice;

    /// <summary>Converts the product to an order line. A fractional quantity counts as one piece.</summary>
    /// <param name="total">The payment's amount, which provides the exchange rate.</param>
    public OrderLine ToLine(Money total)
    {
        var (pieces, price) = decimal.IsInteger(Quantity) ? (Quantity, UnitPrice) : (1m, Quantity * UnitPrice);
        var rate = total.Amount == 0 ? 0 : (decimal)total.BaseAmount / total.Amount;
        price = Math.Min(decimal.Round(price), MaxPrice);
        return new OrderLine
        {
            ProductId = ProductId!,
            Quantity = (int)pieces,
            UnitPrice = total with
            {
                Amount = (long)price,
                BaseAmount = (long)Math.Min(decimal.Round(price * rate), MaxPrice),
            },
        };
    }
}
