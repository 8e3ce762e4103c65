using Ecom.Api.Recommendation;
using Ecom.Recommendation.Rollouts;
using Xunit.Abstractions;

namespace Ecom.UnitTests.Recommendation;

/// <summary>The error rates of rollouts, with the real assignment and a decision after every click.</summary>
public sealed class RolloutAnalysisTests(ITestOutputHelper output)
{
    private const int Resamples = 1_000;

    private static readonly DateTimeOffset _start = DateTimeOffset.UnixEpoch;
    private static readonly Rollout _default = new()
    {
        Version = 2, PreviousVersion = 1, Share = 0.2, LossToDetect = 0.2, MaxHours = 168, StartedAt = _start,
    };

    [Theory]
    [InlineData(0.2, 0.2)]
    [InlineData(0.05, 0.5)]
    [InlineData(0.5, 0.2)]
    [Trait("Category", "Slow")]
    public void An_equally_good_version_is_rolled_back_within_the_false_alarm_rate(double share, double lossToDetect)
    {
        var ends = Simulate(_default with { Share = share, LossToDetect = lossToDetect }, loss: 0);

        Assert.InRange(ends.Count(end => end.State == "rolled-back"), 0, Resamples / 100);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void The_loss_to_detect_is_found_with_the_required_traffic_and_rarely_passes()
    {
        var required = RolloutAnalysis.GetRequiredClicked(0.2, 0.2);
        var ends = Simulate(_default, loss: 0.2);

        Assert.InRange(ends.Count(end => end.State == "rolled-back" && end.Clicked <= required), 800, 900);

        // The bound of 50 is nearly exact, so this allows two standard deviations of sampling error.
        Assert.InRange(ends.Count(end => end.State == "completed"), 0, 64);
    }

    [Theory]
    [InlineData(0.5, 200)]
    [InlineData(1, 47)]
    public void A_larger_loss_is_found_much_sooner(double loss, int maxMedian)
    {
        var ends = Simulate(_default, loss);

        Assert.All(ends, end => Assert.Equal("rolled-back", end.State));
        Assert.InRange(ends[Resamples / 2].Clicked, 1, maxMedian);
    }

    [Theory]
    [InlineData(23, 2, 8, null)]
    [InlineData(24, 2, 8, "There was too little traffic to tell: 10 of the required 2,641")]
    [InlineData(24, 0, 0, "There was too little traffic to tell: 0 of")]
    [InlineData(24, 0, 10, null)]
    [InlineData(24, 40, 160, null)]
    [InlineData(168, 0, 10, null)]
    [InlineData(504, 0, 10, "There was too little traffic")]
    [InlineData(168, 555, 2_445, "The test was undecided after 168 h")]
    public void An_undecided_rollout_ends_at_its_deadline_or_when_traffic_is_far_too_low(
        int hours, int clicked, int previousClicked, string? verdict)
    {
        var end = RolloutAnalysis.Decide(
            _default with { Clicked = clicked, PreviousClicked = previousClicked }, _start.AddHours(hours));

        Assert.Equal(verdict is null ? null : "completed", end?.State);
        Assert.StartsWith(verdict ?? "", end?.Verdict ?? "", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(23, 0, null)]
    [InlineData(24, 0, "rolled-back")]
    [InlineData(168, 50, null)]
    [InlineData(528, 50, "rolled-back")]
    public void A_version_that_is_not_being_served_is_never_completed(int hours, int visitors, string? state)
    {
        var rollout = _default with { Visitors = visitors, Clicked = visitors };

        Assert.Equal(state, RolloutAnalysis.Decide(rollout, _start.AddHours(hours), isServed: false)?.State);
    }

    // Returns the ends of the resamples, with the fewest clicking visitors first.
    private (string State, long Clicked)[] Simulate(Rollout plan, double loss)
    {
        var random = new Random(1);
        var ends = Enumerable.Range(1, Resamples)
            .Select(number => Run(plan with { Number = number }, loss, random))
            .OrderBy(end => end.Clicked)
            .ToArray();
        var required = RolloutAnalysis.GetRequiredClicked(plan.Share, plan.LossToDetect);
        var stopped = Array.FindAll(ends, end => end.State == "rolled-back");
        output.WriteLine($"Loss {loss}: {stopped.Length} rolled back, {stopped.Count(end => end.Clicked <= required)} "
            + $"of them within {required} clicking visitors. The median rollout took {ends[Resamples / 2].Clicked}.");
        return ends;
    }

    private static (string State, long Clicked) Run(Rollout rollout, double loss, Random random)
    {
        for (var visitor = 0; ; visitor++)
        {
            // The click rate changes over time, as it does between day and night.
            var rate = visitor / 500 % 2 == 0 ? 0.3 : 0.05;
            var isNew = rollout.Assign(random.NextInt64()).IsNewVersion;
            if (random.NextDouble() >= rate * (isNew ? 1 - loss : 1))
            {
                continue;
            }

            rollout = isNew
                ? rollout with { Clicked = rollout.Clicked + 1 }
                : rollout with { PreviousClicked = rollout.PreviousClicked + 1 };
            if (RolloutAnalysis.Decide(rollout, _start) is var (state, _))
            {
                return (state, rollout.Clicked + rollout.PreviousClicked);
            }
        }
    }
}
