using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.Lab.Evaluate.Replay;

/// <summary>Draws which units of demand come back if they are sold, so that all buyers meet the same returns.</summary>
internal sealed class ReplayReturns
{
    // The delays of the fashion shop, in days.
    private const int MinDelay = 5;
    private const int MaxDelay = 28;

    private readonly Dictionary<string, ILookup<int, (int SoldOn, int Unit)>> _byDay = [];

    public ReplayReturns(ShopDemand shop)
    {
        var random = new Random(1);
        foreach (var product in shop.Products)
        {
            var returned =
                from day in Enumerable.Range(0, product.ReturnRate > 0 ? shop.Days : 0)
                from unit in Enumerable.Range(1, (int)product.Demand[day])
                where random.NextDouble() < product.ReturnRate
                select (SoldOn: day, Unit: unit);
            _byDay[product.Id] = returned.ToLookup(one => one.SoldOn + random.Next(MinDelay, MaxDelay + 1));
        }
    }

    /// <summary>Returns the day of sale of each unit that comes back on a day.</summary>
    public IEnumerable<int> Get(ShopProduct product, int day) =>
        _byDay[product.Id][day].Where(one => one.Unit <= product.Sales[one.SoldOn]).Select(one => one.SoldOn);

    /// <summary>Returns what the shop knows on the morning of a day.</summary>
    public ReturnHistory GetHistory(ShopProduct product, int today)
    {
        var history = new ReturnHistory(product.Id, product.Group, product.Category);
        var first = Math.Max(0, today - ReturnModel.HistoryDays);
        for (var day = first; day < today; day++)
        {
            history.AddSales(today - 1 - day, product.Sales[day] ?? 0);
        }

        foreach (var day in _byDay[product.Id].Select(units => units.Key).Where(day => day >= first && day < today))
        {
            foreach (var soldOn in Get(product, day).Where(soldOn => soldOn >= first))
            {
                history.AddReturns(day - soldOn, 1, 1);
            }
        }

        return history;
    }
}
