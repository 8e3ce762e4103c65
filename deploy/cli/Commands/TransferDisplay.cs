using System.Diagnostics;
using System.Globalization;
using Ecom.Import.Sending;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary>Shows the progress and the result of a transfer.</summary>
internal static class TransferDisplay
{
    private static readonly TimeSpan _lineInterval = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Runs a transfer. Shows a progress bar on a terminal, plain lines elsewhere, and nothing for JSON output.
    /// </summary>
    public static async Task<ImportReport> RunAsync(
        bool silent, Func<Action<string, int, int>, Task<ImportReport>> transfer)
    {
        if (silent)
        {
            return await transfer((_, _, _) => { });
        }

        return AnsiConsole.Profile.Capabilities.Interactive
            ? await RunWithBarAsync(transfer)
            : await RunWithLinesAsync(transfer);
    }

    /// <returns>The exit code: 0 if everything is accounted for.</returns>
    public static int Show(ImportReport report, bool json)
    {
        Terminal.Show(report, json, () =>
        {
            AnsiConsole.Write(ReportTable.Create(report));
            var seconds = report.Seconds.ToString("0.0", CultureInfo.InvariantCulture);
            AnsiConsole.MarkupLineInterpolated($"{report.Source}: {seconds} s, {report.EventsPerSecond:N0} events/s");
            if (report.ShiftDays != 0)
            {
                AnsiConsole.MarkupLineInterpolated($"All dates were moved by {report.ShiftDays:+0;-0} days.");
            }
        });
        return report.AddsUp ? 0 : 1;
    }

    private static Task<ImportReport> RunWithBarAsync(Func<Action<string, int, int>, Task<ImportReport>> transfer) =>
        AnsiConsole.Progress()
            .Columns(new TaskDescriptionColumn(), new ProgressBarColumn(), new PercentageColumn(),
                new RemainingTimeColumn(), new SpinnerColumn())
            .StartAsync(async display =>
            {
                var bar = display.AddTask("Starting").IsIndeterminate();
                var watch = Stopwatch.StartNew();
                var first = 0;
                return await transfer((stage, sent, all) =>
                {
                    if (sent == 0 || all == 0)
                    {
                        bar.Description = stage;
                        watch.Restart();
                        return;
                    }

                    // A resumed import starts in the middle, so measure its rate from there.
                    first = first == 0 ? sent : first;
                    var rate = (sent - first) / Math.Max(0.001, watch.Elapsed.TotalSeconds);
                    bar.IsIndeterminate(false).MaxValue(all).Value(sent);
                    bar.Description = $"{stage} {sent:N0} / {all:N0} ({rate:N0}/s)";
                });
            });

    private static async Task<ImportReport> RunWithLinesAsync(
        Func<Action<string, int, int>, Task<ImportReport>> transfer)
    {
        var watch = Stopwatch.StartNew();
        var last = TimeSpan.MinValue;
        var lastStage = "";
        return await transfer((stage, sent, all) =>
        {
            if (stage != lastStage || watch.Elapsed - last > _lineInterval || (sent == all && all > 0))
            {
                (lastStage, last) = (stage, watch.Elapsed);
                var counts = all > 0 ? $" {sent:N0} of {all:N0}" : "";
                AnsiConsole.MarkupLineInterpolated($"{stage}{counts}");
            }
        });
    }
}
