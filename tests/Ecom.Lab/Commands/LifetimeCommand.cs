using System.CommandLine;
using Ecom.Algorithms.Numerics;
using Ecom.Lab.Evaluate;
using Ecom.Lab.Evaluate.Customers;
using Spectre.Console;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom evaluate lifetime</c></summary>
internal static class LifetimeCommand
{
    public static Command Create()
    {
        var log = new Option<FileInfo>("--log")
        {
            Description = "Purchases, lines 'customer date number value' or in the form of Online Retail (may be "
                + "gzipped).",
            Required = true,
        };
        var cut = new Option<DateOnly?>("--cut")
        {
            Description = "Last day that the models know; by default the middle of the file.",
        };
        var json = new Option<FileInfo?>("--json") { Description = "Also write the result to this file." };
        var command = new Command("lifetime", "Fits lifetime models and compares the purchases they expect with those "
            + "that came.")
        {
            log, cut, json,
        };
        command.SetAction(parsed =>
        {
            var file = parsed.GetRequiredValue(log);
            var result = new LifetimeEvaluation(
                file.Name, PurchaseFile.Read(file), text => AnsiConsole.MarkupLineInterpolated($"[grey]{text}[/]"))
                .Run(parsed.GetValue(cut));
            EvaluationReport.Print(result);
            if (parsed.GetValue(json) is { } target)
            {
                EvaluationReport.Write(target, "lifetime", result, 1, 0, MatrixBenchmark.MeasureGigaflops(1));
            }

            return 0;
        });
        return command;
    }
}
