using Ecom.Contracts.Orders;

namespace Ecom.Cli.Verify;

/// <summary>What an order, refund or cancellation adds to its day. The total is in minor units.</summary>
internal readonly record struct DayEntry(DateTimeOffset At, long Total, int Orders = 0, int Cancellations = 0);

/// <summary>Recounts the total sales in the log, independently of analytics.</summary>
internal sealed class OrderTotals
{
    private readonly Dictionary<string, Order> _orders = [];

    public IEnumerable<DayEntry> Entries => _orders.Values.Where(order => !order.IsBot).SelectMany(GetEntries);

    public void Add(OrderPlaced placed)
    {
        var order = Get(placed.OrderId);
        (order.Placed, order.IsBot) = (new(placed.PlacedAt, placed.Total.BaseAmount, Orders: 1), placed.Source.IsBot);
    }

    public void Add(OrderCancelled cancelled) => Get(cancelled.OrderId).CancelledAt ??= cancelled.CancelledAt;

    public void Add(OrderRefunded refund) =>
        Get(refund.OrderId ?? "").Refunds.Add(new(refund.RefundedAt, -refund.Total.BaseAmount));

    public void Remove(string orderId) => _orders.Remove(orderId);

    /// <summary>Returns a filter for the days whose sales the log still determines.</summary>
    public Func<DateOnly, bool> GetDayFilter(DateOnly? expiredBefore, Func<DateTimeOffset, DateOnly> getDay)
    {
        // What a refund or cancellation adds depends on its order, which may have expired.
        var uncertain = _orders.Where(order => order is { Key: not "", Value.Placed: null })
            .SelectMany(order => order.Value.Refunds.Select(refund => (DateTimeOffset?)refund.At)
                .Append(order.Value.CancelledAt))
            .OfType<DateTimeOffset>().Select(getDay).ToHashSet();
        return day => expiredBefore is null || (day > expiredBefore && !uncertain.Contains(day));
    }

    // A cancellation reverses what earlier refunds left, so later refunds add nothing.
    private static IEnumerable<DayEntry> GetEntries(Order order)
    {
        if (order.Placed is not { } placed)
        {
            return order.Refunds;
        }

        if (order.CancelledAt is not { } cancelledAt)
        {
            return [placed, .. order.Refunds];
        }

        DayEntry[] earlier = [placed, .. order.Refunds.Where(refund => refund.At < cancelledAt)];
        return [.. earlier, new(cancelledAt, -Math.Max(0, earlier.Sum(entry => entry.Total)), Cancellations: 1)];
    }

    private Order Get(string id) => _orders.TryGetValue(id, out var order) ? order : _orders[id] = new();

    private sealed class Order
    {
        public DayEntry? Placed { get; set; }

        public bool IsBot { get; set; }

        public DateTimeOffset? CancelledAt { get; set; }

        public List<DayEntry> Refunds { get; } = [];
    }
}
