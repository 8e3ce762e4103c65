using Ecom.Contracts.Orders;

namespace Ecom.Ledger;

/// <summary>
/// Finds out from an order's total what its sender did not state: whether prices include tax and the discount, and
/// whether shipping was charged. Amounts are minor units of the order's currency.
/// </summary>
internal sealed class PriceInference
{
    private const long MaxRounding = 50;

    private readonly OrderPlaced _order;
    private readonly long _listed;
    private readonly long _total;
    private readonly long _tax;
    private readonly long _tolerance;

    /// <param name="order">The order.</param>
    /// <param name="listed">The sum of its lines and charges.</param>
    /// <param name="tax">Its tax, or 0 if that is unknown.</param>
    public PriceInference(OrderPlaced order, long listed, long tax)
    {
        (_order, _listed, _total, _tax) = (order, listed, order.Total.Amount, tax);

        // Unit prices are rounded, so a line can be off by half a minor unit for each of its units.
        _tolerance = Math.Min(MaxRounding, order.Lines.Sum(line => (long)line.Quantity / 2));

        // Some shops state a discount that their prices already include, so the total must confirm it.
        var reduced = listed - (order.Discount?.Amount ?? 0);
        var isReduced = FitsWithShipping(reduced) || (FitsWithoutShipping(reduced) && !FitsWithShipping(listed));
        var due = isReduced ? reduced : listed;
        var hasTaxInside = order.TaxesIncluded ?? Matches(_total - StatedShipping, due);
        Shipping = IsShippingCharged(due) ? Math.Min(StatedShipping, hasTaxInside ? _total : _total - tax) : 0;
        IncludesTax = order.TaxesIncluded ?? InferInclusion(due);

        var paid = _total - Shipping - (IncludesTax ? 0 : tax);
        var isFullPrice = Matches(paid, listed);
        AddsUp = isFullPrice || Matches(paid, reduced) || Matches(paid, reduced + LineDiscounts);
        Rounding = isFullPrice ? paid - listed : 0;
        var shortfall = isFullPrice ? 0 : Math.Max(0, listed - paid);
        Discount = AddsUp ? shortfall : InferDiscount(shortfall);
    }

    /// <summary>The shipping that the buyer paid, apart from shipping lines.</summary>
    public long Shipping { get; }

    public bool IncludesTax { get; }

    /// <summary>The discount on the order that its prices do not include yet.</summary>
    public long Discount { get; }

    /// <summary>What the rounding of unit prices took from the goods. It can be negative.</summary>
    public long Rounding { get; }

    /// <summary>Whether the stated amounts explain the total.</summary>
    public bool AddsUp { get; }

    private long StatedShipping => _order.Shipping?.Amount ?? 0;

    private long LineDiscounts => _order.Lines.Sum(line => line.Discount?.Amount ?? 0);

    private bool HasCoupon => _order.Coupons.Count > 0 || _order.Lines.Any(line => line.Coupon is not null);

    // A total without shipping means free shipping, unless a discount of the same size explains it.
    private bool IsShippingCharged(long due)
    {
        var isAlsoLine = _order.Charges?.Any(charge => charge.Kind == LedgerKinds.Shipping) == true;
        var mayBeDiscounted = _order.Discount is null ? HasCoupon && !isAlsoLine : FitsWithShipping(due);

        // A coupon that takes nothing off the goods has paid the shipping for which the total has no room.
        var isWaived = _order.Discount?.Amount == 0 && HasCoupon
            && _total - _tax >= due && _total < due + StatedShipping;
        return mayBeDiscounted || !(isWaived || FitsWithoutShipping(due));
    }

    private bool InferInclusion(long due)
    {
        var setting = _order.TaxSettings?.PricesIncludeTax;
        if (_tax == 0)
        {
            return setting ?? false;
        }

        var (withTax, withoutTax) = (_total - Shipping, _total - Shipping - _tax);
        if (Matches(withTax, due) || Matches(withoutTax, due))
        {
            return Matches(withTax, due) && withoutTax < due;
        }

        // The amounts allow both readings, so the custom of the currency is the last resort.
        var isCustomary = _order.Total.Currency is not ("USD" or "CAD");
        var isPlausible = withTax < due || (withoutTax < due && _order.Shipping is null && !HasCoupon);
        return setting ?? (isCustomary && isPlausible);
    }

    private long InferDiscount(long shortfall)
    {
        var stated = _order.Discount?.Amount;
        if (_order.IsItemised())
        {
            var unstated = HasCoupon && LineDiscounts == 0 ? shortfall : 0;
            return stated == LineDiscounts ? 0 : stated ?? unstated;
        }

        // An unlisted charge, such as duties, hides the discount or a part of it. But some shops add the reductions
        // of their prices to the discount.
        var reductions = _order.Lines.Sum(line =>
            Math.Max(0, line.ListPrice?.Amount - line.UnitPrice.Amount ?? 0) * line.Quantity);
        var isInPrices = LineDiscounts > 0 || Matches(shortfall + reductions, stated ?? 0);
        if (stated > shortfall && stated <= _listed && (shortfall > 0 || HasCoupon) && !isInPrices)
        {
            return stated.Value;
        }

        // A discount lowers the tax, whereas a payment by gift card does not.
        var rate = _order.TaxSettings?.Rate ?? 0;
        var fullTax = Shares.Scale(_listed + Shipping, rate, IncludesTax ? 1 + rate : 1);
        return _tax > 0 && _tax == fullTax && !HasCoupon && stated is null or 0 ? 0 : shortfall;
    }

    // Scaling the total, tax and discount after a partial cancellation rounds each of them.
    private bool Matches(long amount, long value) =>
        Math.Abs(amount - value) <= _tolerance + (value == _listed ? 0 : 1);

    private bool FitsWithShipping(long value) =>
        (_order.TaxesIncluded != false && Matches(_total - StatedShipping, value))
        || (_order.TaxesIncluded != true && Matches(_total - _tax - StatedShipping, value));

    private bool FitsWithoutShipping(long value) =>
        (_order.TaxesIncluded != false && _total == value) || (_order.TaxesIncluded != true && _total - _tax == value);
}
