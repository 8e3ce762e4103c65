using Ecom.Lab.Bench;

namespace Ecom.UnitTests.Lab.Bench;

public sealed class GrowthCostsTests
{
    [Fact]
    public void Each_row_is_compared_with_the_limit()
    {
        var results = Costs(read: [new(100, 110)], job: [new(5, 50)]).ToResults();

        var many = results[1];
        Assert.Equal(
            [("readGrowth", 1.1, true), ("lists growth", 2.5, false)],
            many.Targets.Select(row => (row.Key, many.Metrics[row.Key], row.Value.Meets(many.Metrics[row.Key]))));
        Assert.Equal(many.Metrics.Keys, results[0].Metrics.Keys);
        Assert.Equal(1, results[0].Metrics["lists growth"]);
    }

    [Fact]
    public void A_machine_that_slows_down_is_not_mistaken_for_growth()
    {
        Turn[] turns = [new(100, 100), new(100, 100), new(100, 200), new(200, 200), new(200, 200)];

        Assert.Equal(1, Costs(turns, job: turns).ToResults()[1].Metrics["readGrowth"]);
    }

    [Fact]
    public void A_job_that_could_not_be_compared_is_named()
    {
        var result = Costs(read: [new(100, 100)], job: []).ToResults()[1];

        Assert.DoesNotContain("lists growth", result.Metrics.Keys);
        Assert.Contains("Not compared: lists did not end within a turn in both systems.", result.Notes);
    }

    private static GrowthCosts Costs(Turn[] read, Turn[] job) => new()
    {
        Facts = new Dictionary<string, Turn>(),
        BarePerSecond = new(1, 1),
        Microseconds = new Dictionary<string, IReadOnlyList<Turn>> { ["read"] = read },
        JobMilliseconds = new Dictionary<string, IReadOnlyList<Turn>> { ["lists"] = job },
    };
}
