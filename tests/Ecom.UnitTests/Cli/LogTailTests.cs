using Ecom.Cli.Infrastructure;

namespace Ecom.UnitTests.Cli;

public sealed class LogTailTests
{
    [Fact]
    public void A_long_stack_trace_does_not_hide_the_error()
    {
        const string Error = "Unhandled exception. ReviewAt must be between 0 and 1.";
        using var tree = new PlantedTree();
        var instance = new InstanceDirectory(tree.Root);
        Directory.CreateDirectory(instance.Logs);
        File.WriteAllLines(
            instance.GetLogPath("fraud"),
            [Error, .. Enumerable.Repeat("   at Ecom.Fraud.Program.Main()", 40), "Aborted"]);

        Assert.Equal($"{Error}\nAborted", instance.LogTail("fraud"));
    }
}
