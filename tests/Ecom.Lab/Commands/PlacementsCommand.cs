using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Ecom.Api.Training;
using Ecom.Lab.Evaluate;
using Ecom.Recommendation.Replay;
using Ecom.Training.Data;
using Ecom.Training.Tasks;
using Ecom.Training.Trainers;
using Ecom.Training.Trainers.Recommenders;
using Spectre.Console;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom evaluate placements</c></summary>
internal static class PlacementsCommand
{
    private const double TestShare = 0.2;

    private static readonly Option<FileInfo[]> _events = new("--events")
    {
        Description = "A table with the columns visitor, product, time and optionally event (view, favourite, cart or "
            + "purchase), or sales in the format of Online Retail. Repeat the option for several files.",
    };

    private static readonly Option<FileInfo?> _baskets = new("--baskets")
    {
        Description = "Instead, a file with one basket on each line, oldest first.",
    };

    private static readonly Option<DateOnly?> _from = new("--from") { Description = "The first day to read." };

    private static readonly Option<DateOnly?> _until = new("--until") { Description = "The last day to read." };

    private static readonly Option<DateOnly?> _cut = new("--cut")
    {
        Description = "The first day that is held back. By default, the newest fifth of the events is.",
    };

    private static readonly Option<string> _trainer = new("--trainer")
    {
        Description = "The trainer of the model, with its default options, or none.",
        DefaultValueFactory = _ => BlendTrainer.TrainerName,
    };

    private static readonly Option<FileInfo?> _json = new("--json")
    {
        Description = "Also write the result, with every baseline, to this file.",
    };

    public static Command Create()
    {
        var command = new Command(
            "placements", "Replays held-back views and orders through the default placements, beside plain baselines.")
        {
            _events, _baskets, _from, _cut, _until, _trainer, _json,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            try
            {
                await Task.Run(() => RunAsync(parsed, cancellation), cancellation);
            }
            catch (TrainingException error)
            {
                throw new SetupException(error.Message);
            }
        });
        return command;
    }

    private static async Task RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var name = parsed.GetRequiredValue(_trainer);
        var trainer = name == "none" ? null : TrainerCatalogue.Find(name) as RecommenderTrainer
            ?? throw new SetupException($"--trainer must be a recommender such as blend or item-knn, not '{name}'.");
        var history = await InteractionHistory.ReadAsync(
            Read(parsed).ToAsyncEnumerable(), "the chosen period", historyDays: null, [], cancellation);
        var (first, last) = (history.Events[0].At, history.Events[^1].At);
        var cut = ToTime(parsed.GetValue(_cut)) ?? history.Events[(int)(history.Events.Count * (1 - TestShare))].At;
        if (cut <= first || cut > last)
        {
            throw new SetupException($"Events are needed on both sides of the cut. They span {first:u} to {last:u}.");
        }

        var fitted = trainer?.FitBefore(history, cut, Environment.ProcessorCount, Log, cancellation);
        var shop = new ReplayShop { Events = history.Events, ProductIds = history.Products, Kinds = history.Kinds };
        var result = new PlacementReplay(shop, cut, seed: 1)
            .Run(fitted?.Model, fitted?.EventWeights, trainer?.LearnsMix ?? false, cancellation);
        foreach (var learnt in result.Learnt)
        {
            Log(learnt.Describe());
        }

        var report = result.Report;
        Print(report);
        if (parsed.GetValue(_json) is { } target)
        {
            var json = JsonSerializer.Serialize(report, JsonSerializerOptions.Web);
            await File.WriteAllTextAsync(target.FullName, json, cancellation);
        }
    }

    private static InteractionLine[] Read(ParseResult parsed)
    {
        var (start, end) = (ToTime(parsed.GetValue(_from)), ToTime(parsed.GetValue(_until))?.AddDays(1));
        var lines = (parsed.GetValue(_events), parsed.GetValue(_baskets)) switch
        {
            ({ Length: > 0 } files, null) => files.SelectMany(EventFile.Read),
            (null or [], { } file) => EventFile.ReadBaskets(file),
            _ => throw new SetupException("Give either --events or --baskets."),
        };
        return lines.Where(line => !(line.At < start || line.At >= end)).ToArray() is { Length: > 0 } kept
            ? kept
            : throw new SetupException("The files have no events in the chosen period.");
    }

    private static void Print(ReplayReport report)
    {
        foreach (var placement in report.Rows.GroupBy(row => row.Placement))
        {
            var table = new Table().SimpleBorder().Title(placement.Key)
                .AddColumns("task", "cases", "measure", "served", "best baseline", "verdict");
            foreach (var row in placement)
            {
                table.AddRow(
                    row.Targets == "all" ? row.Task : $"  {row.Targets}",
                    $"{row.Cases}",
                    "hits",
                    Format(row.Served.HitRate),
                    $"{Format(row.Baselines[row.BestBaseline].HitRate)} {row.BestBaseline}",
                    row.Verdict);
                table.AddRow(
                    "",
                    "",
                    "MRR",
                    Format(row.Served.Mrr),
                    $"{Format(row.Baselines[row.Mrr!.BestBaseline].Mrr)} {row.Mrr.BestBaseline}",
                    row.Mrr.Verdict);
                table.AddRow("", "", "coverage", Format(row.Served.Coverage), "", "");
            }

            AnsiConsole.Write(table);
        }

        Log($"Held back from {report.From:u} to {report.To:u}. Each list has {PlacementReplay.ListLength} products.");
    }

    private static void Log(string text) => AnsiConsole.MarkupLineInterpolated($"[grey]{text}[/]");

    private static string Format(double value) => value.ToString("F3", CultureInfo.InvariantCulture);

    private static DateTimeOffset? ToTime(DateOnly? day) => day?.ToDateTime(TimeOnly.MinValue, DateTimeKind.Utc);
}
