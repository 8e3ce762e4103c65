using Ecom.Lab.Bench;

namespace Ecom.UnitTests.Lab.Bench;

public sealed class GrowthBenchTests
{
    [Fact]
    public async Task Work_in_the_background_neither_hides_nor_raises_a_cost()
    {
        var turns = new Queue<double>([9_000, -400, -51, 0, -330, 810, 2_900, 790, 800, 40, 820, 780]);

        var costs = await GrowthBench.InTurnsAsync(
            () => Task.FromResult(500.0), () => Task.FromResult(turns.Dequeue()));

        Assert.Equal((500, 800), costs);
    }

    [Fact]
    public async Task A_machine_that_slows_down_is_not_taken_for_growth()
    {
        var cost = 100.0;
        Task<double> Slower() => Task.FromResult(cost += 5);

        var (first, second) = await GrowthBench.InTurnsAsync(Slower, Slower);

        Assert.InRange(second / first, 1, 1.05);
    }
}
