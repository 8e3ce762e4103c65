namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>The default pipeline: tries every method that fits, then blends them, on held-out data.</summary>
/// <remarks>
/// Each registered method is fitted once, and the budget for tuning goes first to those that lead. The best
/// configurations and their variants become members of a blend. Its weights are learned, and members with weight 0 are
/// dropped. Test data is never used here.
/// </remarks>
public static class RecommenderTuning
{
    /// <summary>Runs the search and returns the tuned blend.</summary>
    /// <param name="known">The training data.</param>
    /// <param name="validation">The held-out cases, with the same items.</param>
    /// <param name="options">Settings.</param>
    /// <param name="progress">Receives progress messages; may be null.</param>
    /// <param name="cancellation">Stops the search.</param>
    /// <exception cref="ArgumentException">No user has a held-out item.</exception>
    public static TunedBlend Tune(
        TrainingSet known,
        ValidationSet validation,
        TuningOptions options,
        Action<string>? progress = null,
        CancellationToken cancellation = default)
    {
        return validation.Targets.Count == 0
            ? throw new ArgumentException("No user has an item in the held-out part.", nameof(validation))
            : new BlendSearch(known, validation, options, progress ?? (_ => { }), cancellation).Run();
    }

    /// <summary>Estimates the cost of the search and its blend.</summary>
    /// <param name="shape">The shape of the training data.</param>
    /// <param name="options">Settings.</param>
    /// <returns>
    /// The cost of one fit of each method, followed by that of the blend, which includes the search and its members.
    /// </returns>
    public static IReadOnlyList<ModelCost> EstimateCost(DataShape shape, TuningOptions options)
    {
        var plan = new SearchPlan(shape, options, data: null);
        var spaces = plan.Tuned.ConvertAll(method => method.Space);
        var starts = spaces.Select(space => space.Start).ToList();
        var members = starts.Where(start => start.Method.Derive is null)
            .SelectMany(start => start.Method.Variants(start))
            .Concat(starts)
            .Concat(plan.Untuned.Select(method => method.Space.Start))
            .ToList();
        var users = Math.Min(options.MaxBlendUsers, shape.Users);
        var candidates = members.Aggregate(
            // A member's best of each user, with the scores of all members. About half of them are duplicates.
            new TrainingCost(0, (long)users * BlendWeights.CandidatesPerMember * members.Count * members.Count * 2),
            (sum, member) => sum.Add(member.EstimateScoring(shape, users)));
        // On small data, the search finishes before the budget is used up.
        var search = new TrainingCost(
            Math.Min(
                options.Budget.TotalSeconds * TrainingCost.ReferenceSpeed,
                spaces.Sum(space => ParameterSearch.EstimateWork(space, shape, options.MaxUsers))),
            0);
        return
        [
            .. starts.Select(start => new ModelCost(start.Kind, start.EstimateFit(shape))),
            new ModelCost(Blend.KindName, search.Add(candidates).Add(EstimateMembers(members, shape))),
        ];
    }

    /// <summary>Estimates the cost of fitting a tuned blend.</summary>
    public static TrainingCost EstimateCost(DataShape shape, TunedBlend blend)
    {
        return EstimateMembers(blend.Members, shape);
    }

    private static TrainingCost EstimateMembers(IEnumerable<MethodConfig> members, DataShape shape) =>
        members.Aggregate(new TrainingCost(0, 0), (sum, member) => sum.Add(member.EstimateFit(shape) with
        {
            // libtorch's memory lies outside the managed heap that the limit applies to, and is reused after a fit.
            Bytes = member.NeedsLibtorch() ? 0 : member.EstimateFit(shape).Bytes,
        }));
}

/// <summary>Settings of <see cref="RecommenderTuning"/>.</summary>
public sealed record TuningOptions
{
    /// <summary>The default of <see cref="Budget"/>.</summary>
    public const int DefaultSeconds = 60;

    /// <summary>The default of <see cref="MaxBytes"/>, in MiB.</summary>
    public const int DefaultMegabytes = 512;

    /// <summary>
    /// The search budget shared by all methods, as time on one reference core (<see cref="TrainingCost"/>), so the
    /// search is the same on any machine. Default 60 seconds.
    /// </summary>
    public TimeSpan Budget { get; init; } = TimeSpan.FromSeconds(DefaultSeconds);

    /// <summary>
    /// Called before each fit; returning true stops the search early, which is reported because the result is then not
    /// reproducible. It lets callers enforce a deadline on slow machines. Default null.
    /// </summary>
    public Func<bool>? ShouldStop { get; init; }

    /// <summary>The maximum number of validation users for tuning. Default 4,000.</summary>
    public int MaxUsers { get; init; } = 4_000;

    /// <summary>The maximum number of validation users for learning the blend's weights. Default 12,000.</summary>
    public int MaxBlendUsers { get; init; } = 12_000;

    /// <summary>Methods that would need more memory are left out. Default 512 MiB.</summary>
    public long MaxBytes { get; init; } = DefaultMegabytes << 20;

    /// <summary>The random seed. Default 1.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>Threads. Default all cores.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;
}

/// <summary>The configuration of the tuned default recommender, which is refitted on all data.</summary>
public sealed record TunedBlend
{
    /// <summary>The configuration of each member with a non-zero weight.</summary>
    public required IReadOnlyList<MethodConfig> Members { get; init; }

    /// <summary>Weight of each member.</summary>
    public required IReadOnlyList<float> Weights { get; init; }

    /// <summary>How much an item of a history counts compared with the next newer one.</summary>
    public required float Recency { get; init; }

    /// <summary>NDCG@20 on the held-out users.</summary>
    public required double Ndcg { get; init; }

    /// <summary>
    /// Whether the search was stopped early, in which case the same data and seed may give another model.
    /// </summary>
    public bool WasCutShort { get; init; }

    /// <summary>Each method's individual result, best first.</summary>
    public required IReadOnlyList<TunedMethod> Single { get; init; }

    /// <summary>The reason for each method that was not tried; null in versions that did not record it.</summary>
    public IReadOnlyDictionary<string, string>? Skipped { get; init; }

    /// <summary>Fits the members.</summary>
    /// <param name="data">The training data.</param>
    /// <param name="threads">The number of threads. It does not affect the result.</param>
    /// <param name="seed">The random seed.</param>
    /// <param name="cancellation">Stops the fit.</param>
    public Blend Fit(TrainingSet data, int threads, int seed, CancellationToken cancellation = default) => new(
        [.. Members.Select(new FittedModels(data, threads, seed, cancellation).Get)], Weights, Recency);
}
