using System.CommandLine;
using Ecom.Algorithms.Numerics;
using Ecom.Cli.Commands;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Lab.Evaluate;
using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom evaluate inventory</c></summary>
internal static class InventoryCommand
{
    private const int MaxHorizon = 10_000;
    private const int MinHistory = 52;

    public static Command Create()
    {
        var series = new Option<FileInfo>("--series")
        {
            Description = "Units that products sold, a header and lines 'unique_id,t,y' (may be gzipped).",
            Required = true,
        };
        var horizon = new Option<int>("--horizon")
        {
            Description = "The number of final periods to replay.",
            DefaultValueFactory = _ => 12,
        };
        horizon.Validators.Refuse(
            result => result.GetValueOrDefault<int>() is < 1 or > MaxHorizon, $"--horizon must be 1 to {MaxHorizon}.");
        var columns = new PlannedOptions(null);
        var json = new Option<FileInfo?>("--json") { Description = "Also write the result to this file." };
        var command = new Command("inventory", "Replays past sales and reports the inventory cost: for slow "
            + "sellers, or with --planned where prices and promotions are known.")
        {
            series, horizon, json,
        };
        columns.AddTo(command);
        command.SetAction(parsed =>
        {
            var file = parsed.GetValue(series)!;
            var periods = parsed.GetValue(horizon);
            var result = columns.GetPlanned(parsed).Length > 0
                ? EvaluatePlanned(file, columns.Read(parsed, file), periods)
                : EvaluateSlow(file, periods);
            EvaluationReport.Print(result);
            if (parsed.GetValue(json) is { } target)
            {
                EvaluationReport.Write(target, "inventory", result, 1, 0, MatrixBenchmark.MeasureGigaflops(1));
            }

            return 0;
        });
        return command;
    }

    private static EvaluationResult EvaluateSlow(FileInfo file, int horizon)
    {
        var series = SlowEvaluation.Complete(SeriesFile.Read(file, horizon, season: 1));
        var demand = SlowDemand.Learn(series.Select(one => one.History), horizon);
        double[][] units = [.. series.Select(one => (double[])[.. one.History, .. one.Future])];
        return new InventoryEvaluation(file.Name, units, horizon).Run(
            "slow-demand",
            "for slow sellers",
            (product, now) => demand.Quantile(
                units[product].AsSpan(0, now), InventoryEvaluation.Level, InventoryEvaluation.Protected));
    }

    // A year of weekly data is needed to establish the usual level.
    private static EvaluationResult EvaluatePlanned(FileInfo file, IReadOnlyList<PlannedSeries> all, int horizon)
    {
        PlannedSeries[] series = [.. all.Where(one => one.Units.Length >= MinHistory + horizon)];
        if (series.Length == 0)
        {
            throw new SetupException($"{file.Name}: no series has {MinHistory} periods before the last {horizon}.");
        }

        var orders = new PlannedOrders(
            series, series.Max(one => one.Periods[^1]) - horizon, InventoryEvaluation.Level);
        return new InventoryEvaluation(file.Name, [.. series.Select(one => one.Units)], horizon).Run(
            "planned", "where prices and promotions are known", orders.GetLevel);
    }
}
