namespace Ecom.Api.Ingestion;

/// <summary>A connector's orders beside those that its vendor lists. For Stripe, they are successful charges.</summary>
/// <param name="ComparedAt">When the comparison ended; null until the first one has.</param>
/// <param name="Months">The months that have orders, newest first.</param>
/// <param name="DifferingOrders">The number of orders that still differ.</param>
/// <param name="Differences">The newest 200 of those orders.</param>
public sealed record VendorComparison(
    DateTimeOffset? ComparedAt,
    IReadOnlyList<ComparedMonth> Months,
    int DifferingOrders,
    IReadOnlyList<DifferingOrder> Differences);

/// <summary>The orders that were placed in one month and currency.</summary>
/// <param name="Month">The first day of the month, in the shop's time zone.</param>
/// <param name="Currency">The currency of the orders.</param>
/// <param name="VendorOrders">The number of orders that the vendor counts.</param>
/// <param name="Orders">The number of orders that Ecom counts.</param>
/// <param name="VendorSales">The vendor's totals less the money paid back, in minor units.</param>
/// <param name="Sales">Ecom's totals less the money paid back, in minor units.</param>
public sealed record ComparedMonth(
    DateOnly Month, string Currency, int VendorOrders, int Orders, long VendorSales, long Sales);

/// <summary>An order that explains a difference.</summary>
/// <param name="OrderId">The order's number.</param>
/// <param name="Day">The day on which it was placed.</param>
/// <param name="Currency">Its currency.</param>
/// <param name="VendorSales">Its amount at the vendor in minor units; null if it does not count there.</param>
/// <param name="Sales">Its amount in Ecom in minor units; null if it does not count there.</param>
/// <param name="Reason">Why it differs.</param>
public sealed record DifferingOrder(
    string OrderId, DateOnly Day, string Currency, long? VendorSales, long? Sales, string Reason);
