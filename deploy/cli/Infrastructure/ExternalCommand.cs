using System.ComponentModel;
using System.Diagnostics;

namespace Ecom.Cli.Infrastructure;

/// <summary>
/// The exit code and output of a program. Standard output and error are interleaved in no fixed order.
/// </summary>
internal sealed record CommandResult(int ExitCode, string Output);

/// <summary>Runs an external program to completion.</summary>
internal static class ExternalCommand
{
    private const int LinesShownOnFailure = 15;

    public static Task<CommandResult> TryRunAsync(
        string program, IEnumerable<string> arguments, CancellationToken cancellation) =>
        TryRunAsync(new ProcessStartInfo(program, arguments), _ => { }, cancellation);

    /// <param name="start">The program and arguments. Its standard streams are redirected.</param>
    /// <param name="onLine">Called for each line as it is printed.</param>
    /// <param name="cancellation">Kills the program and its children.</param>
    public static async Task<CommandResult> TryRunAsync(
        ProcessStartInfo start, Action<string> onLine, CancellationToken cancellation)
    {
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        start.RedirectStandardInput = true;
        using var process = Start(start);
        process.StandardInput.Close();
        var lines = new List<string>();
        try
        {
            await foreach (var line in process.ReadAllLinesAsync(cancellation))
            {
                lines.Add(line.Content);
                onLine(line.Content);
            }

            await process.WaitForExitAsync(cancellation);
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync(CancellationToken.None);
            throw;
        }

        return new CommandResult(process.ExitCode, string.Join('\n', lines));
    }

    /// <exception cref="SetupException">The program returned a non-zero exit code.</exception>
    public static async Task<string> RunAsync(
        string program, IEnumerable<string> arguments, CancellationToken cancellation)
    {
        var words = arguments.ToArray();
        var result = await TryRunAsync(program, words, cancellation);
        return result.ExitCode == 0
            ? result.Output
            : throw new SetupException(
                $"{program} {string.Join(' ', words)} returned {result.ExitCode}:\n{Tail(result.Output)}");
    }

    public static string Tail(string text, int lines = LinesShownOnFailure) =>
        string.Join('\n', text.TrimEnd().Split('\n').TakeLast(lines));

    private static Process Start(ProcessStartInfo start)
    {
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception failure)
        {
            throw new SetupException($"Cannot start {start.FileName}: {failure.Message}", failure);
        }
    }
}
