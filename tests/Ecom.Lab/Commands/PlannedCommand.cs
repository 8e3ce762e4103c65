using System.CommandLine;
using Ecom.Algorithms.Numerics;
using Ecom.Lab.Evaluate;
using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom evaluate planned</c></summary>
internal static class PlannedCommand
{
    public static Command Create()
    {
        var series = new Option<FileInfo>("--series")
        {
            Description = "What was sold, with what was planned: a header with 'unique_id', then lines.",
            Required = true,
        };
        var columns = new PlannedOptions("price");
        var horizon = new Option<int>("--horizon")
        {
            Description = "Last periods, each forecast from the one before.",
            DefaultValueFactory = _ => 20,
        };
        var json = new Option<FileInfo?>("--json") { Description = "Also write the result to this file." };
        var command = new Command("planned", "Forecasts series whose coming prices and promotions are known.")
        {
            series, horizon, json,
        };
        columns.AddTo(command);
        command.SetAction((parsed, cancellation) => Task.Run(
            () =>
            {
                var file = parsed.GetValue(series)!;
                var all = columns.Read(parsed, file);
                var result = new PlannedEvaluation(file.Name, all, parsed.GetValue(horizon), cancellation).Run();
                EvaluationReport.Print(result);
                if (parsed.GetValue(json) is { } target)
                {
                    EvaluationReport.Write(target, "planned", result, 1, 1, MatrixBenchmark.MeasureGigaflops(1));
                }

                return 0;
            },
            cancellation));
        return command;
    }
}
