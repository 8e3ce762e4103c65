using System.CommandLine;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary>How commands speak to their user.</summary>
internal static class Terminal
{
    /// <summary>Runs what the arguments say, and tells what goes wrong.</summary>
    /// <returns>Exit code of the program.</returns>
    public static async Task<int> InvokeAsync(Command root, string[] args)
    {
        // Wrapped lines of a pipe or a log file can be neither searched nor copied.
        if (Console.IsOutputRedirected)
        {
            AnsiConsole.Profile.Width = 500;
        }

        try
        {
            return await root.Parse(args).InvokeAsync(new InvocationConfiguration
            {
                EnableDefaultExceptionHandler = false,
                // After Ctrl-C a command still stops what it has started.
                ProcessTerminationTimeout = TimeSpan.FromMinutes(2),
            });
        }
        catch (SetupException failure)
        {
            AnsiConsole.MarkupLineInterpolated($"[red]{failure.Message}[/]");
            return 1;
        }
        catch (OperationCanceledException)
        {
            AnsiConsole.WriteLine("Interrupted.");
            return 130;
        }
    }

    /// <summary>
    /// Runs something that takes a while, with a line for each step and a sign of life on a terminal.
    /// </summary>
    public static async Task RunAsync(string title, Func<Action<string>, Task> work)
    {
        var sayLock = new Lock();
        if (!AnsiConsole.Profile.Capabilities.Interactive)
        {
            await work(Say);
            return;
        }

        await AnsiConsole.Status().StartAsync(Markup.Escape(title), _ => work(Say));

        // Steps are reported from several threads.
        void Say(string step)
        {
            lock (sayLock)
            {
                AnsiConsole.MarkupLineInterpolated($"[green]·[/] {step}");
            }
        }
    }

    /// <summary>A line as it is: no markup, no wrapping.</summary>
    public static void Write(string line) => AnsiConsole.Profile.Out.Writer.WriteLine(line);
}
