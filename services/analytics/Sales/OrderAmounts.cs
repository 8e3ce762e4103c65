using System.Numerics;
using Ecom.Contracts;
using Ecom.Contracts.Orders;

namespace Ecom.Analytics.Sales;

/// <summary>The parts of an order's total, in minor units of the base currency.</summary>
/// <param name="Total">What the customer paid. Whatever the other parts do not explain is a fee.</param>
/// <param name="Tax">The tax.</param>
/// <param name="Shipping">The shipping charge without tax.</param>
/// <param name="Lines">The goods, ordered by product id.</param>
/// <remarks>The rules are in docs/reference/sales-amounts.md.</remarks>
internal sealed record OrderAmounts(long Total, long Tax, long Shipping, LineAmounts[] Lines)
{
    private const long MaxRounding = 50;

    /// <summary>The tax that the prices include, in the order's currency.</summary>
    public long IncludedTax { get; init; }

    public static OrderAmounts Calculate(
        IEnumerable<OrderLine> sent,
        Money total,
        Money? tax,
        Money? shipping,
        Money? discount = null,
        bool hasCoupon = false)
    {
        OrderLine[] lines = [.. sent.OrderBy(line => line.ProductId, StringComparer.Ordinal)];
        var values = Array.ConvertAll(lines, GetValue);
        var goods = values.Sum();
        var rounding = Math.Min(MaxRounding, lines.Sum(line => (long)line.Quantity / 2));
        var ownTax = Math.Min(tax?.Amount ?? 0, total.Amount);

        // Some shops state a discount that their prices already include, so the total must confirm it.
        var reduced = goods - (discount?.Amount ?? 0);
        var due = FitsWithShipping(reduced) || (FitsWithoutShipping(reduced) && !FitsWithShipping(goods))
            ? reduced
            : goods;
        var keepsShipping = discount is null ? hasCoupon : FitsWithShipping(due);
        var charged = keepsShipping || !FitsWithoutShipping(due) ? shipping : null;
        var withTax = total.Amount - Math.Min(charged?.Amount ?? 0, total.Amount - ownTax);
        var includedTax = IncludesTax() ? ownTax : 0;
        var paid = withTax - ownTax + includedTax;
        var excess = Matches(paid, goods) ? 0 : paid - goods;

        var (untaxed, whole) = includedTax > 0 ? (total.Amount - includedTax, total.Amount) : (1, 1);
        var baseTax = Math.Min(tax?.BaseAmount ?? 0, total.BaseAmount);
        var baseShipping = Shares.Scale(Math.Min(charged?.BaseAmount ?? 0, total.BaseAmount - baseTax), untaxed, whole);
        var rest = total.BaseAmount - baseTax - baseShipping;
        if (lines.Length == 0)
        {
            return new(total.BaseAmount, baseTax, baseShipping, [new LineAmounts("", 0, rest)]);
        }

        var net = Shares.Spread(excess > 0 ? Math.Min(rest, ToBase(goods)) : rest, values);
        long[] reductions =
        [
            .. Shares.Spread(goods + Math.Min(0, excess), values)
                .Zip(lines, (share, line) => GetListValue(line) - share),
        ];
        var discounts = Shares.Spread(ToBase(reductions.Sum()), reductions);
        var amounts = lines.Select((line, index) =>
            new LineAmounts(line.ProductId, line.Quantity, net[index], discounts[index], line.Cost?.BaseAmount));
        return new(total.BaseAmount, baseTax, baseShipping, [.. amounts]) { IncludedTax = includedTax };

        // Scaling the total, tax and discount after a partial cancellation rounds each of them.
        bool Matches(long amount, long value) => Math.Abs(amount - value) <= rounding + (value == goods ? 0 : 1);

        bool FitsWithShipping(long value) => Matches(total.Amount - (shipping?.Amount ?? 0), value)
            || Matches(total.Amount - ownTax - (shipping?.Amount ?? 0), value);

        bool FitsWithoutShipping(long value) => total.Amount == value || total.Amount - ownTax == value;

        // Orders do not say so. If the amounts allow both readings, this follows the custom of the currency.
        bool IncludesTax() => withTax - ownTax < due && (Matches(withTax, due)
            || (!Matches(withTax - ownTax, due) && total.Currency is not ("USD" or "CAD")
                && (withTax < due || (shipping is null && !hasCoupon))));

        long ToBase(long amount) => Shares.Scale(
            amount,
            (BigInteger)untaxed * lines.Sum(line => checked(GetListPrice(line).BaseAmount * line.Quantity)),
            (BigInteger)whole * lines.Sum(line => GetListPrice(line).Amount * line.Quantity));
    }

    private static long GetValue(OrderLine line) => (line.UnitPrice.Amount * line.Quantity) + (line.Remainder ?? 0);

    private static long GetListValue(OrderLine line) =>
        line.ListPrice?.Amount > line.UnitPrice.Amount ? line.ListPrice.Amount * line.Quantity : GetValue(line);

    private static Money GetListPrice(OrderLine line) =>
        line.ListPrice?.Amount > line.UnitPrice.Amount ? line.ListPrice : line.UnitPrice;
}

/// <summary>The units of one product that were sold or taken back, with their amounts without tax.</summary>
internal sealed record LineAmounts(string Product, int Units, long Net, long Discounts = 0, long? UnitCost = null);
