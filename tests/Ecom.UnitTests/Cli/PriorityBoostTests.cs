using System.Diagnostics;
using Ecom.Cli.Infrastructure;

namespace Ecom.UnitTests.Cli;

public sealed class PriorityBoostTests
{
    [Fact]
    public async Task A_process_and_its_session_get_a_temporary_priority_boost_where_permitted()
    {
        var start = new ProcessStartInfo("setsid", ["sh", "-c", "nice -n -1 nice 2>/dev/null; exec cat"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start)!;
        var isPermitted = await process.StandardOutput.ReadLineAsync() == "-1";

        using (new PriorityBoost(process.Id))
        {
            AssertNiceness(process, isPermitted ? "-11" : "0");
        }

        AssertNiceness(process, "0");
        process.StandardInput.Close();
        await process.WaitForExitAsync();
        Assert.Null(Record.Exception(() => new PriorityBoost(process.Id).Dispose()));
    }

    private static void AssertNiceness(Process process, string expected)
    {
        Assert.Equal(expected, File.ReadAllText($"/proc/{process.Id}/stat").Split(' ')[18]);
        if (File.Exists("/proc/self/autogroup"))
        {
            Assert.Equal(expected, File.ReadAllText($"/proc/{process.Id}/autogroup").Split(' ')[^1].Trim());
        }
    }
}
