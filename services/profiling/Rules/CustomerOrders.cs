using Ecom.Profiling.Algorithms.Association;

namespace Ecom.Profiling.Rules;

/// <summary>Orders grouped by customer, in chronological order. Guest orders are excluded.</summary>
internal sealed class CustomerOrders
{
    private const int Days = 30;

    private readonly (DateTimeOffset At, int[] Products)[][] _customers;

    private CustomerOrders((DateTimeOffset At, int[] Products)[][] customers) => _customers = customers;

    /// <param name="orders">The orders.</param>
    /// <param name="baskets">The product indexes of each order.</param>
    public static CustomerOrders Create(IReadOnlyList<PlacedOrder> orders, int[][] baskets) => new(
    [
        .. orders.Zip(baskets).Where(order => order.First.CustomerId is not null)
            .GroupBy(
                order => order.First.CustomerId,
                order => (At: order.First.PlacedAt, Products: order.Second))
            .Select(customer => customer.OrderBy(order => order.At).ToArray()),
    ]);

    /// <summary>Returns all products that each customer bought.</summary>
    public IEnumerable<PairCase> ByCustomer() => _customers
        .Select(orders => orders.SelectMany(order => order.Products).Distinct().ToArray())
        .Select(products => new PairCase(products, products));

    /// <summary>
    /// Returns each order with the products that its customer bought in the next 30 days. Orders less than 30 days old
    /// are excluded, because they would bias the counts downwards.
    /// </summary>
    public IEnumerable<PairCase> Later()
    {
        if (_customers.Length == 0)
        {
            return [];
        }

        var cutoff = _customers.Max(orders => orders[^1].At).AddDays(-Days);
        return _customers.SelectMany(orders => orders.Where(order => order.At <= cutoff).Select(order => new PairCase(
            order.Products,
            [
                .. orders.SkipWhile(next => next.At <= order.At)
                    .TakeWhile(next => next.At <= order.At.AddDays(Days))
                    .SelectMany(next => next.Products).Distinct(),
            ])));
    }
}
