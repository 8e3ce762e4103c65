using System.CommandLine;
using Ecom.Algorithms.Numerics;
using Ecom.Lab.Evaluate;
using Ecom.Lab.Evaluate.Forecast;
using Ecom.Simulator;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom evaluate prices</c></summary>
internal static class PricesCommand
{
    // The date is arbitrary but fixed, so that a seed always gives the same results.
    private static readonly DateOnly _lastDay = new(2026, 6, 30);

    public static Command Create()
    {
        var seed = new Option<int>("--seed")
        {
            Description = "Seed of the simulated shop.",
            DefaultValueFactory = _ => 1,
        };
        var series = new Option<FileInfo?>("--series")
        {
            Description = "Instead of a simulated shop: what was sold at which prices, a header with 'unique_id', then "
                + "lines. Says what each column of --planned does to sales.",
        };
        var columns = new PlannedOptions("price");
        var json = new Option<FileInfo?>("--json") { Description = "Also write the result to this file." };
        var command = new Command("prices", "Compares what is learnt of prices and promotions with the truth of an "
            + "invented shop.")
        {
            seed, series, json,
        };
        columns.AddTo(command);
        command.SetAction(parsed =>
        {
            var result = parsed.GetValue(series) is { } file
                ? new EffectsEvaluation(file.Name, columns.GetPlanned(parsed), columns.Read(parsed, file)).Run()
                : new PricesEvaluation(
                    PricedShop.Generate(new PricedShopOptions { Seed = parsed.GetValue(seed) }, _lastDay),
                    $"simulated shop {parsed.GetValue(seed)}").Run();
            EvaluationReport.Print(result);
            if (parsed.GetValue(json) is { } target)
            {
                EvaluationReport.Write(
                    target, "prices", result, 1, parsed.GetValue(seed), MatrixBenchmark.MeasureGigaflops(1));
            }

            return 0;
        });
        return command;
    }
}
