using System.Globalization;
using System.Text.Json;
using Ecom.Algorithms.Fraud;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Trees;
using Ecom.Training.Data;
using Ecom.Training.Tasks;

namespace Ecom.Training.Trainers.Fraud;

/// <summary>
/// The base class of trainers for the model "fraud". They split by time, use labels only as of their arrival, and refit
/// on all current data.
/// </summary>
/// <remarks>
/// The artefact is a <see cref="FraudModel"/>, which provides a probability with reasons and an anomaly score. A
/// baseline that is another trainer uses the same days and labels with its own defaults.
/// </remarks>
internal abstract class FraudTrainer : Trainer
{
    protected const string Rules = "rules";

    public override string Model => "fraud";

    public override string Metric => FraudEvaluator.AveragePrecision;

    public override DataFeed Feed => DataFeed.Payments;

    /// <summary>Returns the configuration for fitting the margins.</summary>
    /// <param name="options">This trainer's options.</param>
    protected abstract FraudTrainingConfig CreateConfig(FraudOptions options);

    public override async Task<TrainingResult> TrainAsync(
        TrainingTask task,
        DataSource source,
        Stream artefact,
        TrainingProgress progress,
        CancellationToken cancellation)
    {
        var options = (FraudOptions)ReadOptions(task.Options);
        progress.Report(0, "reading payments");
        var history = await PaymentHistory.ReadAsync(
            source.ReadAsync<PaymentLine>(cancellation),
            Feed.Path,
            options.HistoryDays,
            read => progress.Report(0, $"{read} payments read"),
            cancellation);
        ReportCost(task, history, progress);
        var (run, own) = Start(history, options, one => FraudRun.Create(task, one, options, progress, cancellation));
        var baselines = Baselines.ToDictionary(
            name => name, IReadOnlyDictionary<string, double> (name) => MeasureBaseline(run, name));
        var champion = task.Champion is { } config ? MeasureChampion(run, config, own) : null;

        progress.Report(0.8, $"fitting {Name} on what is known of {history.All.Count} payments");
        var finalConfig = run.Complete(CreateConfig(options), options) with { Unlabelled = history.Unlabelled };
        var final = run.Fit(finalConfig, Name, run.History.All, run.History.NowMs, 0.8);
        progress.Report(0.95, "writing the artefact");
        final.Write(artefact);
        return new TrainingResult
        {
            Metrics = own.Metrics,
            Baselines = baselines,
            Champion = champion?.Metrics,
            Gain = champion is null ? null : run.Test.Evaluator.Gain(own.Scores, champion.Scores, options.Seed),
            DataSet = history.DataSet with { Cut = run.Test.Cut },
        };
    }

    private static FraudTrainer FindTrainer(string trainer) =>
        TrainerCatalogue.Find(trainer) as FraudTrainer
            ?? throw new TrainingException($"No fraud model is trained by '{trainer}' any more: promote another "
                + "version by hand, then start the run again.");

    // Replaying the arrival of labels takes about three months of payments. A shorter history is used with hindsight.
    private (FraudRun Run, Measured Own) Start(
        PaymentHistory history, FraudOptions options, Func<PaymentHistory, FraudRun> create)
    {
        try
        {
            var run = create(history);
            return (run, Measure(run, this, options, 0.3));
        }
        catch (TrainingException) when (history.Frauds >= FraudOptions.Splits * options.MinimumFrauds)
        {
            var run = create(history.WithHindsight(options.LabelMaturity));
            run.Progress.Report(0.3, "the history is short, so each payment counts with its current label");
            return (run, Measure(run, this, options, 0.3));
        }
    }

    private void ReportCost(TrainingTask task, PaymentHistory history, TrainingProgress progress)
    {
        var (rows, width) = (history.All.Count, history.Names.Count);
        var predictions = Baselines.Where(name => name != Rules).Select(name => Predict(FindTrainer(name), null))
            .Concat(task.Champion is { } champion && champion.Trainer != Name
                ? [Predict(FindTrainer(champion.Trainer), champion.Options)] : [])
            .Append(Predict(this, task.Options))
            .ToList();
        // Each vector is stored twice: in the full history and in the payments known at the start of the test set.
        new CostEstimate(predictions, 2L * rows * width * sizeof(float)).Report(task.MemoryLimitMegabytes, progress);

        ModelCost Predict(FraudTrainer trainer, JsonElement? given) => new(
            trainer.Name, trainer.CreateConfig((FraudOptions)trainer.ReadOptions(given)).EstimateCost(rows, width));
    }

    private static IReadOnlyDictionary<string, double> MeasureBaseline(FraudRun run, string name)
    {
        if (name == Rules)
        {
            return run.Test.Evaluator.Ranking(run.Test.RuleScores);
        }

        return Measure(run, FindTrainer(name), run.Options.ToBaseline(), 0.5).Metrics;
    }

    private Measured MeasureChampion(FraudRun run, ChampionConfig champion, Measured own)
    {
        var other = FindTrainer(champion.Trainer);
        var options = (FraudOptions)other.ReadOptions(champion.Options);
        if (champion.Trainer == Name && options == run.Options)
        {
            return own;
        }

        run.Progress.Report(0.6, $"measuring champion {champion.Version}, {champion.Trainer}");
        return Measure(run, other, options, 0.6);
    }

    private static Measured Measure(FraudRun run, FraudTrainer trainer, FraudOptions options, double share)
    {
        var test = run.Test;
        run.Progress.Report(share, string.Create(
            CultureInfo.InvariantCulture, $"fitting {trainer.Name} as of {test.Cut:yyyy-MM-dd}"));
        var config = run.Complete(trainer.CreateConfig(options), options);
        var model = run.Fit(config, trainer.Name, test.Known, test.CutMs, share);
        var scores = test.Score(model);
        var metrics = test.Evaluator.Probabilities(scores);
        foreach (var (name, count) in test.Counts)
        {
            metrics[name] = count;
        }

        return new Measured(metrics, scores);
    }

    private sealed record Measured(IReadOnlyDictionary<string, double> Metrics, double[] Scores);
}

/// <summary>The state that all fits in one run of a <see cref="FraudTrainer"/> share.</summary>
internal sealed record FraudRun
{
    public required TrainingTask Task { get; init; }

    public required PaymentHistory History { get; init; }

    public required TimeSpan Maturity { get; init; }

    public required FraudTestSet Test { get; init; }

    public required FraudOptions Options { get; init; }

    public required TrainingProgress Progress { get; init; }

    public required CancellationToken Cancellation { get; init; }

    public static FraudRun Create(
        TrainingTask task,
        PaymentHistory history,
        FraudOptions options,
        TrainingProgress progress,
        CancellationToken cancellation)
    {
        var maturity = history.HasHindsight ? TimeSpan.Zero : options.LabelMaturity ?? history.LabelMaturity;
        return new FraudRun
        {
            Task = task,
            History = history,
            Maturity = maturity,
            Test = new FraudTestSet(history, maturity, options),
            Options = options,
            Progress = progress,
            Cancellation = cancellation,
        };
    }

    // The run determines which data is used, and the configuration determines how it is fitted.
    public FraudTrainingConfig Complete(FraudTrainingConfig config, FraudOptions options) => config with
    {
        LabelMaturity = Maturity,
        CalibrationDays = History.LimitSpan(options.CalibrationDays),
        MinFrauds = Options.MinimumFrauds,
        Seed = options.Seed,
        Threads = Task.Threads,
    };

    public FraudModel Fit(FraudTrainingConfig config, string name, FraudTable table, long asOfMs, double share)
    {
        var (days, hint) = FraudSpan.Find(
            table,
            asOfMs - (long)Maturity.TotalMilliseconds,
            asOfMs,
            config.CalibrationDays,
            config.MinFrauds,
            beginMs => FraudSpan.FraudsBefore(table, beginMs, asOfMs) >= config.MinFrauds);
        try
        {
            return (config with { CalibrationDays = days }).Fit(
                table, asOfMs, stage => Progress.Report(share, $"{stage} ({name})"), Cancellation);
        }
        catch (FraudDataException error)
        {
            throw new TrainingException(string.Create(
                CultureInfo.InvariantCulture,
                $"Too little was known for {name} on {DateTimeOffset.FromUnixTimeMilliseconds(asOfMs):yyyy-MM-dd}: "
                    + $"{error.Message} {hint}Import a longer history or wait for disputes, or set "
                    + $"minimumFrauds lower."));
        }
    }
}
