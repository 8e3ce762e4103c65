using Ecom.Lab.Bench;

namespace Ecom.UnitTests.Lab.Bench;

public sealed class GrowthBenchTests
{
    [Fact]
    public async Task The_first_turn_and_those_without_a_cost_do_not_count()
    {
        var costs = new Queue<double>([9_000, -400, -51, 0, 810, 2_900, 790, -330, 800, 40]);

        var turns = await GrowthBench.InTurnsAsync(
            () => Task.FromResult(500.0), () => Task.FromResult(costs.Dequeue()));

        Assert.Equal([810, 2_900, 790, 800, 40], turns.Select(turn => turn.Long));
    }

    [Fact]
    public async Task A_job_is_compared_in_the_turns_in_which_it_ended_in_both_systems()
    {
        var turn = 0;
        Task<IReadOnlyDictionary<string, double>> Jobs(params string[] names) =>
            Task.FromResult<IReadOnlyDictionary<string, double>>(names.ToDictionary(name => name, _ => turn * 1.0));

        var jobs = await GrowthBench.JobsInTurnsAsync(
            () => Jobs("quick", "slow", "endless"), () => ++turn == 3 ? Jobs("quick", "slow") : Jobs("quick"));

        Assert.Equal([2, 3, 4, 5, 6], jobs["quick"].Select(one => one.Long));
        Assert.Equal([new Turn(2, 3)], jobs["slow"]);
        Assert.Empty(jobs["endless"]);
    }
}
