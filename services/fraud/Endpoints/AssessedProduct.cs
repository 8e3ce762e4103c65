using System.ComponentModel.DataAnnotations;
using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.ServiceDefaults.Cleaning;

namespace Ecom.Fraud.Endpoints;

/// <summary>A product in a payment to assess.</summary>
internal sealed record AssessedProduct
{
    /// <summary>The maximum number of products in one payment.</summary>
    public const int Most = 500;

    private const int MostPieces = 1_000_000;
    private const long LargestPrice = 4_000_000_000;

    /// <summary>The validation message for invalid goods.</summary>
    public static string Wanted => $"At most {Most}, each with productId, a quantity above 0 and a unitPrice that is "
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

    public bool IsRight => ProductId is { Length: <= CleanText.LongestId } && Quantity is > 0 and <= MostPieces
        && UnitPrice is >= 0 and <= LargestPrice;

    /// <summary>Converts the product to an order line.</summary>
    /// <param name="whole">The payment's amount, which provides the exchange rate.</param>
    public OrderLine ToLine(Money whole) => new()
    {
        ProductId = ProductId!,
        Quantity = Quantity,
        UnitPrice = whole with
        {
            Amount = UnitPrice,
            BaseAmount = (long)decimal.Round((decimal)UnitPrice * whole.BaseAmount / whole.Amount),
        },
    };
}
