using System.CommandLine;
using Ecom.Algorithms.Numerics;
using Ecom.Cli.Simulator;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Forecasting;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Lab.Evaluate;
using Ecom.Lab.Evaluate.Forecast;
using Ecom.Lab.Evaluate.Replay;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom evaluate quarter</c> and <c>./ecom evaluate year</c></summary>
internal static class ReplayCommand
{
    private static readonly ForecastingOptions _defaults = new();

    private static readonly Option<DateOnly?> _until = new("--until")
    {
        Description = "Last day of the replay; default the last one there is.",
    };

    private static readonly Option<double> _serviceLevel = new("--service-level")
    {
        Description = "Service level of the proposals.",
        DefaultValueFactory = _ => _defaults.ServiceLevel,
    };

    private static readonly Option<int> _products = new("--products")
    {
        Description = "A shop with more products is sampled evenly.",
        DefaultValueFactory = _ => 2_000,
    };

    private static readonly Option<int> _threads = new("--threads")
    {
        Description = "Threads; they never change a result.",
        DefaultValueFactory = _ => Environment.ProcessorCount,
    };

    private static readonly Option<int> _seed = new("--seed")
    {
        Description = "Seed of the simulated shop.",
        DefaultValueFactory = _ => 1,
    };

    private static readonly Option<FileInfo?> _json = new("--json")
    {
        Description = "Also write the result to this file.",
    };

    public static Command CreateQuarter() => Create(
        "quarter",
        days: 91,
        _defaults.LeadTimeDays,
        (seed, last) => ShopDemand.FromSimulation(new ShopOptions { Seed = seed }, last.AddDays(1)));

    public static Command CreateYear() => Create(
        "year",
        days: 364,
        Supplier.Overseas.LeadTimeDays,
        (seed, last) => ShopDemand.FromFashion(FashionShop.Generate(new FashionOptions { Seed = seed }, last)));

    private static Command Create(string name, int days, int leadTime, Func<int, DateOnly, ShopDemand> simulate)
    {
        var command = new Command(name, $"Replays a {name} with a {leadTime}-day supplier and all proposals accepted, "
            + "and compares the stock with simple rules at equal fill rate.")
        {
            _until, _serviceLevel, _products, _threads, _seed, _json,
        };
        SalesFile.AddTo(command);
        command.SetAction((parsed, cancellation) => Task.Run(() => RunAsync(parsed, cancellation), cancellation));
        return command;

        async Task RunAsync(ParseResult parsed, CancellationToken cancellation)
        {
            var threads = GetInRange(parsed, _threads, 1, 1_024);
            var policy = new StockPolicyOptions
            {
                LeadTime = leadTime,
                CoverPeriods = _defaults.CoverDays,
                ServiceLevel = GetInRange(parsed, _serviceLevel, 0.5, 0.9999),
            };
            var result = await new ReplayEvaluation(days, policy, GetInRange(parsed, _products, 1, 100_000))
                .RunAsync(ReadShop(parsed, simulate), threads, cancellation);
            EvaluationReport.Print(result);
            if (parsed.GetValue(_json) is { } target)
            {
                EvaluationReport.Write(
                    target, name, result, threads, parsed.GetValue(_seed), MatrixBenchmark.MeasureGigaflops(1));
            }
        }
    }

    private static T GetInRange<T>(ParseResult parsed, Option<T> option, T min, T max)
        where T : struct, IComparable<T> =>
        parsed.GetValue(option) is var value && value.CompareTo(min) >= 0 && value.CompareTo(max) <= 0
            ? value
            : throw new SetupException($"{option.Name} must be {min} to {max}.");

    private static ShopDemand ReadShop(ParseResult parsed, Func<int, DateOnly, ShopDemand> simulate)
    {
        var until = parsed.GetValue(_until);
        if (!SalesFile.IsGiven(parsed))
        {
            var yesterday = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime).AddDays(-1);
            return simulate(parsed.GetValue(_seed), until ?? yesterday);
        }

        var shop = SalesFile.Read(parsed).WithoutBulk();
        return until is { } day ? shop.Until(day) : shop;
    }
}
