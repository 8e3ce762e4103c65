using System.Text.RegularExpressions;

namespace Ecom.Cli.Testing;

/// <summary>Counts the results that <c>dotnet test</c> prints, and names each failed test at once.</summary>
internal sealed partial class TestProgress(string project, int expected, Action<string> write)
{
    private int _finished;
    private int _failed;

    /// <summary>Takes a line of output.</summary>
    public void Read(string line)
    {
        if (Result().Match(line) is not { Success: true } result)
        {
            return;
        }

        _finished++;
        if (result.Groups[1].Value != "Passed")
        {
            _failed++;
            write(line.Trim());
        }
    }

    /// <summary>Says how far the run has come. Some theories reveal their cases only when they run.</summary>
    public override string ToString() => $"{project} {_finished:N0} of {Math.Max(expected, _finished):N0}"
        + (_failed == 0 ? "" : $" ({_failed:N0} failed)");

    [GeneratedRegex(@"^  (Passed|Failed|Skipped) Ecom\.")]
    private static partial Regex Result();
}
