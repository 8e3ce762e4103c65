using System.CommandLine;
using System.Text.Json;
using Ecom.Cli.Commands;
using Ecom.Lab.Evaluate.Fraud.Decisions;
using Ecom.Lab.Simulations.Situations;
using Spectre.Console;

namespace Ecom.Lab.Commands;

/// <summary><c>./ecom evaluate decisions</c></summary>
internal sealed class DecisionsCommand
{
    private static readonly Run[] _runs =
    [
        new("rules", "rules", WithModel: false, StepUp: false),
        new("rulesWithStepUp", "rules, step-up", WithModel: false, StepUp: true),
        new("rulesAndModel", "rules and model", WithModel: true, StepUp: false),
        new("rulesAndModelWithStepUp", "rules and model, step-up", WithModel: true, StepUp: true),
        .. Connector.All.Select(one =>
            new Run($"rulesVia{one.Name}", $"rules, {one.Name}'s fields", WithModel: false, StepUp: false, one)),
    ];

    private readonly Option<int> _variations = new("--variations")
    {
        Description = "Situations of each family, each with its own traits: 1 to 10,000.",
        DefaultValueFactory = _ => 100,
    };

    private readonly Option<int> _seed = new("--seed") { Description = "Random seed.", DefaultValueFactory = _ => 1 };

    private readonly Option<FileInfo?> _model = new("--model")
    {
        Description = "The file of a fraud model. The default is the champion of the running installation.",
    };

    private readonly Option<FileInfo?> _json = new("--json") { Description = "Also write the result to this file." };
    private readonly Option<bool> _tuned = new("--tuned") { Description = "Leave out the held-out families." };
    private readonly Option<string?> _family = new("--family") { Description = "Only families with this in the name." };
    private readonly Option<bool> _noBuild = new("--no-build") { Description = "Don't build the fraud service first." };

    private readonly Option<string> _only =
        new Option<string>("--only") { Description = "Only one way of deciding." }
            .AcceptOnlyFromAmong([.. _runs.Select(run => run.Key)]);

    private readonly Option<int> _explain = new("--explain")
    {
        Description = "Show up to this many wrongly decided situations of each tuned family, with the reasons.",
    };

    public static Command Create()
    {
        var own = new DecisionsCommand();
        var command = new Command("decisions", "Shows the fraud decisions for tuned and held-out families of "
            + "genuine customers and attacks.")
        {
            own._variations, own._seed, own._model, own._json, own._tuned, own._family, own._only, own._explain,
            own._noBuild,
        };
        command.SetAction(own.RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var (variations, seed) = (parsed.GetValue(_variations), parsed.GetValue(_seed));
        var families = variations is >= 1 and <= 10_000
            ? SelectFamilies(parsed)
            : throw new SetupException("--variations must be 1 to 10,000.");
        var model = parsed.GetValue(_model) ?? await FraudReplay.DownloadChampionAsync(cancellation);
        if (model is { Exists: false })
        {
            throw new SetupException($"--model: there is no file {model.FullName}.");
        }

        if (!parsed.GetValue(_noBuild))
        {
            AnsiConsole.MarkupLine("[grey]building the fraud service[/]");
            await FraudReplay.BuildAsync(cancellation);
        }

        var totals = new List<SituationFigures>();
        var report = new Dictionary<string, object?> { ["variations"] = variations, ["seed"] = seed };
        foreach (var run in _runs)
        {
            report[run.Key] = null;
            if ((run.WithModel && model is null) || (parsed.GetValue(_only) ?? run.Key) != run.Key)
            {
                continue;
            }

            AnsiConsole.MarkupLineInterpolated($"[grey]playing {variations} situations of each family: {run.Title}[/]");
            var trial = new SituationTrial(families, seed, variations, run.Connector);
            var decided = trial.Read(
                await FraudReplay.RunAsync(trial.Lines(run.StepUp), run.WithModel ? model : null, cancellation));
            Explain(decided, parsed.GetValue(_explain));
            var rows = SituationFigures.ByFamily(decided);
            DecisionsDisplay.Show(run.Title, rows);
            report[run.Key] = rows;
            totals.AddRange(decided.GroupBy(one => (one.Family.IsHeldOut, one.Family.IsAttack))
                .Select(part => SituationFigures.Create(run.Title, [.. part])));
        }

        DecisionsDisplay.Show("all families; losses are per attack", totals);
        if (model is null)
        {
            Terminal.Write("No model took part. To include one, run ./ecom demo first, or pass --model.");
        }

        if (parsed.GetValue(_json) is { } json)
        {
            report["totals"] = totals;
            await File.WriteAllTextAsync(
                json.FullName, JsonSerializer.Serialize(report, JsonSerializerOptions.Web), cancellation);
        }

        return 0;
    }

    private Family[] SelectFamilies(ParseResult parsed)
    {
        var name = parsed.GetValue(_family) ?? "";
        var families = Families.All.Where(family => !(family.IsHeldOut && parsed.GetValue(_tuned))
            && family.Name.Contains(name, StringComparison.OrdinalIgnoreCase)).ToArray();
        return families.Length > 0 ? families : throw new SetupException($"--family: no name contains \"{name}\".");
    }

    private static void Explain(IEnumerable<DecidedSituation> decided, int maxPerFamily)
    {
        var wrong = decided.Where(one => one.IsWrong && !one.Family.IsHeldOut).GroupBy(one => one.Family.Name)
            .SelectMany(family => family
                .OrderByDescending(one => one.Payments.Any(payment => payment.Decision == "Block")).Take(maxPerFamily));
        foreach (var situation in wrong)
        {
            Terminal.Write(situation.Explain());
        }
    }

    private sealed record Run(string Key, string Title, bool WithModel, bool StepUp, Connector? Connector = null);
}
