using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Reorders;

namespace Ecom.Forecasting.BuyingPlans;

/// <summary>Plans a year of orders for a product, and keeps them until any of their inputs changes.</summary>
internal sealed class FutureOrderCache
{
    private readonly ConcurrentDictionary<string, (int Inputs, FutureOrders[] Orders)> _plans = new();

    public FutureOrders[] Get(ProductStock product)
    {
        if (product.Stock is null)
        {
            return [];
        }

        var inputs = GetHash(product.Projection, product.Today);
        return _plans.TryGetValue(product.ProductId, out var known) && known.Inputs == inputs
            ? known.Orders
            : (_plans[product.ProductId] = (inputs, Plan(product.Projection, new PlanYear(product.Today)))).Orders;
    }

    private static FutureOrders[] Plan(StockProjection stock, PlanYear year)
    {
        var orders = stock.Plan(year.GetFirstDay(BuyingPlan.MonthCount)).Orders;
        return
        [
            .. from order in orders
               group order by (Order: year.GetMonth(order.Day), Arrival: year.GetMonth(order.ArrivalDay)) into months
               select new FutureOrders(
                   months.Key.Order,
                   months.Key.Arrival,
                   months.Sum(order => (long)order.Quantity),
                   months.First().Day,
                   FindLastDay(months.First())),
        ];

        int? FindLastDay(PlannedOrder order)
        {
            var earlier = orders.TakeWhile(one => one.Day < order.Day)
                .Select(one => new StockDelivery(one.ArrivalDay, one.Quantity));
            var path = (stock with { Deliveries = [.. stock.Deliveries, .. earlier] }).Project(stock.EndDay);
            var isProposedNow = order.ArrivalDay == stock.GetArrival(0);
            return isProposedNow ? path.LastOrderDay : stock.GetLastOrderDay(path.FindShortage(order.ArrivalDay));
        }
    }

    // Records compare their arrays by reference.
    private static int GetHash(StockProjection stock, DateOnly today)
    {
        var hash = new HashCode();
        hash.Add(today);
        hash.Add(stock with
        {
            Outlook = stock.Outlook with { Units = [] },
            Deliveries = [],
            Returns = stock.Returns with { Shares = [], Due = [] },
            Calendar = OrderCalendar.Always,
        });
        hash.AddBytes(MemoryMarshal.AsBytes(stock.Outlook.Units.AsSpan()));
        hash.AddBytes(MemoryMarshal.AsBytes(stock.Returns.Shares.AsSpan()));
        hash.AddBytes(MemoryMarshal.AsBytes(stock.Returns.Due.AsSpan()));
        hash.AddBytes(MemoryMarshal.AsBytes(stock.Calendar.OrderDays.AsSpan()));
        hash.AddBytes(MemoryMarshal.AsBytes(stock.Calendar.Closed.AsSpan()));
        foreach (var delivery in stock.Deliveries)
        {
            hash.Add(delivery);
        }

        return hash.ToHashCode();
    }
}

/// <summary>A product's planned orders with the same months of order and arrival, counted from now.</summary>
internal readonly record struct FutureOrders(int OrderMonth, int ArrivalMonth, long Units, int FirstDay, int? LastDay);
