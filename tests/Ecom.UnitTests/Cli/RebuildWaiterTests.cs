using Ecom.Cli.Backup;
using Ecom.Cli.Demo;

namespace Ecom.UnitTests.Cli;

[Trait("Category", "Slow")]
public sealed class RebuildWaiterTests
{
    private readonly List<string> _lines = [];

    [Fact]
    public async Task A_refill_is_waited_for_as_long_as_it_makes_progress()
    {
        await using var system = new ScriptedSystem { Checks = Progress(0) };
        using var client = new SystemClient(await system.StartAsync());

        await new RebuildWaiter(client, TimeSpan.Zero).WaitAsync(
            line =>
            {
                _lines.Add(line);
                system.Checks = _lines.Count < 200 ? Progress(_lines.Count) : [];
            },
            default);

        Assert.Equal(Enumerable.Range(0, 200).Select(done => $"recommendation: {done} done"), _lines);
    }

    [Fact]
    public async Task A_stuck_or_unavailable_service_is_reported_and_the_wait_ends()
    {
        await using var system = new ScriptedSystem { Checks = Progress(5) };
        using var client = new SystemClient(await system.StartAsync(absent: "profiling"));

        await new RebuildWaiter(client, TimeSpan.Zero).WaitAsync(_lines.Add, default);

        Assert.Equal(
            [
                "recommendation: 5 done",
                "recommendation shows no progress; not waiting any longer. See ./ecom logs recommendation",
                "profiling: does not answer",
                "profiling shows no progress; not waiting any longer. See ./ecom logs profiling",
                "analytics: 5 done",
                "analytics shows no progress; not waiting any longer. See ./ecom logs analytics",
            ],
            _lines);
    }

    private static object[] Progress(int done) => [new { name = "rebuild", description = $"{done} done" }];
}
