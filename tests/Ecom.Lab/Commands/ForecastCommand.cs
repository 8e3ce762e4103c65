using System.CommandLine;
using Ecom.Algorithms.Numerics;
using Ecom.Cli.Commands;
using Ecom.Cli.Simulator;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Lab.Evaluate;
using Ecom.Lab.Evaluate.Forecast;
using Spectre.Console;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom evaluate forecast</c></summary>
internal static class ForecastCommand
{
    private static readonly Option<DateOnly?> _until = new("--until")
    {
        Description = "Last day of the shop that counts; default the last one there is.",
    };

    private static readonly Option<int> _origins = Number(
        "--origins", 10_000,
        "The most dates to forecast a shop from, the latest ones. Each has eight weeks before it.");

    private static readonly Option<int> _daysApart = Number(
        "--days-apart", 14, "Days between origins. Later months are scored from the origins that are early enough.");

    private static readonly Option<string?> _shop = ShopOption.Create();

    private static readonly Option<int> _scale = Number(
        "--scale", 1, "Multiplies the demo's products and customers; above 1, a year is simulated. Only a larger "
        + "shop has enough data to train trees. The fashion shop gets only more customers.", max: 10);

    private static readonly Option<FileInfo?> _train = File(
        "--train", "Instead of a shop: series, a header and lines 'unique_id,t,y'.");

    private static readonly Option<FileInfo?> _test = File("--test", "With --train: the periods that follow.");

    private static readonly Option<FileInfo?> _info = File(
        "--info", "With --train: lines 'unique_id,…,freq' with the periods of a season.");

    private static readonly Option<FileInfo?> _series = File(
        "--series", "Series in one file, whose last --horizon periods are held out. Series that are "
        + "mostly zero are scored by their quantiles.");

    private static readonly Option<int> _horizon = Number("--horizon", 12, "With --series: periods to hold out.");

    private static readonly Option<int> _season = Number(
        "--season", 1, "Periods per season, unless --info specifies them; 1 for no seasonality.");

    private static readonly Option<string?> _methods = new("--methods")
    {
        Description = "With --train or --series: only these, comma separated, such as ets,optimised-theta. Default "
            + "all. seriesPerSecond is per core, by processor time.",
    };

    private static readonly Option<int> _threads = Number(
        "--threads", Environment.ProcessorCount, "Threads; they never change a forecast.");

    private static readonly Option<int> _seed = new("--seed")
    {
        Description = "Seed of the simulated shop.",
        DefaultValueFactory = _ => 1,
    };

    private static readonly Option<FileInfo?> _json = new("--json")
    {
        Description = "Also write the result to this file.",
    };

    public static Command Create()
    {
        var command = new Command("forecast", "Forecasts the past as the service does, and compares it with sales.")
        {
            _until, _origins, _train, _test, _info, _series, _horizon, _season, _methods, _threads, _seed,
            _scale, _shop, _daysApart, _json,
        };
        SalesFile.AddTo(command);
        command.SetAction((parsed, cancellation) => Task.Run(() => RunAsync(parsed, cancellation), cancellation));
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var held = ReadSeries(
            parsed.GetValue(_train),
            parsed.GetValue(_test),
            parsed.GetValue(_info),
            parsed.GetValue(_series),
            parsed.GetValue(_horizon),
            parsed.GetValue(_season));
        var lanes = parsed.GetValue(_threads);
        var methods = parsed.GetValue(_methods)?.Split(',', StringSplitOptions.TrimEntries);
        if (held is null && methods is not null)
        {
            throw new SetupException("--methods needs --train or --series: a shop is forecast as the service does.");
        }

        if (parsed.GetValue(_scale) > 1 && (held is not null || SalesFile.IsGiven(parsed)))
        {
            throw new SetupException("--scale is for the simulated shop, not for a file.");
        }

        if (parsed.GetValue(_shop) is not null && (held is not null || SalesFile.IsGiven(parsed)))
        {
            throw new SetupException("--shop chooses a simulated shop, so it cannot be used with a file.");
        }

        var result = held is var (name, all)
            ? SlowEvaluation.Suits(all)
                ? new SlowEvaluation(name, all).Run(methods)
                : new SeriesEvaluation(name, all, lanes, cancellation).Run(methods)
            : await new DemandEvaluation(
                Shop(parsed), parsed.GetValue(_origins), parsed.GetValue(_daysApart), lanes, cancellation).RunAsync();
        EvaluationReport.Print(result);
        result.Dates?.Print();
        if (parsed.GetValue(_json) is { } file)
        {
            EvaluationReport.Write(
                file, "forecast", result, lanes, parsed.GetValue(_seed), MatrixBenchmark.MeasureGigaflops(1));
        }

        return 0;
    }

    private static (string Name, IReadOnlyList<HeldOutSeries> Series)? ReadSeries(
        FileInfo? train, FileInfo? test, FileInfo? info, FileInfo? series, int horizon, int season) =>
        (train, test, series) switch
        {
            (null, null, null) when info is null => null,
            (null, null, { } one) when info is null => (one.Name, SeriesFile.Read(one, horizon, season)),
            ({ } known, { } came, null) => (known.Name, SeriesFile.Read(known, came, info, season)),
            _ => throw new SetupException("Give either --train and --test, with or without --info, or --series."),
        };

    private static ShopDemand Shop(ParseResult parsed)
    {
        var (until, scale) = (parsed.GetValue(_until), parsed.GetValue(_scale));
        AnsiConsole.MarkupLineInterpolated($"[grey]{(SalesFile.IsGiven(parsed) ? "reading" : "simulating")} a shop[/]");
        var end = until?.AddDays(1) ?? DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);
        if (parsed.GetValue(_shop) == ShopOption.Fashion)
        {
            var fashion = new FashionOptions { Seed = parsed.GetValue(_seed) };
            return ShopDemand.FromFashion(
                FashionShop.Generate(fashion with { Customers = scale * fashion.Customers }, end.AddDays(-1)));
        }

        if (!SalesFile.IsGiven(parsed))
        {
            var demo = new ShopOptions { Seed = parsed.GetValue(_seed) };
            var options = scale == 1 ? demo
                : demo with { Products = scale * demo.Products, Customers = scale * demo.Customers, Days = 365 };
            return ShopDemand.FromSimulation(options, end);
        }

        var shop = SalesFile.Read(parsed);
        return until is { } day ? shop.Until(day) : shop;
    }

    private static Option<FileInfo?> File(string name, string description) => new(name) { Description = description };

    private static Option<int> Number(string name, int value, string description, int max = 10_000)
    {
        var option = new Option<int>(name) { Description = description, DefaultValueFactory = _ => value };
        option.Validators.Refuse(
            result => result.GetValueOrDefault<int>() is var given && (given < 1 || given > max),
            $"{name} must be 1 to {max:N0}.");
        return option;
    }
}
