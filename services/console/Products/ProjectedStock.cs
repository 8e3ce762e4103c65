namespace Ecom.Console.Products;

/// <summary>A product's expected stock for the coming year.</summary>
public sealed record ProjectedStock(
    string State,
    int BackOrders,
    DateOnly? RunsOutOn,
    DateOnly? OrderBy,
    double UnitsLost,
    OpenDelivery[] Deliveries,
    ProjectedDay[] Days,
    bool CanOrder,
    double ReorderPoint,
    double OrderUpTo,
    double GrossDemand,
    double NetDemand,
    ProductReturns? Returns)
{
    /// <summary>Returns the sentences that summarise the projection.</summary>
    public IEnumerable<string> Describe(DateOnly today)
    {
        if (BackOrders > 0)
        {
            yield return $"Customers are waiting for {Format.Count(BackOrders, "unit")}.";
        }

        yield return RunsOutOn switch
        {
            null => $"No {(BackOrders > 0 ? "further " : "")}shortage is expected within a year.",
            _ when CanOrder => $"Without a new order, stock is short from {Format.Day(RunsOutOn)}.",
            _ => $"Stock is short from {Format.Day(RunsOutOn)}, and the product is not reordered for further sales.",
        };
        if (CanOrder && UnitsLost >= 1)
        {
            var lost = (long)Math.Round(UnitsLost, MidpointRounding.AwayFromZero);
            yield return $"An order today comes too late for about {Format.Count(lost, "unit")}.";
        }

        if (OrderBy >= today)
        {
            yield return OrderBy > RunsOutOn || UnitsLost > 0
                ? $"To prevent a later shortage, order by {Format.Day(OrderBy)}."
                : $"The last day to order, without safety stock, is {Format.Day(OrderBy)}.";
        }

        if (Deliveries.Any(delivery => delivery.Late))
        {
            yield return "Late orders are counted from tomorrow.";
        }
    }
}

/// <summary>How many of a product's sales come back, when, and how many of those can be sold again.</summary>
public sealed record ProductReturns(
    double Rate, double DelayDays, double ResaleShare, long ReturnedUnits, long AssumedUnits, string? Warning);

/// <summary>The units of a purchase order that are still expected.</summary>
public sealed record OpenDelivery(long Units, bool Late);

/// <summary>The closing stock of a day: with open orders alone, with planned orders, and a year earlier.</summary>
public sealed record ProjectedDay(DateOnly Day, double Stock, double PlannedStock, int? LastYearStock);
