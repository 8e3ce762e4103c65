using System.ComponentModel.DataAnnotations;
using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.ServiceDefaults.Cleaning;

namespace Ecom.Fraud.Endpoints;

/// <summary>One product that a payment to be judged is for.</summary>
internal sealed record AssessedProduct
{
    /// <summary>Most of one payment.</summary>
    public const int Most = 500;

    private const int MostPieces = 1_000_000;
    private const long LargestPrice = 4_000_000_000;

    /// <summary>What goods must be.</summary>
    public static string Wanted => $"At most {Most}, each with productId, a quantity above 0 and a unitPrice that is "
        + "not negative: whole numbers, the price in minor units.";

    /// <summary>1–100 characters; required.</summary>
    [Required]
    public string? ProductId { get; init => field = CleanText.Clean(value); }

    /// <summary>Pieces; 1 by default.</summary>
    public int Quantity { get; init; } = 1;

    /// <summary>Price of one piece, minor units of the payment's currency; 0 for what is free or not known.</summary>
    public long UnitPrice { get; init; }

    /// <summary>Whether it is a gift card.</summary>
    public bool GiftCard { get; init; }

    public bool IsRight => ProductId is { Length: <= CleanText.LongestId } && Quantity is > 0 and <= MostPieces
        && UnitPrice is >= 0 and <= LargestPrice;

    /// <summary>The line as the bus would bring it.</summary>
    /// <param name="whole">The amount of the payment, whose rate holds.</param>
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
