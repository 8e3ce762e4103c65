using Ecom.Lab.Bench;

namespace Ecom.UnitTests.Lab.Bench;

public sealed class CostMeterTests
{
    [Fact]
    public async Task Work_in_the_background_neither_hides_nor_raises_a_cost()
    {
        var turns = new Queue<double>([-400, -51, 0, -330, 810, 2_900, 790, 800, 40, 820, 780]);

        Assert.Equal(800, await CostMeter.MedianAsync(() => Task.FromResult(turns.Dequeue())));
    }
}
