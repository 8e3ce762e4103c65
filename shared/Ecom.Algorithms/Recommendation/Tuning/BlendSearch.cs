namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>One run of <see cref="RecommenderTuning"/>.</summary>
internal sealed class BlendSearch(
    TrainingSet known,
    ValidationSet validation,
    TuningOptions options,
    Action<string> report,
    CancellationToken cancellation)
{
    private const int MaxLeaders = 4;
    private const double MaxContentLoss = 0.005;

    // The content model's weights to try, relative to the largest weight. The last is its minimum.
    private static readonly float[] _contentWeights = [0.5f, 0.25f, 0.1f];

    private static readonly float[] _recencies = [1, 0.95f, 0.9f, 0.8f, 0.7f, 0.6f, 0.5f, 0.4f, 0.3f];

    private readonly DataShape _shape = DataShape.Measure(known.Matrix);
    private readonly FittedModels _models = new(known, options.Threads, options.Seed, cancellation);
    private readonly StopSignal _stop = new(options.ShouldStop);
    private readonly double _budget = options.Budget.TotalSeconds * TrainingCost.ReferenceSpeed;
    private float _recency = 1;

    public TunedBlend Run()
    {
        var plan = new SearchPlan(_shape, options, known);
        foreach (var (method, reason) in plan.Skipped)
        {
            report($"{method} is skipped: {reason}");
        }

        _recency = known.Histories.IsOrdered ? TuneRecency() : 1;
        report($"recency {_recency}");
        TunedMethod[] singles = [.. TuneMethods(plan).OrderByDescending(single => single.Ndcg)];
        var tuned = Array.ConvertAll(singles, single => single.Config);
        var configs = tuned
            .Concat(tuned.SelectMany(config => config.Method.Variants(config)))
            .Concat(plan.Untuned.Select(method => method.Space.Start))
            .DistinctBy(config => config.ToString())
            .ToArray();
        var (weights, ndcg) = LearnWeights(configs);
        var kept = Enumerable.Range(0, weights.Length).Where(member => weights[member] != 0).ToArray();
        report($"blend: NDCG@20 {ndcg:F4} with "
            + string.Join(", ", kept.Select(member => $"{weights[member]:F3} {configs[member]}")));
        if (_stop.WasTriggered)
        {
            report("the search was cut short by the clock: another run on the same data may end at another model");
        }

        return new TunedBlend
        {
            Members = [.. kept.Select(member => configs[member])],
            Weights = [.. kept.Select(member => weights[member])],
            Recency = _recency,
            Ndcg = ndcg,
            Single = singles,
            Skipped = plan.Skipped,
            WasCutShort = _stop.WasTriggered,
        };
    }

    private HeldOut Sample(int maxUsers) => new HeldOut(validation, maxUsers, options.Seed).WithRecency(_recency);

    private float TuneRecency()
    {
        var model = _models.Get(MethodConfig.Create(ItemNeighbours.KindName));
        var users = Sample(options.MaxUsers);
        return _recencies.MaxBy(recency => users.WithRecency(recency).Ndcg(model, options.Threads, cancellation));
    }

    // Every method is fitted once. Those that lead then share the budget, and the next ones get what they leave.
    private IEnumerable<TunedMethod> TuneMethods(SearchPlan plan)
    {
        var users = Sample(options.MaxUsers);
        var searches = plan.Tuned
            .Select(method => new ParameterSearch(method.Space, _models, _shape, users, options, _stop, cancellation))
            .Select(search => (Search: search, First: search.Tune(budget: 0)))
            .OrderByDescending(one => one.First.Ndcg).ToArray();

        // The blend gets a fifth.
        var left = (0.8 * _budget) - searches.Sum(one => ToOperations(one.First.Work));
        foreach (var leaders in searches.Chunk(MaxLeaders))
        {
            // The quickest comes first, so that the slower ones get what it leaves.
            foreach (var (at, (search, first)) in leaders.OrderBy(one => one.First.Work).Index())
            {
                var tuned = search.Tune(ToOperations(first.Work) + (left / (leaders.Length - at)));
                left -= ToOperations(tuned.Work - first.Work);
                report($"{tuned.Config}: NDCG@20 {tuned.Ndcg:F4}, {tuned.Tried} settings, "
                    + $"{tuned.Work.TotalSeconds:F1} s of work");
                yield return tuned;
            }
        }

        static double ToOperations(TimeSpan work) => work.TotalSeconds * TrainingCost.ReferenceSpeed;
    }

    private (float[] Weights, double Ndcg) LearnWeights(MethodConfig[] configs)
    {
        var members = Array.ConvertAll(configs, _models.Get);
        report($"learning the weights of {members.Length} members");
        var candidates = BlendWeights.Collect(members, Sample(options.MaxBlendUsers), options.Threads, cancellation);
        var weights = candidates.Learn(cancellation);

        // Validation has few new items, so it undervalues the content model. Without that model, new items would never
        // be shown and never get interactions. It gets as much weight as costs almost nothing.
        if (Array.FindIndex(configs, config => config.Kind == ContentSimilarity.KindName) is >= 0 and var content)
        {
            var (learnt, floor) = (weights[content], (1 - MaxContentLoss) * candidates.Ndcg(weights));
            foreach (var weight in _contentWeights)
            {
                weights[content] = Math.Max(learnt, weight);
                if (candidates.Ndcg(weights) >= floor)
                {
                    break;
                }
            }
        }

        return (weights, candidates.Ndcg(weights));
    }
}
