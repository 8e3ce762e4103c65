using Ecom.Algorithms.Inventory;

namespace Ecom.UnitTests.Algorithms.Inventory;

public sealed class SoldAfterUnitsTests
{
    [Fact]
    public void What_sells_in_bursts_sells_more_after_a_unit_than_after_any_day()
    {
        // Four units together every ten days: three more follow the first unit, and none the last.
        double[] series = [.. Enumerable.Range(0, 100).Select(day => day % 10 == 5 ? 4.0 : 0)];

        var after = SoldAfterUnits.In(series, leadTime: 4)!;

        Assert.Equal((1.5, 1.25, 1.6), (after.Mean, after.Variance, after.Usual));
    }

    [Fact]
    public void Of_what_sells_one_a_day_a_lead_time_follows_each()
    {
        var after = SoldAfterUnits.In([1, 1, 1, 1, 1, 1], leadTime: 3)!;

        Assert.Equal((3, 0, 3), (after.Mean, after.Variance, after.Usual));
        Assert.Null(SoldAfterUnits.In([0, 0, 0, 1], leadTime: 3));
    }
}
