using System.CommandLine;
using System.Globalization;
using Ecom.Cli.Infrastructure;
using Npgsql;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary>Runs commands and writes their console output.</summary>
internal static class Terminal
{
    /// <summary>Runs the command given by the arguments and reports failures.</summary>
    /// <returns>Exit code of the program.</returns>
    public static async Task<int> InvokeAsync(Command root, string[] args)
    {
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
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
            var message = ComposeContainer.IsCurrent ? ComposeContainer.AddPathHint(failure.Message) : failure.Message;
            AnsiConsole.MarkupLineInterpolated($"[red]{message}[/]");
            return 1;
        }
        catch (NpgsqlException failure) when (PostgresAddress.DescribeTlsFailure(failure) is { } reason)
        {
            AnsiConsole.MarkupLineInterpolated($"[red]{reason}. Run ./ecom doctor for the details.[/]");
            return 1;
        }
        catch (OperationCanceledException)
        {
            AnsiConsole.WriteLine("Interrupted.");
            return 130;
        }
    }

    /// <summary>
    /// Runs a long operation, printing one line per step and showing a spinner on interactive terminals.
    /// </summary>
    public static async Task RunAsync(string title, Func<Action<string>, Task> work)
    {
        var outputLock = new Lock();
        if (!AnsiConsole.Profile.Capabilities.Interactive)
        {
            await work(Report);
            return;
        }

        await AnsiConsole.Status().StartAsync(Markup.Escape(title), _ => work(Report));

        // Steps are reported from several threads.
        void Report(string step)
        {
            lock (outputLock)
            {
                AnsiConsole.MarkupLineInterpolated($"[green]·[/] {step}");
            }
        }
    }

    /// <summary>Runs a long operation that has a result. A silent one prints nothing, for JSON output.</summary>
    public static async Task<T> RunAsync<T>(string title, Func<Action<string>, Task<T>> work, bool silent = false)
    {
        T result = default!;
        await (silent ? WorkAsync(_ => { }) : RunAsync(title, WorkAsync));
        return result;

        async Task WorkAsync(Action<string> report) => result = await work(report);
    }

    /// <summary>Writes a result as JSON, or else shows it for people.</summary>
    public static void Show<T>(T result, bool json, Action show)
    {
        if (json)
        {
            Write(IndentedJson.Write(result));
        }
        else
        {
            show();
        }
    }

    /// <summary>Writes a line without markup or wrapping.</summary>
    public static void Write(string line) => AnsiConsole.Profile.Out.Writer.WriteLine(line);
}
