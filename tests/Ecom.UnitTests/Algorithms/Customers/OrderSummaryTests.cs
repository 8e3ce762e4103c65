using Ecom.Algorithms.Customers;

namespace Ecom.UnitTests.Algorithms.Customers;

public sealed class OrderSummaryTests
{
    [Theory]
    [InlineData(50, 30, 3_000, 30)]
    [InlineData(1_515, 30, 3_000)]
    [InlineData(2_010, 3_000, 30, 3_000)]
    [InlineData(10, 0, 30, 0)]
    public void Only_a_single_outsized_order_among_several_is_capped(double mean, params int[] values)
    {
        var orders = values.Select((value, day) => new CustomerOrder(day * TimeSpan.MillisecondsPerDay, value, 1, 1));

        Assert.Equal(mean, OrderSummary.Create([.. orders], 9 * TimeSpan.MillisecondsPerDay)!.MeanValue);
    }
}
