using System.Text.Json;
using Ecom.Training.Drift;
using Ecom.Training.Models;
using Ecom.Training.Trainers;
using Ecom.Training.Trainers.Fraud;

namespace Ecom.Training.Runs;

/// <summary>Evaluates a finished training at the gate, against the stored champion.</summary>
internal static class Challenge
{
    public static GateResult Evaluate(
        FinishedTraining finished, VersionRow? champion, string sha256, bool hasDrifted, TrainingOptions options)
    {
        var (metric, result) = (finished.Trainer.Metric, finished.Result);
        // If someone promoted a version manually during the run, the run measured a different champion.
        var measured = champion is not null && champion.Version == finished.Task.Champion?.Version
            ? result.Champion?[metric]
            : null;

        // A figure from another kind of evaluation, or from other placements, says nothing about a fall.
        var original = JsonSerializer.Deserialize<Dictionary<string, double>>(
            champion is not null && champion.Protocol == result.Protocol ? champion.Metrics : "{}")!;
        return Gate.Decide(new GateInput
        {
            Metric = metric,
            Challenger = result.Metrics[metric],
            Baselines = result.Baselines.ToDictionary(pair => pair.Key, pair => pair.Value[metric]),
            ChampionVersion = champion?.Version,
            Champion = measured,
            Gain = measured is null ? null : result.Gain,
            BaselineGains = result.BaselineGains,
            Visitors = result.Replay is null ? null : (int)result.Metrics["customers"],
            Margin = GetMargin(result.Metrics, metric),
            ChampionOriginal = original.TryGetValue(metric, out var then) ? then : null,
            OriginalMargin = GetMargin(original, metric),
            BaselineOriginal = JsonSerializer
                .Deserialize<Dictionary<string, Dictionary<string, double?>>>(champion?.Baselines ?? "{}")!
                .Values.Max(baseline => baseline.GetValueOrDefault(metric)),

            // An attacker can cause the drift of payments.
            HasDrifted = hasDrifted && !finished.Task.IgnoreDataChecks && finished.Run.Model != FraudDrift.Model,
            SameConfig = champion is not null
                && champion.Trainer == finished.Trainer.Name
                && ReadOptions(finished.Trainer, champion.Options)
                    == ReadOptions(finished.Trainer, finished.Run.Options.GetRawText()),
            SameArtefact = champion?.ArtefactSha256 == sha256,
            MinimumGain = options.MinimumGain,
            Tolerance = TrainingOptions.QualityTolerance,
        });
    }

    /// <summary>Returns the run for a baseline that beat both the fraud trees and the champion, or null.</summary>
    /// <remarks>An import and the demo request that run themselves.</remarks>
    public static NewRun? FindBetterBaseline(FinishedTraining finished, VersionRow? champion)
    {
        const string Logistic = FraudLogisticTrainer.TrainerName;
        var (run, result, metric) = (finished.Run, finished.Result, finished.Trainer.Metric);
        var isBest = result.Baselines.GetValueOrDefault(Logistic)?[metric] is { } value
            && value > Math.Max(result.Metrics[metric], result.Champion?[metric] ?? 0)
            && result.Baselines.Values.All(other => value >= other[metric]);
        return !isBest || run.Reason is "import" or "demo" || champion?.Trainer == Logistic ? null : new NewRun
        {
            Trainer = Logistic,
            Model = run.Model,
            Reason = "baseline",
            RequestedBy = run.RequestedBy,
            Options = ((FraudOptions)ReadOptions(finished.Trainer, run.Options.GetRawText())).ToBaseline().ToJson(),
            IgnoreDataChecks = run.IgnoreDataChecks,
            TraceParent = run.TraceParent,
        };
    }

    /// <summary>Returns the baselines that did no better than an import's run.</summary>
    public static string[] ListBeatenBaselines(FinishedTraining finished) =>
    [
        .. from baseline in finished.Result.Baselines
           let metric = finished.Trainer.Metric
           where finished.Run.RequestedBy == "import" && baseline.Value[metric] <= finished.Result.Metrics[metric]
           select baseline.Key,
    ];

    /// <summary>Parses the options that are stored with a run or a version.</summary>
    public static TrainerOptions ReadOptions(Trainer trainer, string json) =>
        trainer.ReadOptions(JsonSerializer.Deserialize<JsonElement>(json));

    // An interval may be cut off at one end of the metric's range.
    private static double GetMargin(IReadOnlyDictionary<string, double> metrics, string metric) =>
        metrics.TryGetValue($"{metric}.low", out var low) && metrics.TryGetValue($"{metric}.high", out var high)
            ? Math.Max(high - metrics[metric], metrics[metric] - low)
            : 0;
}
