using Ecom.Cli.Testing;

namespace Ecom.UnitTests.Cli;

public sealed class TestProgressTests
{
    [Fact]
    public void Results_are_counted_and_only_failures_are_named()
    {
        var lines = new List<string>();
        var progress = new TestProgress("Ecom.UnitTests", expected: 1_200, lines.Add);

        progress.Read("  Passed Ecom.UnitTests.A.One [1 ms]");
        progress.Read("  Failed to connect to Redis");
        progress.Read("  Failed Ecom.UnitTests.A.Two [2 s]");

        Assert.Equal(["Failed Ecom.UnitTests.A.Two [2 s]"], lines);
        Assert.Equal("Ecom.UnitTests 2 of 1,200 (1 failed)", $"{progress}");
    }
}
