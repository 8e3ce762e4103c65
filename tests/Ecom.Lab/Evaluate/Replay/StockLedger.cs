namespace Ecom.Lab.Evaluate.Replay;

/// <summary>Simulates the stock of one product day by day. Unmet demand is lost.</summary>
/// <param name="leadTime">Whole days between the evening of an order and the morning on which it is on sale.</param>
/// <param name="stock">Units on hand at the start.</param>
internal sealed class StockLedger(int leadTime, double stock)
{
    private readonly Queue<(int Day, int Units)> _onOrder = [];
    private bool _ranOut;

    /// <summary>Units on hand.</summary>
    public double OnHand { get; private set; } = stock;

    /// <summary>The units on hand and on order.</summary>
    public double Position => OnHand + _onOrder.Sum(order => order.Units);

    /// <summary>The open orders with their days of arrival.</summary>
    public IEnumerable<(int Day, int Units)> OnOrder => _onOrder;

    /// <summary>The sum of each evening's units on hand.</summary>
    public double UnitDays { get; private set; }

    /// <summary>The units of lost sales.</summary>
    public double Lost { get; private set; }

    /// <summary>Orders placed.</summary>
    public int Orders { get; private set; }

    /// <summary>The units in those orders.</summary>
    public long Bought { get; private set; }

    /// <summary>The number of orders delivered.</summary>
    public int Deliveries { get; private set; }

    /// <summary>The number of deliveries with no lost sales since the previous one.</summary>
    public int Lasted { get; private set; }

    /// <summary>Simulates a day: due deliveries arrive first, and then demand is served.</summary>
    /// <returns>Units sold; null if there were none to sell.</returns>
    public double? SimulateDay(int day, double demand)
    {
        while (_onOrder.TryPeek(out var next) && next.Day <= day)
        {
            OnHand += _onOrder.Dequeue().Units;
            Deliveries++;
            Lasted += _ranOut ? 0 : 1;
            _ranOut = false;
        }

        if (OnHand <= 0)
        {
            Lose(demand);
            return null;
        }

        var sold = Math.Min(OnHand, demand);
        OnHand -= sold;
        UnitDays += OnHand;
        Lose(demand - sold);
        return sold;
    }

    /// <summary>Puts returned units back on sale.</summary>
    public void Restock(int units) => OnHand += units;

    /// <summary>Orders in the evening of a day; 0 units are no order.</summary>
    public void Order(int day, int units)
    {
        if (units > 0)
        {
            _onOrder.Enqueue((day + leadTime + 1, units));
            Orders++;
            Bought += units;
        }
    }

    /// <summary>Starts counting again, with the same stock and open orders.</summary>
    public void ResetCounters() => (UnitDays, Lost, Orders, Bought, Deliveries, Lasted) = (0, 0, 0, 0, 0, 0);

    private void Lose(double units)
    {
        Lost += units;
        _ranOut |= units > 0;
    }
}
