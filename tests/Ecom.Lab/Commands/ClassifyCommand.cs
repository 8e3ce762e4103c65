using System.CommandLine;
using System.Globalization;
using Ecom.Algorithms.Numerics;
using Ecom.Lab.Evaluate;
using Ecom.Lab.Evaluate.Customers;
using Spectre.Console;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom evaluate classify</c></summary>
internal static class ClassifyCommand
{
    private const string Folds = "mod";

    private static readonly Option<FileInfo> _data = new("--data")
    {
        Description = "A table with a header, one row per case (may be gzipped).",
        Required = true,
    };

    private static readonly Option<string> _label = new("--label")
    {
        Description = "The label column.",
        Required = true,
    };

    private static readonly Option<string?> _positive = new("--positive")
    {
        Description = "The positive label; required unless it is obvious, as with TRUE and FALSE.",
    };

    private static readonly Option<string?> _drop = new("--drop") { Description = "Columns to leave out: NAME,NAME." };

    private static readonly Option<string> _folds = new("--folds")
    {
        Description = "modN: row number mod N, from 0, is the fold of a row; N is 2 to 20.",
        DefaultValueFactory = _ => "mod5",
    };

    private static readonly Option<int> _threads = new("--threads")
    {
        Description = "Threads, 1 to 1,024; they never change a model.",
        DefaultValueFactory = _ => Environment.ProcessorCount,
    };

    private static readonly Option<int> _seed = new("--seed")
    {
        Description = "Seed of the samples.",
        DefaultValueFactory = _ => 1,
    };

    private static readonly Option<FileInfo?> _json = new("--json")
    {
        Description = "Also write the result to this file.",
    };

    public static Command Create()
    {
        var command = new Command("classify", "Learns a column of a table from the others and cross-validates it.")
        {
            _data, _label, _positive, _drop, _folds, _threads, _seed, _json,
        };
        command.SetAction((parsed, cancellation) => Task.Run(() => Run(parsed, cancellation), cancellation));
        return command;
    }

    private static int Run(ParseResult parsed, CancellationToken cancellation)
    {
        var file = parsed.GetRequiredValue(_data);
        var (threadCount, foldCount) = (ValidateThreads(parsed.GetValue(_threads)), ParseFolds(parsed.GetValue(_folds)!));
        var table = LabelledFile.Read(file, new LabelChoice(
            parsed.GetRequiredValue(_label),
            parsed.GetValue(_positive),
            (parsed.GetValue(_drop) ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries)));
        var result = new ClassifyEvaluation(
            file.Name, table, foldCount, threadCount, parsed.GetValue(_seed),
            text => AnsiConsole.MarkupLineInterpolated($"[grey]{text}[/]")).Run(cancellation);
        EvaluationReport.Print(result);
        if (parsed.GetValue(_json) is { } target)
        {
            EvaluationReport.Write(
                target, "classify", result, threadCount, parsed.GetValue(_seed), MatrixBenchmark.MeasureGigaflops(1));
        }

        return 0;
    }

    public static int ValidateThreads(int threads) =>
        threads is >= 1 and <= 1_024 ? threads : throw new SetupException("--threads must be 1 to 1,024.");

    private static int ParseFolds(string text) =>
        text.StartsWith(Folds, StringComparison.OrdinalIgnoreCase)
            && int.TryParse(text.AsSpan(Folds.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var folds)
            && folds is >= 2 and <= 20
                ? folds : throw new SetupException($"--folds must be mod2 to mod20, such as mod5; this is '{text}'.");
}
