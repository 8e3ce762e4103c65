using Ecom.Algorithms.Evaluation;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Recommendation.Replay;
using Ecom.Training.Tasks;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>The older events to fit on while tuning, and the replay's steps among the newer ones.</summary>
/// <remarks>
/// The cases are those that serving gives to a model. A visitor's history is followed by the products that are new to
/// them, and one product of an order by the others.
/// </remarks>
internal sealed class ValidationSplit
{
    private const int MaxSteps = 6_000;
    private const int MaxEventsPerCase = 500;
    private const int MaxTrialCases = 2_000;

    // It is quick, and does not depend on a random initialisation.
    private static readonly MethodConfig _trialMethod = MethodConfig.Create(RandomWalk.KindName);

    private readonly RecommenderData _histories;
    private readonly Interactions _targets;
    private readonly Interactions _excluded;
    private readonly int _seed;

    /// <summary>Holds back the newest share of the events.</summary>
    public ValidationSplit(RecommenderData data, double share, int seed)
    {
        var (cut, random) = (data.FindCut(share), new Random(seed));
        var cases = ReplayStep.Sample(data.Events, cut, MaxSteps, seed)
            .SelectMany(step => new Case[]
            {
                new([.. step.Before.TakeLast(MaxEventsPerCase)], step.Events),
                new([step.Events.MinBy(_ => random.Next())], step.Events),
            })
            .Where(one => one.History.Length > 0 && one.Targets.Any())
            .ToArray();
        RecommenderData ToRows(Func<Case, IEnumerable<TimedInteraction>> events) => data with
        {
            Customers = cases.Length,
            Events = [.. cases.SelectMany((one, row) => events(one).Select(each => each with { User = row }))],
        };

        _seed = seed;
        _histories = ToRows(one => one.History);
        _targets = ToRows(one => one.Targets).Weigh(_ => 1);
        _excluded = _histories.Weigh(_ => 1);
        Known = data.Before(cut);
        Visitors = Known.Events.Count == 0 ? 0 : cases.DistinctBy(one => one.History[0].User).Count();
    }

    public RecommenderData Known { get; }

    /// <summary>The number of visitors with a case.</summary>
    public int Visitors { get; }

    public bool IsTooSmall => Visitors < ReplayRow.MinVisitors;

    public ValidationSet CreateCases(IReadOnlyDictionary<string, double>? eventWeights) =>
        new(_histories.With(eventWeights).ToTrainingSet().Histories, _targets, _excluded);

    public TrainingSet CreateTrainingSet(TunedConfig weighting) =>
        Known.With(weighting.EventWeights).Decay(weighting.HalfLifeDays).ToTrainingSet();

    /// <summary>Returns the NDCG@20 that a simple method reaches with a weighting of the events.</summary>
    public double RunTrial(TunedConfig weighting, int threads, CancellationToken cancellation) =>
        new HeldOut(CreateCases(weighting.EventWeights), MaxTrialCases, _seed)
            .Ndcg(_trialMethod.Fit(CreateTrainingSet(weighting), threads, _seed, cancellation), threads, cancellation);

    /// <summary>Predicts the time that <see cref="RunTrial"/> takes on the reference machine.</summary>
    public TimeSpan EstimateTrial() => _trialMethod.EstimateFit(Known.MeasureShape()).ReferenceTime
        + TimeSpan.FromMicroseconds(Known.Events.Count + _histories.Events.Count);

    private sealed record Case(TimedInteraction[] History, IEnumerable<TimedInteraction> Next)
    {
        public IEnumerable<TimedInteraction> Targets => Next.ExceptBy(History.Select(one => one.Item), one => one.Item);
    }
}
