using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>Projects a product's stock day by day, and derives the orders that it needs.</summary>
/// <remarks>
/// Day 0 is today. A delivery arrives before the sales of its day and serves back-orders first. Demand that finds no
/// stock is lost, unless it can wait as back-orders. Either way no returns are expected from it.
/// </remarks>
/// <param name="Outlook">The expected demand from today.</param>
/// <param name="Policy">The policy. With a last period, the product is ordered only once.</param>
public sealed record StockProjection(DemandOutlook Outlook, StockPolicyOptions Policy)
{
    /// <summary>The units on hand.</summary>
    public double Stock { get; init; }

    /// <summary>The units owed to customers.</summary>
    public double BackOrders { get; init; }

    /// <summary>Whether customers can order while there is no stock.</summary>
    public bool AllowsBackOrders { get; init; }

    /// <summary>The open orders. Those with a negative day arrive today.</summary>
    public IReadOnlyList<StockDelivery> Deliveries { get; init; } = [];

    /// <summary>The goods that customers send back.</summary>
    public ReturnOutlook Returns { get; init; } = ReturnOutlook.None;

    /// <summary>The supplier's order days and closed periods.</summary>
    public OrderCalendar Calendar { get; init; } = OrderCalendar.Always;

    /// <summary>The units in a pack, at least 1.</summary>
    public int PackSize { get; init; } = 1;

    /// <summary>The minimum units of an order.</summary>
    public int MinQuantity { get; init; }

    /// <summary>The lot size of the fixed-quantity policy, or null for other policies.</summary>
    public int? FixedQuantity { get; init; }

    /// <summary>The remaining days of sale including today, or null if the sale does not end.</summary>
    public int? SaleDays { get; init; }

    /// <summary>Whether further orders are allowed. It is false, for example, after a one-time purchase.</summary>
    public bool CanOrder { get; init; } = true;

    /// <summary>The most days by which an order may precede the last day to order, or null for no limit.</summary>
    public int? MaxDaysEarly { get; init; }

    /// <summary>Whether it is a variant that has sold lately, and so is replaced however slowly it sells.</summary>
    public bool IsSellingVariant { get; init; }

    /// <summary>The first day without demand, because the sale or the outlook has ended.</summary>
    public int EndDay =>
        Math.Clamp(Math.Min(SaleDays ?? int.MaxValue, Policy.LastPeriod ?? int.MaxValue), 0, Outlook.Units.Length);

    /// <summary>Whether an order that is placed today is allowed and arrives before the sale ends.</summary>
    public bool CanReplenish => CanOrder && GetArrival(0) < EndDay;

    /// <summary>Whether demand that finds no stock waits for a delivery, which needs one to be possible.</summary>
    public bool DemandWaits => AllowsBackOrders && CanReplenish;

    /// <summary>Returns the day on which an order arrives.</summary>
    public int GetArrival(int orderDay) => Calendar.GetArrival(orderDay, Policy.LeadTime);

    /// <summary>Returns the last day whose order arrives by a deadline, or null if no order is possible.</summary>
    public int? GetLastOrderDay(int? deadline) =>
        CanReplenish && deadline is { } day ? Calendar.GetLastOrderDay(day, Policy.LeadTime) : null;

    /// <summary>Returns a day's policy, whose lead time and review period include the waits for the supplier.</summary>
    public StockPolicyOptions GetPolicy(int day)
    {
        var (arrival, next) = (GetArrival(day), GetArrival(Calendar.GetOrderDay(day) + Policy.ReviewPeriod));
        return Policy with { LeadTime = arrival - day, ReviewPeriod = next - arrival };
    }

    /// <summary>Returns the stock that serves the first days with the help of returns.</summary>
    public double GetNeed(int days) => new Shelf(this, 0).GetNeed(0, days);

    /// <summary>Returns the order that is due on the supplier's next order day. Its quantity is 0 if none is.</summary>
    public PlannedOrder GetOrder() => new ReorderRule(this).Apply(0, new Shelf(this, 0));

    /// <summary>Projects the stock with the open orders alone.</summary>
    public StockPath Project(int days) => Run(days, reorders: false);

    /// <summary>Projects the stock if every order is placed on the day that it becomes due.</summary>
    public StockPath Plan(int days) => Run(days, reorders: true);

    /// <summary>Returns the projection with one more order, which is placed today.</summary>
    public StockProjection WithOrder(int quantity) =>
        this with { Deliveries = [.. Deliveries, new StockDelivery(GetArrival(0), quantity)] };

    private StockPath Run(int days, bool reorders)
    {
        var (rule, shelf) = (new ReorderRule(this), new Shelf(this, days));
        var (stock, unmet, orders) = (new double[days], new double[days], new List<PlannedOrder>());
        var reviewDay = 0;
        for (var day = 0; day < days; day++)
        {
            if (reorders && day == reviewDay)
            {
                var order = rule.Apply(day, shelf);
                reviewDay = Calendar.GetOrderDay(order.Day + 1);
                if (order.Quantity > 0)
                {
                    orders.Add(order);
                    shelf.Arrivals[order.ArrivalDay] += order.Quantity;
                    reorders = Policy.LastPeriod is null;
                }
            }

            unmet[day] = shelf.Advance(day);
            stock[day] = shelf.Net;
        }

        return new StockPath(this, stock, unmet, shelf.Returns[..days], orders);
    }
}

/// <summary>Units that arrive on a day, counted from today.</summary>
public readonly record struct StockDelivery(int Day, double Units);

/// <summary>The result of reviewing the stock on one day.</summary>
/// <param name="Day">The day of the order.</param>
/// <param name="ArrivalDay">The day of its delivery.</param>
/// <param name="Levels">The stock levels that applied.</param>
public sealed record PlannedOrder(int Day, int ArrivalDay, StockPolicy Levels)
{
    /// <summary>The units to order, or 0 if no order is due.</summary>
    public int Quantity { get; init; }

    /// <summary>The units needed before the minimum and the pack size are applied.</summary>
    public int Needed { get; init; }

    /// <summary>Whether the order has to last until the end of sale.</summary>
    public bool IsLast { get; init; }

    /// <summary>Whether it is not due only because the last day to order is far away.</summary>
    public bool CanWait { get; init; }

    /// <summary>The demand from the review until the delivery after this one, or until the end of sale.</summary>
    public double Demand { get; init; }

    /// <summary>The returns on which that period relies.</summary>
    public double Returns { get; init; }
}
