using System.CommandLine;
using Ecom.Algorithms.Numerics;
using Ecom.Lab.Evaluate;
using Ecom.Lab.Evaluate.Customers;
using Spectre.Console;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom evaluate rules</c>, <c>segments</c>, <c>first-order</c> and <c>basket</c>.</summary>
internal static class CustomerCommands
{
    public static Command Rules()
    {
        var baskets = new Option<FileInfo>("--baskets")
        {
            Description = "One basket per line, items separated by commas or blanks (may be gzipped).",
            Required = true,
        };
        var support = new Option<double>("--support")
        {
            Description = "Share of the baskets that a set must be in, such as 0.01.",
            Required = true,
        };
        var confidence = new Option<double?>("--confidence")
        {
            Description = "Also count rules of at least this confidence with one item on the right.",
        };
        var length = new Option<int>("--max-length")
        {
            Description = "Items in a set.",
            DefaultValueFactory = _ => int.MaxValue,
        };
        var maxItemsets = new Option<int>("--max-itemsets")
        {
            Description = "Item sets at which the search stops.",
            DefaultValueFactory = _ => 5_000_000,
        };
        return With(
            new Command("rules", "Counts the item sets and rules of a file of baskets.")
            {
                baskets, support, confidence, length, maxItemsets,
            },
            (parsed, run) => new RulesEvaluation(
                parsed.GetRequiredValue(baskets).FullName,
                new RulesOptions
                {
                    Support = Within(parsed.GetValue(support), "--support"),
                    Confidence = parsed.GetValue(confidence) is { } min ? Within(min, "--confidence") : null,
                    MaximumLength = AtLeastOne(parsed.GetValue(length), "--max-length"),
                    MaximumItemSets = AtLeastOne(parsed.GetValue(maxItemsets), "--max-itemsets"),
                    Threads = run.Threads,
                },
                Report,
                run.Cancellation).Run());
    }

    public static Command Segments()
    {
        var log = Log();
        return With(
            new Command("segments", "Segments the customers of a shop by recency, orders and money.") { log },
            (parsed, run) => new SegmentsEvaluation(
                parsed.GetRequiredValue(log).FullName, run.Threads, run.Seed, Report, run.Cancellation).Run());
    }

    public static Command Clusters()
    {
        var log = Log();
        log.Required = false;
        return With(
            new Command("clusters", "Clusters the buyers of a shop, by default the simulated fashion shop.") { log },
            (parsed, run) =>
            {
                var file = parsed.GetValue(log);
                var buyers = file is null
                    ? ClusterBuyers.FromFashion(new() { Seed = run.Seed })
                    : ClusterBuyers.FromRetail(OnlineRetailFile.Read(file.FullName));
                return buyers.Length > 0
                    ? new ClustersEvaluation(buyers, run.Seed, Report, run.Cancellation).Run(file?.Name ?? "fashion")
                    : throw new SetupException($"{file}: no sale in it names its customer.");
            });
    }

    public static Command FirstOrder()
    {
        var days = new Option<int>("--days")
        {
            Description = "Days of history before the prediction, at least 100.",
            DefaultValueFactory = _ => 365,
        };
        return With(
            new Command("first-order", "Predicts which customers of a simulated shop place a first order.") { days },
            (parsed, run) => FirstOrderEvaluation.Run(
                parsed.GetValue(days) is >= 100 and var count
                    ? count : throw new SetupException("--days must be at least 100."),
                run.Seed));
    }

    public static Command Basket()
    {
        var log = Log();
        var cut = new Option<DateOnly?>("--cut")
        {
            Description = "First day of the baskets to complete; 2011-10-01 if the file reaches so far, else the last "
                + "fifth of the baskets.",
        };
        return With(
            new Command("basket", "Hides a product of each later basket and proposes what completes it.") { log, cut },
            (parsed, run) => new BasketEvaluation(
                parsed.GetRequiredValue(log).FullName, parsed.GetValue(cut), Report, run.Cancellation).Run());
    }

    private static Command With(Command command, Func<ParseResult, Run, EvaluationResult> evaluate)
    {
        var threads = new Option<int>("--threads")
        {
            Description = "Threads; they never change a result.",
            DefaultValueFactory = _ => Environment.ProcessorCount,
        };
        var seed = new Option<int>("--seed")
        {
            Description = "Random seed.",
            DefaultValueFactory = _ => 1,
        };
        var json = new Option<FileInfo?>("--json") { Description = "Also write the result to this file." };
        command.Options.Add(threads);
        command.Options.Add(seed);
        command.Options.Add(json);
        command.SetAction((parsed, cancellation) => Task.Run(
            () =>
            {
                var run = new Run(
                    parsed.GetValue(threads) is >= 1 and <= 1_024 and var count
                        ? count : throw new SetupException("--threads must be 1 to 1,024."),
                    parsed.GetValue(seed),
                    cancellation);
                var result = evaluate(parsed, run);
                var gigaflops = MatrixBenchmark.MeasureGigaflops(1);
                EvaluationReport.Print(result);
                Report($"{gigaflops:F0} GFLOP/s on one thread; {run.Threads} threads");
                if (parsed.GetValue(json) is { } target)
                {
                    EvaluationReport.Write(target, command.Name, result, run.Threads, run.Seed, gigaflops);
                }

                return 0;
            },
            cancellation));
        return command;
    }

    private static Option<FileInfo> Log() => new("--log")
    {
        Description = "Sales of a shop, in the format of Online Retail (may be gzipped).",
        Required = true,
    };

    private static void Report(string text) => AnsiConsole.MarkupLineInterpolated($"[grey]{text}[/]");

    private static double Within(double share, string name) =>
        share is > 0 and <= 1 ? share : throw new SetupException($"{name} must be above 0 and at most 1, as 0.01.");

    private static int AtLeastOne(int count, string name) =>
        count >= 1 ? count : throw new SetupException($"{name} must be at least 1.");

    private sealed record Run(int Threads, int Seed, CancellationToken Cancellation);
}
