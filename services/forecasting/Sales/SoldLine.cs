using Ecom.Contracts.Orders;
using Ecom.Ledger;

namespace Ecom.Forecasting.Sales;

/// <summary>A product of an order, with the sum of its ledger entries.</summary>
internal sealed record SoldLine(OrderPlaced Order, OrderLine Line, LedgerEntry Sum)
{
    /// <summary>The time of the order, or of the edit or exchange that added the product.</summary>
    public DateTimeOffset At => Sum.At;

    public static IEnumerable<SoldLine> From(OrderPlaced order) =>
        from line in order.GetLines()
        from sum in OrderLedger.Sum(line.Entries)
        where sum.Kind == LedgerKinds.Product
        select new SoldLine(order, line.Line, sum);

    /// <summary>Returns the line's tax rate, or null if it says nothing about the shop's list prices.</summary>
    public decimal? FindTaxRate(string homeCountry)
    {
        // Exports are taxed at other rates, or not at all.
        var mayBeExport = Order.Country is { } country && country != homeCountry;
        var isExport = mayBeExport && (homeCountry != "" || Sum.Base.Tax == 0);
        var estimate = Sum.Base is { Tax: > 0, Net: > 0 } sold ? decimal.Round((decimal)sold.Tax / sold.Net, 4) : 0;
        return isExport ? null : Sum.TaxRate ?? (estimate > 0 ? estimate : null);
    }
}
