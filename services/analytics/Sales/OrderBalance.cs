using Ecom.Contracts;

namespace Ecom.Analytics.Sales;

/// <summary>What is left of an order while its refunds and its cancellation are applied in turn.</summary>
/// <remarks>The rules are in docs/reference/sales-amounts.md.</remarks>
internal sealed class OrderBalance(StoredOrder order)
{
    private readonly LineAmounts[] _lines = Array.ConvertAll(order.Amounts.Lines, line => line with { Discounts = 0 });
    private long _total = order.Amounts.Total;
    private long _tax = order.Amounts.Tax;
    private long _shipping = order.Amounts.Shipping;
    private long _unrefunded = order.Paid;

    // Refunds lower total sales at their own exchange rates, and the other amounts at the order's.
    private long _totalSales = order.Amounts.Total;

    private long Net => _lines.Sum(line => line.Net);

    /// <summary>Returns everything that has not been refunded.</summary>
    public OrderAmounts GetRest() => new(Math.Max(0, _totalSales), _tax, _shipping, Array.FindAll(_lines, HasAmounts));

    /// <summary>Subtracts a refund and returns its parts.</summary>
    public OrderAmounts Take(StoredRefund refund)
    {
        var returned = refund.Alone.Lines.ToDictionary(line => line.Product, line => line.Units);
        var units = Array.ConvertAll(_lines, line => Math.Min(line.Units, returned.GetValueOrDefault(line.Product)));
        long[] worth = [.. _lines.Zip(units, (line, count) => Shares.Scale(line.Net, count, line.Units))];
        _unrefunded -= refund.Total.Currency == order.Currency ? refund.Total.Amount : 0;
        _totalSales -= refund.Total.BaseAmount;
        var value = _unrefunded <= 0 ? _total : Math.Min(_total, ToBase(refund.Total));
        var (net, tax, shipping) = Split(refund, value, worth.Sum(), units.Count(count => count > 0));
        (_total, _tax, _shipping) = (_total - value, _tax - tax, _shipping - shipping);

        var goods = Shares.Spread(Math.Min(net, worth.Sum()), worth);
        var money = Shares.Spread(net - goods.Sum(), [.. _lines.Zip(goods, (line, part) => line.Net - part)]);
        var taken = new LineAmounts[_lines.Length];
        foreach (var (index, line) in _lines.Index())
        {
            taken[index] = line with { Units = units[index], Net = goods[index] + money[index] };
            _lines[index] = line with { Units = line.Units - units[index], Net = line.Net - taken[index].Net };
        }

        return new(refund.Total.BaseAmount, tax, shipping, Array.FindAll(taken, HasAmounts));
    }

    private static bool HasAmounts(LineAmounts line) => line.Units > 0 || line.Net > 0;

    private (long Net, long Tax, long Shipping) Split(StoredRefund refund, long value, long worth, int returnedLines)
    {
        var rest = value;
        var stated = refund.Shipping is null ? 0 : ToBase(refund.Shipping);
        var shipping = Use(Shares.Scale(stated, order.Paid - order.Amounts.IncludedTax, order.Paid), _shipping);
        var tax = Use(refund.Tax is null ? EstimateTax(value, rest, worth) : ToBase(refund.Tax), _tax);
        if (refund.Shipping is null && returnedLines > 0 && rest - worth > returnedLines)
        {
            shipping = Use(rest - worth, _shipping);
        }

        var net = Use(rest, Net);
        shipping += Use(rest, _shipping - shipping);
        var fees = _total - Net - _tax - _shipping;
        return (net, tax + Math.Max(0, rest - fees), shipping);

        long Use(long wanted, long available)
        {
            var used = Math.Min(rest, Math.Min(wanted, available));
            rest -= used;
            return used;
        }
    }

    private long EstimateTax(long value, long withoutShipping, long worth)
    {
        var added = withoutShipping - worth;
        return order.Amounts.IncludedTax == 0 && worth > 0 && added >= 0 && added <= 1 + Shares.Scale(worth, _tax, Net)
            ? added
            : Shares.Scale(value, _tax, _total);
    }

    // The order's rate keeps a change of the exchange rate out of net sales.
    private long ToBase(Money money) => money.Currency == order.Currency
        ? Shares.Scale(money.Amount, order.Amounts.Total, order.Paid)
        : money.BaseAmount;
}
