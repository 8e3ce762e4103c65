using System.CommandLine;
using System.Text.Json;
using Ecom.Lab.Evaluate.Fraud.Decisions;
using Spectre.Console;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom evaluate decisions</c></summary>
internal static class DecisionsCommand
{
    public static Command Create()
    {
        var variations = new Option<int>("--variations")
        {
            Description = "How often each situation is played, with other people, amounts and times: 1 to 10,000.",
            DefaultValueFactory = _ => 100,
        };
        var seed = new Option<int>("--seed")
        {
            Description = "Random seed.",
            DefaultValueFactory = _ => 1,
        };
        var model = new Option<FileInfo?>("--model")
        {
            Description = "File of a model of fraud, to decide together with the rules: training serves it at "
                + "/v1/models/fraud/versions/N/artefact.",
        };
        var json = new Option<FileInfo?>("--json") { Description = "Also write the result to this file." };
        var command = new Command("decisions", "What the rules of fraud, as they are configured here, decide of "
            + "genuine customers and on attacks.")
        {
            variations, seed, model, json,
        };
        command.SetAction((parsed, cancellation) => RunAsync(
            parsed.GetValue(variations) is >= 1 and <= 10_000 and var count
                ? count : throw new SetupException("--variations must be 1 to 10,000."),
            parsed.GetValue(seed),
            parsed.GetValue(model),
            parsed.GetValue(json),
            cancellation));
        return command;
    }

    private static async Task<int> RunAsync(
        int variations, int seed, FileInfo? model, FileInfo? json, CancellationToken cancellation)
    {
        if (model is { Exists: false })
        {
            throw new SetupException($"--model: there is no file {model.FullName}.");
        }

        AnsiConsole.MarkupLine("[grey]building the fraud service[/]");
        await FraudReplay.BuildAsync(cancellation);
        AnsiConsole.MarkupLineInterpolated($"[grey]playing {variations} variations of each situation[/]");
        var trial = new SituationTrial(seed, variations);
        var withModel = model is null ? null : FraudReplay.RunAsync(trial.Lines(), model, cancellation);
        var rules = trial.Read(await FraudReplay.RunAsync(trial.Lines(), null, cancellation));
        DecisionsDisplay.Show("rules alone", rules);
        var both = withModel is null ? null : trial.Read(await withModel);
        if (both is not null)
        {
            DecisionsDisplay.Show("rules and model", both);
        }

        if (json is not null)
        {
            await File.WriteAllTextAsync(
                json.FullName,
                JsonSerializer.Serialize(
                    new { variations, seed, rules, rulesAndModel = both }, JsonSerializerOptions.Web),
                cancellation);
        }

        return 0;
    }
}
