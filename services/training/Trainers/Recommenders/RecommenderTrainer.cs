using System.Security.Cryptography;
using System.Text.Json;
using Ecom.Algorithms.Evaluation;
using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation.Replay;
using Ecom.Training.Data;
using Ecom.Training.Products;
using Ecom.Training.Tasks;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>
/// The base class of trainers for the model "recommendation". They split by time, replay the newest part and refit
/// on all data.
/// </summary>
/// <remarks>
/// The model, its baselines and the champion's configuration serve the same held-back steps through the shop's
/// placements (see <see cref="PlacementReplay"/>), and are compared visitor by visitor.
/// </remarks>
internal abstract class RecommenderTrainer : Trainer
{
    // An unmeasured estimate that covers the lists, sorted copies, pair sets and matrices of both splits.
    private const long BytesPerEvent = 300;

    public override string Model => "recommendation";

    public override string Metric => "ndcg@10";

    public override DataFeed Feed => DataFeed.Interactions;

    public override IReadOnlyList<string> Baselines => [PopularityTrainer.TrainerName];

    /// <summary>Whether the default placements learn from the replay how much the plain lists should count.</summary>
    public virtual bool LearnsMix => false;

    /// <summary>Predicts the cost of each fit, with this trainer's own model last.</summary>
    /// <param name="shape">The shape of the training set.</param>
    /// <param name="options">This trainer's options, including the tuned settings if they are known.</param>
    protected abstract IReadOnlyList<ModelCost> Predict(DataShape shape, RecommenderOptions options);

    /// <summary>Fits the model.</summary>
    /// <param name="data">The training data.</param>
    /// <param name="options">This trainer's options.</param>
    /// <param name="threads">Threads to use; they do not change the result.</param>
    /// <param name="cancellation">Stops the fit.</param>
    protected abstract IRecommender Fit(
        RecommenderData data, TrainerOptions options, int threads, CancellationToken cancellation);

    /// <summary>
    /// Tunes the settings that the options leave open on the training set, so that later fits can reuse them.
    /// </summary>
    /// <param name="data">The training set.</param>
    /// <param name="options">This trainer's options.</param>
    /// <param name="threads">Threads to use.</param>
    /// <param name="report">Called with each step.</param>
    /// <param name="cancellation">Stops the search.</param>
    protected virtual RecommenderOptions Tune(
        RecommenderData data,
        RecommenderOptions options,
        int threads,
        Action<string> report,
        CancellationToken cancellation) => options;

    /// <summary>Tunes and fits a model with the default options on the events before a time, as a run does.</summary>
    /// <exception cref="TrainingException">There are no such events.</exception>
    public (IRecommender Model, IReadOnlyDictionary<string, double>? EventWeights) FitBefore(
        InteractionHistory history,
        DateTimeOffset cut,
        int threads,
        Action<string> report,
        CancellationToken cancellation)
    {
        var known = SelectKnown(history, cut) with { OnStage = report };
        var tuned = Tune(known, (RecommenderOptions)ReadOptions(null), threads, report, cancellation);
        var weights = tuned.Settled?.EventWeights;
        return (Fit(known.With(weights), tuned, threads, cancellation), weights);
    }

    public override async Task<TrainingResult> TrainAsync(
        TrainingTask task,
        DataSource source,
        Stream artefact,
        TrainingProgress progress,
        CancellationToken cancellation)
    {
        var options = (RecommenderOptions)ReadOptions(task.Options);
        progress.Report(0, "reading interactions");
        var lines = source.ReadAsync<InteractionLine>(cancellation);
        var history = await InteractionHistory.ReadAsync(
            lines, Feed.Path, options.HistoryDays, task.Catalogue, cancellation);
        var test = CreateTestSet(history, options, task, stage => progress.Report(0.3, stage));

        ReportCost(task, options, test.Known.MeasureShape(), history, progress);

        progress.Report(0.3, $"fitting {Name} on {test.Known.Events.Count} interactions");
        var tuned = Tune(test.Known, options, task.Threads, text => progress.Report(0.3, text), cancellation);
        var own = Measure(this, tuned, test, cancellation);
        foreach (var learnt in own.Result.Learnt)
        {
            progress.Report(0.5, learnt.Describe());
        }

        progress.Report(0.5, "measuring baselines");
        var baselines = MeasureBaselines(own, test, cancellation);
        var champion = MeasureChampion(task, options, test, progress, cancellation) ?? own;

        progress.Report(0.8, $"fitting {Name} on all {history.Events.Count} interactions");
        var all = RecommenderData.From(history).Liked() with { OnStage = stage => progress.Report(0.8, stage) };
        var final = Fit(
            all.With(tuned.Settled?.EventWeights),
            tuned,
            task.Threads,
            cancellation);
        progress.Report(0.95, "writing the artefact");
        final.Write(artefact);
        if (LearnsMix)
        {
            (test.Shop.CountMix(DateTimeOffset.MaxValue) with { Learnt = own.Result.Learnt }).Write(artefact);
        }

        return new TrainingResult
        {
            Metrics = own.Metrics,
            Baselines = baselines.ToDictionary(pair => pair.Key, pair => pair.Value.Metrics),
            BaselineGains = baselines.ToDictionary(pair => pair.Key, pair => own.GainOver(pair.Value)),
            Champion = task.Champion is null ? null : champion.Metrics,
            Gain = task.Champion is null ? null : own.GainOver(champion),
            DataSet = history.DataSet with { Cut = test.Cut },
            Settled = tuned.Settled,
            Replay = own.Result.Report,
            Protocol = test.Protocol,
        };
    }

    // The models are fitted sequentially, so the largest determines whether the memory is sufficient.
    private void ReportCost(
        TrainingTask task,
        RecommenderOptions options,
        DataShape shape,
        InteractionHistory history,
        TrainingProgress progress)
    {
        var predictions = Predict(shape, options)
            .Concat(Baselines.Where(name => name != Name)
                .SelectMany(name =>
                    FindTrainer(name).Predict(shape, (RecommenderOptions)FindTrainer(name).ReadOptions(null))))
            .ToList();
        if (task.Champion is { } champion && champion.Trainer != Name)
        {
            var other = FindTrainer(champion.Trainer);
            var theirs = (RecommenderOptions)other.ReadOptions(champion.Options) with { Settled = champion.Settled };
            predictions.AddRange(other.Predict(shape, theirs));
        }

        new CostEstimate(predictions, history.Events.Count * BytesPerEvent).Report(task.MemoryLimitMegabytes, progress);
    }

    private static RecommenderTrainer FindTrainer(string trainer) =>
        TrainerCatalogue.Find(trainer) as RecommenderTrainer
            ?? throw new TrainingException($"No recommender is trained by '{trainer}' any more: promote another "
                + "version by hand, then start the run again.");

    private Dictionary<string, Measured> MeasureBaselines(Measured own, HeldOut test, CancellationToken cancellation) =>
        Baselines.ToDictionary(
            name => name,
            name => name == Name ? own : MeasureConfig(name, given: null, tuned: null, test, cancellation));

    // Returns null if there is no champion, or if it would be fitted exactly like the run's own model.
    private Measured? MeasureChampion(
        TrainingTask task,
        RecommenderOptions options,
        HeldOut test,
        TrainingProgress progress,
        CancellationToken cancellation)
    {
        if (task.Champion is { } config
            && (config.Settled is not null || config.Trainer != Name || ReadOptions(config.Options) != options))
        {
            progress.Report(0.6, $"measuring champion {config.Version}, {config.Trainer}");
            var tuned = Libtorch.RemoveUnavailable(config.Settled, text => progress.Report(0.6, text));
            return MeasureConfig(config.Trainer, config.Options, tuned, test, cancellation);
        }

        return null;
    }

    private static Measured MeasureConfig(
        string trainer, JsonElement? given, TunedConfig? tuned, HeldOut test, CancellationToken cancellation)
    {
        var other = FindTrainer(trainer);
        var options = (RecommenderOptions)other.ReadOptions(given) with { Settled = tuned };
        return Measure(
            other,
            // Older versions have no stored tuning result, so repeat their search.
            tuned is null ? other.Tune(test.Known, options, test.Threads, _ => { }, cancellation) : options,
            test,
            cancellation);
    }

    private static Measured Measure(
        RecommenderTrainer trainer, RecommenderOptions options, HeldOut test, CancellationToken cancellation)
    {
        var weights = options.Settled?.EventWeights;
        var model = trainer.Fit(test.Known.With(weights), options, test.Threads, cancellation);
        var result = test.Replay.Run(model, weights, trainer.LearnsMix, cancellation);
        return result.NdcgByVisitor.Length > 0 ? new Measured(result) : throw new TrainingException(
            $"Nothing to measure on: since {test.Cut:u} no visitor chose a second product. Import a longer history, "
            + "or raise testShare.");
    }

    private static RecommenderData SelectKnown(InteractionHistory history, DateTimeOffset cut) =>
        RecommenderData.From(history).Before(cut).Liked() is { Events.Count: > 0 } known
            ? known
            : throw new TrainingException(
                $"Nothing to learn from: there are no interactions before {cut:u}. Import a longer history, or set "
                + "testShare so that the cut lies between events.");

    private static HeldOut CreateTestSet(
        InteractionHistory history, RecommenderOptions options, TrainingTask task, Action<string> onStage)
    {
        var count = history.Events.Count;
        if (count < options.MinimumInteractions)
        {
            throw new TrainingException(
                $"Only {count} interactions, at least {options.MinimumInteractions} are needed. Import a history or "
                + "wait for more events, or lower minimumInteractions.");
        }

        var cut = RecommenderData.From(history).FindCut(options.TestShare);
        var shop = new ReplayShop
        {
            Events = history.Events,
            ProductIds = history.Products,
            Kinds = history.Kinds,
            FirstCustomer = history.FirstCustomer,
            Catalogue = new ProductGroups(task.Catalogue).Merge(),
        };
        shop = shop with { Placements = task.Placements ?? shop.Placements };
        var placements = JsonSerializer.SerializeToUtf8Bytes(
            shop.Placements.OrderBy(pair => pair.Key, StringComparer.Ordinal));
        return new HeldOut
        {
            Known = SelectKnown(history, cut) with { OnStage = onStage },
            Cut = cut,
            Shop = shop,
            Replay = new PlacementReplay(shop, cut, options.Seed),
            Protocol = $"replay:{Convert.ToHexStringLower(SHA256.HashData(placements))}",
            Threads = task.Threads,
        };
    }

    /// <summary>A candidate's quality in the replay.</summary>
    private sealed record Measured(ReplayResult Result)
    {
        private readonly ConfidenceInterval _ndcg = SampleMean.Estimate(Result.NdcgByVisitor);

        public IReadOnlyDictionary<string, double> Metrics => new Dictionary<string, double>
        {
            ["ndcg@10"] = _ndcg.Mean,
            ["ndcg@10.low"] = Math.Max(0, _ndcg.Low),
            ["ndcg@10.high"] = Math.Min(1, _ndcg.High),
            ["hitRate@10"] = Result.HitRate,
            ["recall@10"] = Result.Recall,
            ["coverage@10"] = Result.Coverage,
            ["customers"] = Result.NdcgByVisitor.Length,
        };

        public ConfidenceInterval GainOver(Measured other) =>
            SampleMean.EstimateGain(Result.NdcgByVisitor, other.Result.NdcgByVisitor);
    }

    /// <summary>The test set that every candidate of a run is measured on.</summary>
    private sealed record HeldOut
    {
        public required RecommenderData Known { get; init; }

        public required DateTimeOffset Cut { get; init; }

        public required ReplayShop Shop { get; init; }

        public required PlacementReplay Replay { get; init; }

        public required string Protocol { get; init; }

        public required int Threads { get; init; }
    }
}
