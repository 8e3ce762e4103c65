using Ecom.Import.Mappings;
using Ecom.Import.Products;

namespace Ecom.Import.Orders;

/// <summary>Reads the lines of an order: the products sold or returned, with quantities and amounts.</summary>
/// <param name="catalogue">The catalogue, which has the ids of variants and any missing prices.</param>
public sealed class OrderLineReader(Catalogue catalogue)
{
    /// <summary>Reads the order lines among the rows of an order.</summary>
    public ShopLine[] Read(IReadOnlyList<Record> rows, OrderState state, RowErrors errors)
    {
        var sum = FindSummaryRow(rows);

        // Beside named lines, a row without a product may be their sum.
        var unnamed = rows.Count == 1 && rows[0].Table.Mapping.IsCommon ? OrderEvents.UnnamedGoods : null;
        var lines = rows.Where(row => OrderReader.IsLine(row) && row != sum && !state.IsIgnored(row))
            .Select(row => ReadLine(row, unnamed, errors)).OfType<ShopLine>().ToArray();
        if (lines.Length > 0 && lines.All(line => line is { Quantity: < 0, Amount: 0 }))
        {
            errors.Add(lines[0].Row, "a quantity below zero without a price is a change of stock, no return");
        }

        if (lines.Length > 0 && (lines.All(line => line is { Quantity: > 0, Amount: < 0 })
            || (lines.All(line => line is { Quantity: > 0, Amount: > 0 }) && rows.Number("total") < 0)))
        {
            // This credit note has negative amounts instead of negative quantities.
            lines = [.. lines.Select(line => line with { Quantity = -line.Quantity, Amount = Math.Abs(line.Amount) })];
        }

        return [.. lines.Where(line => !IsRepeatedVariant(line, lines))];
    }

    // Some programs put a summary row above the lines, with the buyer and the total quantity or price.
    private static Record? FindSummaryRow(IReadOnlyList<Record> rows)
    {
        var (first, lines) = (rows[0], rows.Skip(1));
        if (rows.Count <= 2 || (first[Targets.Product] ?? first[Targets.Name]) is not null
            || lines.Any(row => row[Targets.Product] is null))
        {
            return null;
        }

        var isSum = first.Number(Targets.Quantity) is { } pieces
            ? pieces == lines.Sum(row => row.Number(Targets.Quantity))
            : first.Number(Targets.Price) == lines.Sum(row => row.Number(Targets.Quantity) * row.Number(Targets.Price));
        return isSum ? first : null;
    }

    // Some programs list a product with variants twice: once with its price, and once as the variant at 0.
    private static bool IsRepeatedVariant(ShopLine line, ShopLine[] lines) =>
        line.Amount == 0 && line.Row[Targets.Type] is { } type && lines.Any(other => other.Amount != 0
            && other.Product == line.Product && other.Quantity == line.Quantity && other.Row[Targets.Type] != type);

    private ShopLine? ReadLine(Record row, string? unnamed, RowErrors errors)
    {
        var product = catalogue.FindId(row[Targets.VariantId], row[Targets.Product], row[Targets.Name])
            ?? row[Targets.Product] ?? unnamed;
        if (product is null)
        {
            errors.Add(row, "the line has no product", Targets.Product);
            return null;
        }

        if (row.Table.IsFee(product) || ReadQuantity(row, errors) is not { } quantity)
        {
            return null;
        }

        var pieces = Math.Abs(quantity);
        var amount = row.Number(Targets.Price, errors) * pieces ?? row.Number(Targets.LinePrice, errors)
            ?? catalogue.FindPrice(product) * pieces;
        if (amount is null && (row.Table.Has(Targets.Price) || row.Table.Has(Targets.LinePrice)))
        {
            errors.Add(row, "the line has no price", row.Table.Has(Targets.Price) ? Targets.Price : Targets.LinePrice);
            return null;
        }

        // The row of a refund of shipping or a fee names the goods too.
        if (row[Targets.Event] == OrderState.Refund && amount == 0)
        {
            return null;
        }

        var price = quantity < 0 ? Math.Abs(amount ?? 0) : amount ?? 0;
        var total = Discounts.LowerTotal(row, price);
        var paid = total ?? (price > 0 ? Discounts.ApplyToLine(row, price, errors) : price);
        return new ShopLine
        {
            Row = row,
            Product = ShopLine.ToProductId(product),
            Quantity = quantity,
            Amount = paid,
            IncludedDiscount = row[Targets.LinePrice] is null ? 0 : price - paid,
            ColumnDiscount = total is null ? price - paid : 0,
            ListPrice = row.Number("listPrice", row.Table.Mapping.IsCommon ? null : errors),
            Cost = row.Number("cost", errors),
        };
    }

    // Returns a negative quantity for a return, and null if the quantity is zero or invalid.
    private static decimal? ReadQuantity(Record row, RowErrors errors)
    {
        var quantity = row.Number(Targets.Quantity, errors) ?? (row.Table.Has(Targets.Quantity) ? null : 1);
        if (quantity is null)
        {
            errors.Add(row, "the line has no quantity", Targets.Quantity);
            return null;
        }

        if (quantity == 0)
        {
            if (row.Table.Mapping.IsCommon && row.Number(Targets.LinePrice, errors) > 0)
            {
                errors.Add(row, "the line has an amount, but its quantity is 0");
            }

            return null;
        }

        // A unit price of 10.00 with a line total of -10.00 is a return.
        if (row[Targets.Type] == OrderState.Refund
            || (row.Number(Targets.Price) > 0 && row.Number(Targets.LinePrice) < 0))
        {
            quantity = -Math.Abs(quantity.Value);
        }

        return quantity;
    }
}
