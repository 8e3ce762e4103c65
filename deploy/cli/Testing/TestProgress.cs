using System.Text.RegularExpressions;

namespace Ecom.Cli.Testing;

/// <summary>Counts the results that <c>dotnet test</c> prints, and names each failed test at once.</summary>
internal sealed partial class TestProgress(Action<string> write)
{
    private int _finished;
    private int _failed;

    /// <summary>Takes a line of output, from any thread.</summary>
    public void Read(string line)
    {
        if (Result().Match(line) is not { Success: true } result)
        {
            return;
        }

        Interlocked.Increment(ref _finished);
        if (result.Groups[1].Value != "Passed")
        {
            Interlocked.Increment(ref _failed);
            write(line.Trim());
        }
    }

    /// <summary>Writes how far the run has come.</summary>
    public void Show(TimeSpan elapsed, int expected) => write(
        $"{(int)elapsed.TotalMinutes,3}:{elapsed.Seconds:00}  {_finished:N0} of {Math.Max(expected, _finished):N0} "
        + (_failed == 0 ? "tests done" : $"tests done, of which {_failed:N0} failed"));

    [GeneratedRegex(@"^  (Passed|Failed|Skipped) Ecom\.")]
    private static partial Regex Result();
}
