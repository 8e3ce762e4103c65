using Ecom.Import.Events;
using Ecom.Import.Mappings;

namespace Ecom.Import.Orders;

/// <summary>An order of a file, whatever its layout.</summary>
public sealed record ShopOrder
{
    /// <summary>Its number in the shop.</summary>
    public required string Id { get; init; }

    /// <summary>Begins the ids of its events.</summary>
    public required string Source { get; init; }

    public required DateTimeOffset PlacedAt { get; init; }

    /// <summary>Whose it is.</summary>
    public required Actor Actor { get; init; }

    /// <summary>What was sold.</summary>
    public required IReadOnlyList<ShopLine> Sold { get; init; }

    /// <summary>What came back; quantities are positive.</summary>
    public required IReadOnlyList<ShopLine> Returned { get; init; }

    /// <summary>Whether the file states lines at all.</summary>
    public required bool HasLines { get; init; }

    /// <summary>Whether the file states prices of lines: then one of 0 is a gift.</summary>
    public required bool HasPrices { get; init; }

    /// <summary>Lines of the file that came back; a credit note without lines has none.</summary>
    public int ReturnedLines => Returned.Count(line => line.Product != OrderEvents.UnnamedGoods);

    /// <summary>When goods came back; null if nothing did.</summary>
    public DateTimeOffset? ReturnedAt { get; init; }

    /// <summary>Whether the status says that all was paid back.</summary>
    public bool IsRefunded { get; init; }

    /// <summary>Money that was paid back; null if the file does not say.</summary>
    public decimal? Refunded { get; init; }

    public DateTimeOffset? RefundedAt { get; init; }

    /// <summary>ISO 4217; null: the shop's.</summary>
    public string? Currency { get; init; }

    public string? Country { get; init; }

    public string? Coupon { get; init; }

    /// <summary>What the customer paid.</summary>
    public decimal? Total { get; init; }

    /// <summary>Goods after discounts.</summary>
    public decimal? Subtotal { get; init; }

    public decimal? Discount { get; init; }

    public decimal? Shipping { get; init; }

    public decimal? Tax { get; init; }

    /// <summary>What the goods cost, discounts taken off, without shipping.</summary>
    public decimal Goods => Subtotal
        ?? (HasPrices || Sold.Any(line => line.Amount > 0)
            ? Math.Max(0, Sold.Sum(line => line.Amount) - Math.Abs(Discount ?? 0))
            : Math.Max(0, (Total ?? 0) - (Shipping ?? 0) - (Tax ?? 0)));

    /// <summary>Whether anything was bought.</summary>
    public bool IsSold => Sold.Count > 0 || (!HasLines && Goods > 0);

    /// <summary>What was paid, as far as it is known.</summary>
    public decimal Paid => Total ?? (Goods + (Shipping ?? 0) + (Tax ?? 0));

    /// <summary>Whether all that was sold cost nothing.</summary>
    public bool IsFree => Sold.Count > 0 && Sold.All(line => line.Amount == 0);

    /// <summary>Whether this is no order but a document of goods that came back, such as a credit note.</summary>
    public bool IsReturnDocument => Sold.Count == 0 && Returned.Count > 0 && !IsOfOrder;

    /// <summary>Whether what came back names its order by its id.</summary>
    public bool IsOfOrder { get; init; }

    /// <summary>Refunded money, besides goods that the file names; null if there is none.</summary>
    public decimal? PaidBack => Returned.Count > 0 ? null
        : Refunded is > 0 ? Refunded
        : IsRefunded && Paid > 0 ? Paid : null;

    /// <summary>Whether the customer has everything back.</summary>
    public bool IsPaidBackInFull => IsRefunded || PaidBack >= Paid;
}

/// <summary>A line of an order.</summary>
public sealed record ShopLine
{
    public required Record Row { get; init; }

    public required string Product { get; init; }

    /// <summary>Whole and positive.</summary>
    public required decimal Quantity { get; init; }

    /// <summary>What the line cost.</summary>
    public required decimal Amount { get; init; }

    /// <summary>Discount that its total has taken off already.</summary>
    public decimal TakenOff { get; init; }

    /// <summary>What columns of discounts have taken off its stated price.</summary>
    public decimal ByColumns { get; init; }

    /// <summary>Whether its stated price is the one after all discounts.</summary>
    public bool IsReduced { get; init; }

    public decimal? ListPrice { get; init; }

    public decimal? Cost { get; init; }

    /// <summary>Price of one piece as paid.</summary>
    public decimal Price => Amount / Quantity;
}
