using Ecom.Import.Mappings;

namespace Ecom.Import.Orders;

/// <summary>Reads the lines of an order: the products sold or returned, with quantities and amounts.</summary>
/// <param name="prices">Prices of products, for files whose lines have none.</param>
public sealed class OrderLineReader(IReadOnlyDictionary<string, decimal> prices)
{
    private const int LongestId = 100;

    /// <summary>Reads the order lines among the rows of an order.</summary>
    public ShopLine[] Read(IReadOnlyList<Record> rows, OrderState state, Faults faults)
    {
        var sum = SumOf(rows);
        var lines = rows.Where(row => OrderReader.IsLine(row) && row != sum && !state.IsNothing(row))
            .Select(row => ReadLine(row, faults)).OfType<ShopLine>().ToArray();
        if (lines.Length > 0 && (lines.All(line => line is { Quantity: > 0, Amount: < 0 })
            || (lines.All(line => line is { Quantity: > 0, Amount: > 0 }) && rows.Number("total", new Faults()) < 0)))
        {
            // This credit note has negative amounts instead of negative quantities.
            lines = [.. lines.Select(line => line with { Quantity = -line.Quantity, Amount = Math.Abs(line.Amount) })];
        }

        return ReducedPrices.Settle(rows, [.. lines.Where(line => !IsRepeatedVariant(line, lines))]);
    }

    // Some programs put a summary row above the lines, with the buyer and the total quantity or price.
    private static Record? SumOf(IReadOnlyList<Record> rows)
    {
        var (first, none) = (rows[0], new Faults());
        var lines = rows.Skip(1);
        return rows.Count > 2 && first[Targets.Product] is null && first[Targets.Name] is null
            && lines.All(row => row[Targets.Product] is not null)
            && (first.Number(Targets.Quantity, none) is { } pieces
                ? pieces == lines.Sum(row => row.Number(Targets.Quantity, none))
                : first.Number(Targets.Price, none) is { } price
                    && price == lines.Sum(row => row.Number(Targets.Quantity, none) * row.Number(Targets.Price, none)))
                    ? first : null;
    }

    // Some programs list a product with variants twice: once with its price, and once as the variant at 0.
    private static bool IsRepeatedVariant(ShopLine line, ShopLine[] lines) =>
        line.Amount == 0 && line.Row[Targets.Type] is { } type && lines.Any(other => other.Amount != 0
            && other.Product == line.Product && other.Quantity == line.Quantity && other.Row[Targets.Type] != type);

    private ShopLine? ReadLine(Record row, Faults faults)
    {
        var product = row[Targets.Product];
        if (product is null)
        {
            faults.Add(row, "the line has no product");
            return null;
        }

        if (row.Table.IsFee(product) || QuantityOf(row, faults) is not { } quantity)
        {
            return null;
        }

        var pieces = Math.Abs(quantity);
        var amount = row.Number(Targets.Price, faults) * pieces ?? row.Number(Targets.LinePrice, faults)
            ?? (prices.TryGetValue(product, out var known) ? known * pieces : null);
        if (amount is null && (row.Table.Has(Targets.Price) || row.Table.Has(Targets.LinePrice)))
        {
            faults.Add(row, "the line has no price");
            return null;
        }

        if (quantity < 0 && amount is 0 or null)
        {
            faults.Add(row, "a quantity below zero without a price is a change of stock, no return");
            return null;
        }

        var price = quantity < 0 ? Math.Abs(amount ?? 0) : amount ?? 0;
        var total = Discounts.LowerTotal(row, price);
        var paid = total ?? (price > 0 ? Discounts.TakeOffLine(row, price, faults) : price);
        return new ShopLine
        {
            Row = row,
            Product = product.Length <= LongestId ? product : product[..LongestId],
            Quantity = quantity,
            Amount = paid,
            TakenOff = row[Targets.LinePrice] is null ? 0 : price - paid,
            ByColumns = total is null ? price - paid : 0,
            ListPrice = row.Number("listPrice", row.Table.Mapping.IsCommon ? new Faults() : faults),
            Cost = row.Number("cost", faults),
        };
    }

    // Returns a negative quantity for a return, and null if the quantity is zero or invalid.
    private static decimal? QuantityOf(Record row, Faults faults)
    {
        var quantity = row.Number(Targets.Quantity, faults) ?? (row.Table.Has(Targets.Quantity) ? null : 1);
        if (quantity is null || quantity != decimal.Truncate(quantity.Value))
        {
            faults.Add(row, quantity is null ? "the line has no quantity" : $"quantity {quantity} is not an integer");
            return null;
        }

        if (quantity == 0)
        {
            return null;
        }

        // A unit price of 10.00 with a line total of -10.00 is a return.
        if (row[Targets.Type] == OrderState.Refund
            || (row.Number(Targets.Price, new Faults()) > 0 && row.Number(Targets.LinePrice, new Faults()) < 0))
        {
            quantity = -Math.Abs(quantity.Value);
        }

        return quantity;
    }
}
