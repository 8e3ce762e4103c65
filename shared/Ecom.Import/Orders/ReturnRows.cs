using Ecom.Import.Mappings;

namespace Ecom.Import.Orders;

/// <summary>Reads the rows of a table of returns, and an order's negative rows, as refunds of that order.</summary>
public static class ReturnRows
{
    // Refunds add up only with those of the same reporter, and the shop's connector may report these too.
    private const string NegativeRows = "negative-rows";

    // A till stamps each line, so a voucher can be a little later than the goods.
    private static readonly TimeSpan _checkout = TimeSpan.FromHours(1);

    /// <summary>Returns those rows of an order that are refunds.</summary>
    public static Record[] Find(IReadOnlyList<Record> rows)
    {
        var soldAt = new Lazy<DateTimeOffset?>(
            () => rows.Where(row => GetAmount(row) > 0).Min(row => row.Time(Targets.Time)));
        return [.. rows.Where(row => IsReturn(row) || IsNegativeRow(row, soldAt))];
    }

    /// <summary>Returns the order with its refunds, unless its own rows report a larger amount.</summary>
    public static ShopOrder AddTo(ShopOrder order, IReadOnlyList<Record> rows, RowErrors errors)
    {
        if (rows.Count == 0)
        {
            return order;
        }

        // If overlapping exports list the same return, the last one wins.
        ShopRefund[] refunds =
        [
            .. rows.Where(row => row[Targets.Status] != OrderState.None)
                .GroupBy(row => row["refund"] ?? $"{row.Time(Targets.Time, errors)?.ToUnixTimeSeconds() ?? 0}")
                .Select(same => Read(order, same.Key, [.. same.GroupBy(row => row.Table).Last()], errors))
                .Where(refund => refund.Amount > 0),
        ];
        var total = refunds.Sum(refund => refund.Amount);
        return total == 0 || total < (order.Refunded ?? order.Returned.Sum(line => line.Amount)) ? order : order with
        {
            Refunds = refunds, Refunded = total, Returned = [], IsRefunded = false, RefersToOrder = !order.IsSold,
            RefundSource = !IsReturn(rows[0]) ? NegativeRows : rows[0].Table.Source,
        };
    }

    private static bool IsReturn(Record row) => row.Flag(Targets.IsReturn) == true;

    // A line with a price and a negative quantity is a returned product, which the order's reader handles.
    private static bool IsNegativeRow(Record row, Lazy<DateTimeOffset?> soldAt)
    {
        var table = row.Table;
        if (GetAmount(row) is not < 0 || row.IsRejected || table.Has(Targets.Event) || table.Has(Targets.Refunds)
            || row[Targets.Type] == OrderState.None || StatedFacts.IsCharge(row))
        {
            return false;
        }

        return !table.Has(Targets.Price) && !table.Has(Targets.LinePrice)
            ? table.Has(Targets.Product) || soldAt.Value is not null
            : row.Number(Targets.Quantity) == 0
                || ((GetOrderAmount(row) < 0 || row.Number(Targets.Quantity) is not < 0)
                    && row.Time(Targets.Time) - soldAt.Value > _checkout);
    }

    private static decimal? GetOrderAmount(Record row) => row.Number("total") ?? row.Number("subtotal");

    private static decimal? GetAmount(Record row) => GetOrderAmount(row) is < 0 and var amount ? amount
        : row.Number(Targets.Price) ?? row.Number(Targets.LinePrice) ?? GetOrderAmount(row);

    // Such a row may repeat the goods of its order. Only a negative quantity says what came back.
    private static ShopRefund ReadNegative(ShopOrder order, string id, Record[] rows, RowErrors errors)
    {
        var areLines = rows[0].Table.Has(Targets.Product) && rows[0].Table.Mapping.Packed is null;
        var amount = GetOrderAmount(rows[0]) is not < 0
            ? rows.Sum(row => GetAmount(row) * (row[Targets.Price] is null ? 1
                : Math.Max(1, row.Number(Targets.Quantity) ?? 1)))
            : rows.DistinctBy(row => areLines ? 0 : row.Line).Sum(GetOrderAmount);
        var back = Array.FindAll(rows, row => row.Number(Targets.Quantity) < 0 && row[Targets.Product] is not null);
        var units = back.Sum(row => row.Number(Targets.Quantity));
        return new ShopRefund($"{order.Id}-{id}", rows.Time(Targets.Time, errors), -amount ?? 0)
        {
            Lines = Array.ConvertAll(back, row => new RefundedLine(
                ShopLine.ToProductId(row[Targets.Product]!),
                -row.Number(Targets.Quantity) ?? 0,
                amount / units ?? 0)),
        };
    }

    private static ShopRefund Read(ShopOrder order, string id, Record[] rows, RowErrors errors)
    {
        if (!IsReturn(rows[0]))
        {
            return ReadNegative(order, id, rows, errors);
        }

        var parts = Array.ConvertAll(rows, row => ReadPart(order, row, errors));
        var amount = parts.Sum(part => part.Amount);
        var value = parts.Sum(part => part.Line?.Price * part.Line?.Quantity ?? part.Amount);

        // Some tables repeat the amount of the whole return in each of its rows.
        if (parts.All(part => part.Amount == parts[0].Amount)
            && Math.Abs(parts[0].Amount - value) < Math.Abs(amount - value) && amount > value)
        {
            amount = parts[0].Amount;
        }

        return new ShopRefund($"{order.Id}-{id}", rows.Time(Targets.Time, errors), decimal.Round(amount, 2))
        {
            Lines = [.. parts.Select(part => part.Line).OfType<RefundedLine>()],
        };
    }

    private static (decimal Amount, RefundedLine? Line) ReadPart(ShopOrder order, Record row, RowErrors errors)
    {
        var (product, quantity) = (row[Targets.Product], Number(Targets.Quantity));
        var amount = Number("refunded") ?? Number(Targets.LinePrice) ?? (Number(Targets.Price) * (quantity ?? 1));
        if (quantity == 0 || (product is null && quantity is null && (amount is not null || order.IsSold)))
        {
            var isWholeOrder = !row.Table.Has(Targets.Quantity) && !row.Table.Has("refunded");
            return (amount ?? (isWholeOrder ? order.Paid : 0), null);
        }

        var sold = order.Sold.Where(line => product is null || line.Product == ShopLine.ToProductId(product)
            || line.Row[Targets.Name] == product).ToArray();
        var (pieces, bought) = (quantity ?? 1, sold.Sum(line => line.Quantity));
        if (sold.DistinctBy(line => line.Product).Count() == 1 && pieces <= bought)
        {
            // The goods bear their share of the order's discount.
            var price = sold.Sum(line => line.Amount) / bought;
            price *= price == 0 ? 0 : order.Goods / order.Sold.Sum(line => line.Amount);
            return (amount ?? (price * pieces), new RefundedLine(sold[0].Product, pieces, price));
        }

        if (amount is null)
        {
            errors.Add(row, order.IsSold
                ? "the return matches no line of its order; correct its product or quantity, or add the refunded amount"
                : "the return has no amount; import it together with its order");
        }

        return (amount ?? 0, order.IsSold || product is null ? null
            : new RefundedLine(ShopLine.ToProductId(product), pieces, (amount ?? 0) / pieces));

        decimal? Number(string target) => row.Number(target, errors) is { } number ? Math.Abs(number) : null;
    }
}
