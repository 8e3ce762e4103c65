using Ecom.Lab.Bench;

namespace Ecom.UnitTests.Lab.Bench;

public sealed class GrowthCostsTests
{
    [Fact]
    public void Each_row_is_held_against_the_bar()
    {
        var few = Costs(read: 100, page: 100, job: 5);
        var many = Costs(read: 110, page: 130, job: 50);

        var result = many.ToResult(1_000, few, many.NoticedJobs());

        Assert.Equal(
            [("readGrowth", 1.1, true), ("pageGrowth", 1.3, false), ("lists growth", 2.5, false)],
            result.Targets.Select(row => (row.Key, result.Metrics[row.Key], row.Value.Meets(result.Metrics[row.Key]))));
        Assert.Equal(result.Metrics.Keys, few.ToResult(10, few, many.NoticedJobs()).Metrics.Keys);
    }

    private static GrowthCosts Costs(double read, double page, double job) => new(
        0,
        1,
        new Dictionary<string, double> { ["read"] = read, ["page"] = page },
        new Dictionary<string, double> { ["lists"] = job });
}
