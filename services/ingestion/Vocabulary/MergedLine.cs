using Ecom.Contracts;
using Ecom.Contracts.Orders;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>A line as the shop sent it. Amounts are per unit, in minor units of the order's currency.</summary>
internal sealed record SentLine(string ProductId, int Quantity, long Price)
{
    /// <inheritdoc cref="OrderLine.ParentId"/>
    public string? ParentId { get; init; }

    /// <summary>Price without the discount; null if unknown.</summary>
    public long? ListPrice { get; init; }

    /// <summary>The shop's cost per unit, or null if unknown.</summary>
    public long? Cost { get; init; }

    /// <summary>The coupon code applied to the line, or null if there is none.</summary>
    public string? Coupon { get; init; }
}

/// <summary>Combines all lines of one product in an order. Prices are averaged over the units.</summary>
internal sealed class MergedLine
{
    private readonly List<SentLine> _lines = [];

    /// <summary>The total paid for all units.</summary>
    public long Amount => _lines.Sum(line => line.Price * line.Quantity);

    private int Quantity => _lines.Sum(line => line.Quantity);

    private long Price => Average(_lines, line => line.Price);

    public void Add(SentLine line) => _lines.Add(line);

    /// <param name="productId">The product.</param>
    /// <param name="toMoney">Converts minor units to an amount.</param>
    public OrderLine ToOrderLine(string productId, Func<long, Money> toMoney) => new()
    {
        ProductId = productId,
        ParentId = _lines[0].ParentId,
        Quantity = Quantity,
        UnitPrice = toMoney(Price),
        Remainder = Amount - (Price * Quantity) is not 0 and var remainder ? remainder : null,
        // Units without a list price were sold at their list price.
        ListPrice = _lines.Exists(line => line.ListPrice is not null)
            ? toMoney(Average(_lines, line => line.ListPrice ?? line.Price)) : null,
        Cost = _lines.FindAll(line => line.Cost is not null) is { Count: > 0 } known
            ? toMoney(Average(known, line => line.Cost!.Value)) : null,
        Coupon = _lines.Find(line => line.Coupon is not null)?.Coupon,
    };

    private static long Average(List<SentLine> lines, Func<SentLine, long> amount) => (long)decimal.Round(
        (decimal)lines.Sum(line => amount(line) * line.Quantity) / lines.Sum(line => (long)line.Quantity),
        MidpointRounding.ToEven);
}
