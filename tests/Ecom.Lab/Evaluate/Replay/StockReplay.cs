using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.Lab.Evaluate.Replay;

/// <summary>Decides what to order in a replay.</summary>
internal interface IBuyer
{
    /// <summary>Forecasts from the sales before a day.</summary>
    Task PlanAsync(ShopDemand shop, int day);

    /// <summary>Returns the product's order-up-to level, which is its stock when the replay starts.</summary>
    double GetOpeningStock(int product);

    /// <summary>Returns the units to order on the morning of a day.</summary>
    int GetOrder(int product, int day, StockLedger stock);

    /// <summary>Returns the units that it plans to order in the coming days, or 0 if it makes no plan.</summary>
    long GetPlan(int product, int day, StockLedger stock, int days) => 0;
}

/// <summary>The result of a replay.</summary>
/// <param name="FillRate">The share of the demand that was delivered.</param>
/// <param name="CycleService">The share of deliveries with no lost sale since the previous one.</param>
/// <param name="MeanStock">The units on hand in the evening, on average.</param>
/// <param name="DailyLoss">The units lost on an average day.</param>
/// <param name="Orders">The number of orders.</param>
internal sealed record ReplayResult(
    double FillRate, double CycleService, double MeanStock, double DailyLoss, int Orders)
{
    /// <summary>The units on hand and on order on the first day, which were bought earlier.</summary>
    public double AtStart { get; init; }

    /// <summary>The units in the orders.</summary>
    public double Bought { get; init; }

    /// <summary>The units that the buying plan of the first day expected in them.</summary>
    public double Planned { get; init; }
}

/// <summary>
/// Replays a shop's last days with weekly forecasts and daily orders. Demand without stock is lost, and the buyer does
/// not see it. The buyer takes over one lead time earlier, so that the opening stock is used up before anything counts.
/// </summary>
internal sealed class StockReplay(ShopDemand shop, int days, StockPolicyOptions policy)
{
    private const int DaysBetweenPlans = 7;

    public ReplayReturns Returns { get; } = new(shop);

    public async Task<ReplayResult> RunAsync(IBuyer buyer)
    {
        var own = shop with { Products = [.. shop.Products.Select(one => one with { Sales = [.. one.Sales] })] };
        var first = shop.Days - days;
        var start = first - policy.LeadTime;
        await buyer.PlanAsync(own, start);
        var opening = own.Products.Select((_, at) => Math.Ceiling(buyer.GetOpeningStock(at)));
        StockLedger[] ledgers = [.. opening.Select(units => new StockLedger(policy.LeadTime, units))];
        var (planned, atStart) = (0L, 0.0);
        for (var day = start; day < shop.Days; day++)
        {
            if (day > start && (day - start) % DaysBetweenPlans == 0)
            {
                await buyer.PlanAsync(own, day);
            }

            if (day == first)
            {
                Array.ForEach(ledgers, ledger => ledger.ResetCounters());
                planned = ledgers.Select((ledger, at) => buyer.GetPlan(at, first, ledger, days)).Sum();
                atStart = ledgers.Sum(ledger => ledger.Position);
            }

            foreach (var (at, product) in own.Products.Index())
            {
                ledgers[at].Order(day - 1, buyer.GetOrder(at, day, ledgers[at]));
                product.Sales[day] = ledgers[at].SimulateDay(day, product.Demand[day]);
                ledgers[at].Restock(product.ReturnRate > 0 ? Returns.Get(product, day).Count() : 0);
            }
        }

        var demand = shop.Products.Sum(product => product.Demand[first..shop.Days].Sum());
        var lost = ledgers.Sum(ledger => ledger.Lost);
        return new ReplayResult(
            1 - (lost / Math.Max(1, demand)),
            ledgers.Sum(ledger => ledger.Lasted) / Math.Max(1.0, ledgers.Sum(ledger => ledger.Deliveries)),
            ledgers.Sum(ledger => ledger.UnitDays) / days,
            lost / days,
            ledgers.Sum(ledger => ledger.Orders))
        {
            Bought = ledgers.Sum(ledger => ledger.Bought),
            Planned = planned,
            AtStart = atStart,
        };
    }
}
