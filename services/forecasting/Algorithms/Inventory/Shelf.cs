namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>Follows a product's expected stock through deliveries, sales and returns.</summary>
internal sealed class Shelf
{
    private readonly ReturnOutlook _outlook;
    private readonly float[] _demand;
    private readonly bool _demandWaits;
    private bool _sharesReturns;

    public Shelf(StockProjection product, int days)
    {
        (_outlook, _demand) = (product.Returns, product.Outlook.Units[..product.EndDay]);
        _demandWaits = product.DemandWaits;
        Net = product.Stock - product.BackOrders;
        Arrivals = new double[Math.Max(product.Outlook.Units.Length, product.GetArrival(days) + 1)];
        Returns = _outlook.Expect(_demand, Arrivals.Length);
        foreach (var delivery in product.Deliveries.Where(delivery => delivery.Day < Arrivals.Length))
        {
            Arrivals[Math.Max(0, delivery.Day)] += delivery.Units;
        }
    }

    /// <summary>The stock less back-orders.</summary>
    public double Net { get; private set; }

    /// <summary>The units that suppliers deliver on each day.</summary>
    public double[] Arrivals { get; }

    /// <summary>The units that come back on each day if no further demand is lost.</summary>
    public double[] Returns { get; private set; }

    /// <summary>Returns a copy for looking ahead. It is valid until this shelf advances.</summary>
    public Shelf Copy()
    {
        var copy = (Shelf)MemberwiseClone();
        copy._sharesReturns = true;
        return copy;
    }

    /// <summary>Applies a day's deliveries, demand and returns, and returns the demand that finds no stock.</summary>
    public double Advance(int day)
    {
        Net += Arrivals[day];
        var demand = day < _demand.Length ? _demand[day] : 0.0;
        var sold = Math.Min(demand, Math.Max(0, Net));
        if (sold < demand && _outlook.Shares.Length > 0)
        {
            (Returns, _sharesReturns) = (_sharesReturns ? [.. Returns] : Returns, false);
            _outlook.AddSales(Returns, day, sold - demand);
        }

        Net += Math.Max(0, Returns[day]) - (_demandWaits ? demand : sold);
        return demand - sold;
    }

    /// <summary>Rounds the waiting demand to whole units, so that a trickle does not call for an order.</summary>
    public void RoundWaiting() => Net = _demandWaits && Net < 0 ? Math.Round(Net) : Net;

    /// <summary>Returns the stock that serves a period. A return helps only with the demand after it.</summary>
    public double GetNeed(int first, int end)
    {
        var (need, taken) = (0.0, 0.0);
        for (var day = first; day < Math.Min(end, _demand.Length); day++)
        {
            taken += _demand[day];
            need = Math.Max(need, taken);
            taken -= Returns[day];
        }

        return need;
    }
}
