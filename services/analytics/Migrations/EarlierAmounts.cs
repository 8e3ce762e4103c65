using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ledger;

namespace Ecom.Analytics.Migrations;

/// <summary>An order or refund as releases without a ledger stored it, in minor units of the base currency.</summary>
internal sealed record EarlierAmounts(long Total, long Tax, long Shipping, EarlierLine[] Lines, long IncludedTax)
{
    public LedgerEntry[] ToEntries(DateTimeOffset at, long paid)
    {
        var taxes = Shares.Spread(Tax, [.. Lines.Select(line => line.Net), Shipping]);
        return
        [
            .. Lines.Zip(taxes, (line, tax) => Create(LedgerKinds.Product, line.Net, tax, line)),
            Create(LedgerKinds.Shipping, Shipping, taxes[^1]),
            Create(LedgerKinds.Adjustment, Total - Tax - Shipping - Lines.Sum(line => line.Net), 0),
        ];

        LedgerEntry Create(string kind, long net, long tax, EarlierLine? line = null) => new()
        {
            At = at,
            Action = LedgerActions.Sale,
            Kind = kind,
            ProductId = line?.Product,
            Quantity = line?.Units ?? 0,
            Base = new() { Discount = line?.Discounts ?? 0, Net = net, Tax = tax, Cost = line?.UnitCost * line?.Units },
            Original = new() { Net = Shares.Scale(net, paid, Total), Tax = Shares.Scale(tax, paid, Total) },
            TaxIncluded = IncludedTax > 0,
            Estimated = true,
        };
    }

    public OrderLine[] ToLines(Money total) =>
    [
        .. from line in Lines
           where line.Units > 0
           let amount = Shares.Scale(line.Net, total.Amount, total.BaseAmount)
           select new OrderLine
           {
               ProductId = line.Product,
               Quantity = line.Units,
               UnitPrice = total with { Amount = amount / line.Units, BaseAmount = line.Net / line.Units },
               Remainder = amount % line.Units,
           },
    ];
}

/// <summary>The units of one product, with their amounts without tax.</summary>
internal sealed record EarlierLine(string Product, int Units, long Net, long Discounts, long? UnitCost);
