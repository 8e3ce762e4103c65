using Ecom.Lab.Bench.Faults;

namespace Ecom.UnitTests.Lab.Bench;

public sealed class FaultOutcomeTests
{
    [Fact]
    public void Rounds_give_medians_and_one_failure_is_not_hidden_by_them()
    {
        var medians = FaultOutcome.GetMedians(
        [
            Outcome("broker", 9), Outcome("redis", 1),
            Outcome("broker", 40) with { Failure = "too slow" }, Outcome("redis", 3),
            Outcome("broker", 12), Outcome("redis", 2),
        ]);

        Assert.Equal([Outcome("broker", 12) with { Failure = "too slow" }, Outcome("redis", 2)], medians);
    }

    private static FaultOutcome Outcome(string fault, double seconds) =>
        new() { Fault = fault, Seconds = seconds, RecoveredSeconds = seconds * 2 };
}
