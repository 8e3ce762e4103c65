namespace Ecom.Algorithms.Customers;

/// <summary>Totals of a customer's orders, which are added in the order of time.</summary>
internal struct OrderSums
{
    private const double Day = 86_400_000;

    private long _lastDay;

    public double Value { get; private set; }

    public double Greatest { get; private set; }

    public double Lines { get; private set; }

    public double Units { get; private set; }

    public int Days { get; private set; }

    public void Add(in CustomerOrder order)
    {
        var day = (long)(order.AtMs / Day) + 1;
        Days += day == _lastDay ? 0 : 1;
        _lastDay = day;
        Value += order.Value;
        Greatest = Math.Max(Greatest, order.Value);
        Lines += order.Lines;
        Units += order.Units;
    }
}
