using Ecom.Api.Forecasting;

namespace Ecom.Console.Products;

/// <summary>Puts a product's expected stock into words.</summary>
internal static class ProjectionSummary
{
    public static IEnumerable<string> Describe(this ProjectedStock stock, DateOnly today)
    {
        if (stock.BackOrders > 0)
        {
            yield return $"Customers are waiting for {Format.Count(stock.BackOrders, "unit")}.";
        }

        yield return stock.RunsOutOn switch
        {
            null => stock.Stock == 0 ? "None are in stock." : "No shortage is expected within a year.",
            _ when stock.CanOrder => $"Without a new order, stock is short from {Format.Day(stock.RunsOutOn)}.",
            var day => $"Stock is short from {Format.Day(day)}, and the product is not reordered for further sales.",
        };
        if (stock is { CanOrder: true, Stock: 0, BackOrders: 0, Deliveries: [], RunsOutOn: not null, OrderUpTo: < 1 }
            && !stock.PlannedOrders.Any(order => order.ArrivesOn <= today.AddDays(stock.LeadTimeDays + 28)))
        {
            yield return "It is expected to sell too little in the coming weeks for an order now.";
        }

        if (stock.CanOrder && stock.UnitsLost >= 1)
        {
            var lost = (long)Math.Round(stock.UnitsLost, MidpointRounding.AwayFromZero);
            yield return $"An order today comes too late for about {Format.Count(lost, "unit")}.";
        }

        if (stock.OrderBy >= today)
        {
            yield return stock.OrderBy > stock.RunsOutOn || stock.UnitsLost > 0
                ? $"To prevent a later shortage, order by {Format.Day(stock.OrderBy)}."
                : $"The last day to order, without safety stock, is {Format.Day(stock.OrderBy)}.";
        }

        if (stock.Deliveries.Any(delivery => delivery.Late))
        {
            yield return "Late orders are counted from tomorrow.";
        }
    }
}
