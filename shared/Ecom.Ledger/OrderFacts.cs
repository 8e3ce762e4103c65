using Ecom.Contracts.Orders;

namespace Ecom.Ledger;

/// <summary>Reads what the sender of an order stated.</summary>
public static class OrderFacts
{
    /// <summary>Precedes the id of a refund without an order, to form the order id under which it changes.</summary>
    public const string RefundPrefix = "refund:";

    /// <summary>Returns the order id under which changes to a refund are published.</summary>
    public static string GetChangeId(this OrderRefunded refund) =>
        refund.OrderId ?? RefundPrefix + refund.RefundId;

    /// <summary>Returns the quantity, which may be fractional.</summary>
    public static decimal GetQuantity(this OrderLine line) => line.ExactQuantity ?? line.Quantity;

    /// <summary>Returns the price of all units, in minor units of the order's currency.</summary>
    public static long GetAmount(this OrderLine line) =>
        (line.UnitPrice.Amount * line.Quantity) + (line.Remainder ?? 0);

    /// <summary>Returns the price of all units, in minor units of the base currency.</summary>
    public static long GetBaseAmount(this OrderLine line) => (line.UnitPrice.BaseAmount * line.Quantity)
        + Shares.Scale(line.Remainder ?? 0, line.UnitPrice.BaseAmount, line.UnitPrice.Amount);

    /// <summary>Rounds a quantity for counting. A part of one unit counts as one.</summary>
    public static int ToUnits(decimal quantity) =>
        Math.Sign(quantity) * (int)Math.Max(1, Shares.Round(Math.Abs(quantity)));

    /// <summary>Returns whether the sender states how tax applies, so that its lines need no inference.</summary>
    public static bool IsItemised(this OrderPlaced order) =>
        order.TaxesIncluded is not null || (order.Tax?.Amount > 0 && order.Lines.All(line => line.Tax is not null));
}
