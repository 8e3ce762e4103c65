using Ecom.Lab.Bench;

namespace Ecom.UnitTests.Lab.Bench;

public sealed class GrowthCostsTests
{
    [Fact]
    public void Each_row_is_held_against_the_bar()
    {
        var few = Costs(read: 100, page: 100, job: 5);
        var many = Costs(read: 110, page: 130, job: 50);

        var result = many.ToResult(few, many.NoticedJobs(few));

        Assert.Equal(
            [("readGrowth", 1.1, true), ("pageGrowth", 1.3, false), ("lists growth", 2.5, false)],
            result.Targets.Select(row => (row.Key, result.Metrics[row.Key], row.Value.Meets(result.Metrics[row.Key]))));
        Assert.Equal(result.Metrics.Keys, few.ToResult(few, many.NoticedJobs(few)).Metrics.Keys);
    }

    [Fact]
    public void A_job_that_ran_in_one_system_only_is_not_compared()
    {
        var few = Costs(read: 100, page: 100, job: 5) with { JobMilliseconds = new Dictionary<string, double>() };

        Assert.Empty(Costs(read: 100, page: 100, job: 50).NoticedJobs(few));
    }

    private static GrowthCosts Costs(double read, double page, double job) => new(
        0,
        1,
        new Dictionary<string, double> { ["read"] = read, ["page"] = page },
        new Dictionary<string, double> { ["lists"] = job });
}
