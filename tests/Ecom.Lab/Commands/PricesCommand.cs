using System.CommandLine;
using Ecom.Algorithms.Numerics;
using Ecom.Lab.Evaluate;
using Ecom.Lab.Evaluate.Forecast;
using Ecom.Lab.Simulations;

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
            Description = "Instead of a simulated shop: a file of sales and prices, a header with 'unique_id', then "
                + "lines. Reports the effect of each --planned column on sales.",
        };
        var advice = new Option<bool>("--advice")
        {
            Description = "Check the price advice and its chance of a gain on ten simulated shops. With --sales, "
                + "count the advice.",
        };
        var fading = new Option<bool>("--fading")
        {
            Description = "With --sales: mark products down as their demand fades, and check the learnt elasticity.",
        };
        var columns = new PlannedOptions("price");
        var json = new Option<FileInfo?>("--json") { Description = "Also write the result to this file." };
        var command = new Command(
            "prices",
            "Compares learnt price and promotion effects with the true ones of an invented shop. With --sales, it "
            + "evaluates the price forecast, the advice or markdowns.")
        {
            seed, series, advice, fading, json,
        };
        columns.AddTo(command);
        SalesFile.AddTo(command);
        command.SetAction(async (parsed, cancellation) =>
        {
            if (parsed.GetValue(fading) && (!SalesFile.IsGiven(parsed) || parsed.GetValue(advice)))
            {
                throw new SetupException("--fading needs --sales, and cannot be used with --advice.");
            }

            if (SalesFile.IsGiven(parsed) && parsed.GetValue(series) is not null)
            {
                throw new SetupException("Use either --sales or --series.");
            }

            async Task<EvaluationResult> EvaluateAsync(ShopDemand shop) =>
                parsed.GetValue(fading) ? new FadingEvaluation(shop, parsed.GetValue(seed)).Run()
                : parsed.GetValue(advice) ? await new AdviceCounts(shop).RunAsync(cancellation)
                : new PriceForecastEvaluation(shop).Run();

            var result = parsed.GetValue(series) is { } file
                ? new EffectsEvaluation(file.Name, columns.GetPlanned(parsed), columns.Read(parsed, file)).Run()
                : SalesFile.IsGiven(parsed) ? await EvaluateAsync(SalesFile.Read(parsed))
                : parsed.GetValue(advice) ? new AdviceEvaluation(parsed.GetValue(seed), _lastDay).Run()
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
