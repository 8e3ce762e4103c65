using Ecom.Cli.Infrastructure;

namespace Ecom.UnitTests.Cli;

public sealed class InstanceProcessesTests
{
    [Fact]
    public void A_process_name_with_spaces_and_parentheses_does_not_shift_the_fields()
    {
        const string Stat = "4711 (a (bad) name) S 12 4711 4711 0 -1 4194560 1 0 0 0 5 6 0 0 20 0 1 0 98765 1 2 3";

        Assert.Equal((12, 98_765L), InstanceProcesses.ParseStat(Stat));
    }

    // In a container, process 2 is an ordinary one.
    [Theory]
    [InlineData("2 (kthreadd) S 0 0 0 0 -1 2129984 0", false)]
    [InlineData("9 (kworker/0:1) I 2 0 0 0 -1 69238880 0", false)]
    [InlineData("2 (dotnet) S 1 2 2 0 -1 4194560 0", true)]
    [InlineData("9 (redis-server) S 2 9 9 0 -1 4194560 0", true)]
    [InlineData("9 (redis-server) Z 1 9 9 0 -1 4227084 0", false)]
    public void Only_threads_of_the_kernel_and_ended_processes_are_skipped(string stat, bool isRead) =>
        Assert.Equal(isRead, InstanceProcesses.HasEnvironment(stat));
}
