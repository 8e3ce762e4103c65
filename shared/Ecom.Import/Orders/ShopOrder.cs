using Ecom.Import.Events;
using Ecom.Import.Mappings;

namespace Ecom.Import.Orders;

/// <summary>An order read from a file, independent of the file's layout.</summary>
public sealed record ShopOrder
{
    /// <summary>Its number in the shop.</summary>
    public required string Id { get; init; }

    /// <summary>The prefix of its event ids.</summary>
    public required string Source { get; init; }

    public required DateTimeOffset PlacedAt { get; init; }

    /// <summary>The customer or visitor who placed it.</summary>
    public required Actor Actor { get; init; }

    /// <summary>The sold lines.</summary>
    public required IReadOnlyList<ShopLine> Sold { get; init; }

    /// <summary>The returned lines, with positive quantities.</summary>
    public required IReadOnlyList<ShopLine> Returned { get; init; }

    /// <summary>Whether the file has order lines.</summary>
    public required bool HasLines { get; init; }

    /// <summary>Whether the file has line prices. If so, a price of 0 is a gift.</summary>
    public required bool HasPrices { get; init; }

    /// <summary>The number of returned lines in the file. A credit note without lines has none.</summary>
    public int ReturnedLines => Returned.Count(line => line.Product != OrderEvents.UnnamedGoods);

    /// <summary>The time of the return; null if nothing was returned.</summary>
    public DateTimeOffset? ReturnedAt { get; init; }

    /// <summary>Whether the status indicates a full refund.</summary>
    public bool IsRefunded { get; init; }

    /// <summary>The refunded amount; null if the file does not provide it.</summary>
    public decimal? Refunded { get; init; }

    public DateTimeOffset? RefundedAt { get; init; }

    /// <summary>The parts of <see cref="Refunded"/>; empty if the file has only their sum.</summary>
    public IReadOnlyList<ShopRefund> Refunds { get; init; } = [];

    /// <summary>The ledger that the shop states. It includes the refunds.</summary>
    public IReadOnlyList<ShopEntry> Entries { get; init; } = [];

    /// <summary>The reporter of <see cref="Refunds"/>; null if it is <see cref="Source"/>.</summary>
    public string? RefundSource { get; init; }

    /// <summary>ISO 4217; null: the shop's.</summary>
    public string? Currency { get; init; }

    public string? Country { get; init; }

    public string? Coupon { get; init; }

    /// <summary>The amount that the customer paid.</summary>
    public decimal? Total { get; init; }

    /// <summary>The value of the goods after discounts.</summary>
    public decimal? Subtotal { get; init; }

    public decimal? Discount { get; init; }

    public decimal? Shipping { get; init; }

    public decimal? Tax { get; init; }

    /// <summary>Whether the file states that the prices include the tax.</summary>
    public bool TaxesIncluded { get; init; }

    /// <summary>The tax that came on top of the prices.</summary>
    public decimal AddedTax => TaxesIncluded ? 0 : Tax ?? 0;

    /// <summary>
    /// What rows of refunds paid back besides goods, such as shipping; null if the file does not say.
    /// </summary>
    public decimal? RefundedCharges { get; init; }

    /// <summary>The value of the goods after discounts, without shipping.</summary>
    public decimal Goods => Subtotal
        ?? (HasPrices || Sold.Any(line => line.Amount > 0)
            ? Math.Max(0, Sold.Sum(line => line.Amount) - Math.Abs(Discount ?? 0))
            : Math.Max(0, (Total ?? 0) - (Shipping ?? 0) - AddedTax));

    /// <summary>Whether anything was bought.</summary>
    public bool IsSold => Sold.Count > 0 || (!HasLines && (Goods > 0 || Entries.Count > 0));

    /// <summary>The amount paid: the total, or else the sum of goods, shipping and tax.</summary>
    public decimal Paid => Total ?? (Goods + (Shipping ?? 0) + AddedTax);

    /// <summary>Whether all sold lines were free before their discounts.</summary>
    public bool IsFree => Sold.Count > 0 && Sold.All(line => line is { Amount: 0, ColumnDiscount: 0 });

    /// <summary>Whether this is a return document, such as a credit note, rather than an order.</summary>
    public bool IsReturnDocument => Sold.Count == 0 && Returned.Count > 0 && !RefersToOrder;

    /// <summary>Whether this is a refund that refers to its order by id.</summary>
    public bool RefersToOrder { get; init; }

    /// <summary>The amount refunded without returned lines; null if there is none.</summary>
    public decimal? RefundAmount => Returned.Count > 0 ? null
        : Refunded is > 0 ? Refunded
        : IsRefunded && Paid > 0 ? Paid : null;

    /// <summary>Whether the order was refunded in full.</summary>
    public bool IsFullyRefunded => IsRefunded || (RefundAmount >= Paid && (IsSold ? Paid > 0 : RefundSource is null));
}

/// <summary>A line of an order.</summary>
public sealed record ShopLine
{
    private const int MaxIdLength = 100;

    public required Record Row { get; init; }

    public required string Product { get; init; }

    /// <summary>The quantity, which is positive and may be fractional.</summary>
    public required decimal Quantity { get; init; }

    /// <summary>The line total.</summary>
    public required decimal Amount { get; init; }

    /// <summary>The discount already included in the line total.</summary>
    public decimal IncludedDiscount { get; init; }

    /// <summary>The amount that discount columns subtracted from the price in the file.</summary>
    public decimal ColumnDiscount { get; init; }

    /// <summary>Whether the amount is only a share of the order's, and so no price of the product.</summary>
    public bool IsShare { get; init; }

    public decimal? ListPrice { get; init; }

    public decimal? Cost { get; init; }

    /// <summary>The unit price paid.</summary>
    public decimal Price => Amount / Quantity;

    /// <summary>Shortens a code or name to the length of a product id.</summary>
    public static string ToProductId(string name) => name.Length <= MaxIdLength ? name : name[..MaxIdLength];
}
