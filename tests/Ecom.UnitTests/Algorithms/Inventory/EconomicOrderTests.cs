using Ecom.Forecasting.Algorithms.Inventory;

namespace Ecom.UnitTests.Algorithms.Inventory;

/// <summary>Worked examples of Snyder and Shen, "Fundamentals of supply chain theory", as published.</summary>
public sealed class EconomicOrderTests
{
    [Fact]
    public void The_economic_order_is_that_of_the_textbook()
    {
        var plain = EconomicOrder.Solve(8, 0.225, 1_300);
        Assert.Equal((304.0467800264368, 68.41052550594829), (plain.Quantity, plain.Cost));
        Assert.Equal(0, plain.ShortShare);

        var late = EconomicOrder.Solve(8, 0.225, 1_300, shortage: 5);
        Assert.Equal(310.81255515896464, late.Quantity, 1e-9);
        Assert.Equal(0.0430622009569378, late.ShortShare, 1e-12);
        Assert.Equal(66.92136355097325, late.Cost, 1e-9);
        Assert.Throws<ArgumentOutOfRangeException>(() => EconomicOrder.Solve(8, 0, 1_300));
    }
}
