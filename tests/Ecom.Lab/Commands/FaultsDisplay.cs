using System.Globalization;
using Ecom.Cli.Commands;
using Ecom.Lab.Bench;
using Ecom.Lab.Bench.Faults;
using Spectre.Console;

namespace Ecom.Lab.Commands;

/// <summary>Formats the result of a fault injection run for the terminal and as a benchmark result.</summary>
internal static class FaultsDisplay
{
    private const int TargetSeconds = 30;

    public static void Show(FaultReport result)
    {
        var faults = new Table().Border(TableBorder.Rounded).AddColumns("fault", "serves after s", "recovered, s", "");
        foreach (var fault in result.Faults)
        {
            var note = fault.Failure ?? (fault.Seconds > TargetSeconds ? $"over the target of {TargetSeconds} s" : "");
            faults.AddRow(fault.Fault, Number(fault.Seconds), Number(fault.RecoveredSeconds), Markup.Escape(note));
        }

        AnsiConsole.Write(faults);
        var counts = new Table().Border(TableBorder.Rounded).AddColumns([.. result.Findings.Counts.Keys]);
        counts.AddRow([.. result.Findings.Counts.Values.Select(count => Number(count))]);
        AnsiConsole.Write(counts);
        if (result.Comparison is { } comparison)
        {
            Terminal.Write(string.Create(
                CultureInfo.InvariantCulture,
                $"{comparison.Changed:N0} of {comparison.Payments:N0} decisions differ from a clean run "
                + $"({comparison.Degraded:N0} of them marked degraded), "
                + $"{comparison.MaxChanged:N0} of the others may differ"));
        }

        foreach (var line in result.Findings.Lines.Concat(result.Comparison?.Lines ?? []))
        {
            Terminal.Write(line);
        }

        Terminal.Write(string.Create(
            CultureInfo.InvariantCulture,
            $"{result.Events:N0} events, {result.Rejected:N0} correctly rejected, {result.Retries:N0} requests "
            + $"sent again, {result.Messages:N0} bus messages repeated, {result.Seconds:N0} s"));
    }

    public static BenchResult ToBench(FaultReport result) => new()
    {
        Bench = "faults",
        Metrics = result.Findings.Counts
            .ToDictionary(count => count.Key, count => (double)count.Value)
            .Concat(result.Faults.Select(fault => KeyValuePair.Create($"{fault.Fault}Seconds", fault.Seconds)))
            .Concat(result.Faults.Select(
                fault => KeyValuePair.Create($"{fault.Fault}WholeSeconds", fault.RecoveredSeconds)))
            .Concat(ComparisonMetrics(result.Comparison))
            .Append(KeyValuePair.Create("events", (double)result.Events))
            .Append(KeyValuePair.Create("busMessages", (double)result.Messages))
            .Append(KeyValuePair.Create("seconds", Math.Round(result.Seconds)))
            .ToDictionary(),
        Yardstick = new Dictionary<string, double>(),
        Ratio = 0,
        Targets = result.Faults
            .Select(fault => KeyValuePair.Create(
                $"{fault.Fault}Seconds", new BenchTarget(TargetSeconds, 15, AtLeast: false)))
            .Concat(ComparisonTargets(result.Comparison))
            .ToDictionary(),
        Notes = result.Findings.Lines,
    };

    private static IEnumerable<KeyValuePair<string, double>> ComparisonMetrics(DecisionComparison? comparison) =>
        comparison is null
            ? []
            :
            [
                new("decisionsChanged", comparison.Changed),
                new("decisionsChangedDegraded", comparison.Degraded),
                new("decisionsCompared", comparison.Payments),
            ];

    private static IEnumerable<KeyValuePair<string, BenchTarget>> ComparisonTargets(DecisionComparison? comparison) =>
        comparison is null
            ? []
            : [new("decisionsChanged", new BenchTarget(comparison.MaxChanged, comparison.MaxChanged, AtLeast: false))];

    private static string Number(double value) => value.ToString("#,0.#", CultureInfo.InvariantCulture);
}
