using Ecom.Forecasting.Algorithms.Inventory;

namespace Ecom.UnitTests.Algorithms.Inventory;

/// <summary>Worked examples of Snyder and Shen, "Fundamentals of supply chain theory", as published.</summary>
public sealed class EconomicOrderTests
{
    [Fact]
    public void The_economic_order_is_that_of_the_textbook()
    {
        Assert.Equal(304.0467800264368, EconomicOrder.Solve(8, 0.225, 1_300));
        Assert.Throws<ArgumentOutOfRangeException>(() => EconomicOrder.Solve(8, 0, 1_300));
    }
}
