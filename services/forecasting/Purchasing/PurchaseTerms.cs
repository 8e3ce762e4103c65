using Ecom.Forecasting.Suppliers;

namespace Ecom.Forecasting.Purchasing;

/// <summary>A product with the terms on which its usual supplier sells it.</summary>
internal sealed record PurchaseTerms
{
    public required string ProductId { get; init; }

    public string? Name { get; init; }

    public string? Supplier { get; init; }

    public string? ArticleNumber { get; init; }

    public long? SupplierPrice { get; init; }

    public string? SupplierCurrency { get; init; }

    /// <summary>The cost in the base currency, from the supply terms or else from the catalogue.</summary>
    public long? UnitCost { get; init; }

    public int LeadTimeDays { get; init; }

    /// <summary>Returns a line for an order, without a quantity and a day.</summary>
    public PurchaseLine ToLine(Purchase order)
    {
        var isUsual = order.Supplier == Supplier;
        var price = isUsual && order.Currency == SupplierCurrency ? SupplierPrice : null;
        return new PurchaseLine
        {
            LineId = Guid.CreateVersion7(),
            Position = order.Lines.Count + 1,
            ProductId = ProductId,
            Name = Name,
            ArticleNumber = isUsual ? ArticleNumber : null,
            UnitPrice = price ?? ExchangeRate.Of(order).FromBase(UnitCost),
            UnitCost = ExchangeRate.Of(order).ToBase(price) ?? UnitCost,
        };
    }

    public DateOnly GetArrival(Supplier? from, DateOnly orderedOn)
    {
        var leadTime = from?.SupplierId == Supplier ? LeadTimeDays : from?.LeadTimeDays ?? LeadTimeDays;
        return orderedOn.AddDays(from?.GetCalendar(orderedOn).GetArrival(0, leadTime) ?? leadTime);
    }
}
