using Ecom.Algorithms.Inventory;

namespace Ecom.UnitTests.Algorithms.Inventory;

public sealed class LeadTimeDemandTests
{
    [Fact]
    public void Bursty_demand_is_higher_after_a_sold_unit_than_after_an_average_day()
    {
        // Four units together every ten days: three more follow the first unit, and none the last.
        double[] series = [.. Enumerable.Range(0, 100).Select(day => day % 10 == 5 ? 4.0 : 0)];

        var after = LeadTimeDemand.Estimate(series, leadTime: 4)!;

        Assert.Equal((1.5, 1.25, 1.6), (after.Mean, after.Variance, after.Usual));
    }

    [Fact]
    public void At_one_sale_a_day_each_unit_is_followed_by_the_lead_time_demand()
    {
        var after = LeadTimeDemand.Estimate([1, 1, 1, 1, 1, 1], leadTime: 3)!;

        Assert.Equal((3, 0, 3), (after.Mean, after.Variance, after.Usual));
        Assert.Null(LeadTimeDemand.Estimate([0, 0, 0, 1], leadTime: 3));
    }
}
