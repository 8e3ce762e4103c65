namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>The default pipeline: tunes every method that fits, then blends them, on held-out data.</summary>
/// <remarks>
/// Each method is tuned separately within its share of the budget. The best configurations, additional seeds of matrix
/// factorisation and higher orders of the graph filter become members of a blend. Its weights are learned, and members
/// with weight 0 are dropped. Test data is never used here.
/// </remarks>
public static class RecommenderTuning
{
    private static readonly float[] _recencies = [0.95f, 0.9f, 0.8f, 0.7f, 0.6f, 0.5f, 0.4f, 0.3f];

    /// <summary>Runs the search and returns the tuned blend.</summary>
    /// <param name="known">The training data.</param>
    /// <param name="targets">The held-out interactions, with the same users and items.</param>
    /// <param name="excluded">Items that are never recommended to each user; null for all that are known.</param>
    /// <param name="options">Settings.</param>
    /// <param name="progress">Receives progress messages; may be null.</param>
    /// <param name="cancellation">Stops the search.</param>
    /// <exception cref="ArgumentException">No user has a held-out item.</exception>
    public static TunedBlend Tune(
        TrainingSet known,
        Interactions targets,
        Interactions? excluded,
        TuningOptions options,
        IProgress<string>? progress = null,
        CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(known);
        ArgumentNullException.ThrowIfNull(options);
        var heldOut = new HeldOut(known, targets, excluded, options.MaxUsers, options.Seed);
        if (heldOut.Users.Count == 0)
        {
            throw new ArgumentException("No user has an item in the held-out part.", nameof(targets));
        }

        var recency = known.Histories.IsOrdered ? TuneRecency(known, heldOut, options, cancellation) : 1;
        progress?.Report($"recency {recency}");
        heldOut = heldOut.WithRecency(recency);
        var stop = new StopSignal(options.ShouldStop);
        var behaviours = known.Kinds.Count > 1
            ? TuneBehaviourWeights(known, heldOut, options, stop, progress, cancellation)
            : null;
        var singles = TuneMethods(known, heldOut, behaviours, options, stop, progress, cancellation);
        var blendUsers = new HeldOut(known, targets, excluded, options.MaxBlendUsers, options.Seed)
            .WithRecency(recency);
        var blend = Blending.Fit(known, blendUsers, singles, behaviours, options, progress, cancellation);
        if (stop.WasTriggered)
        {
            progress?.Report("the search was cut short by the clock: another run on the same data may end at another "
                + "model");
        }

        return blend with { WasCutShort = stop.WasTriggered };
    }

    /// <summary>Estimates the cost of the search and its blend.</summary>
    /// <param name="shape">The shape of the training data.</param>
    /// <param name="options">Settings.</param>
    /// <returns>
    /// The cost of one fit of each method, followed by that of the blend, which includes the search and its members.
    /// </returns>
    public static IReadOnlyList<ModelCost> EstimateCost(DataShape shape, TuningOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        var spaces = SearchSpaces.Create(shape, options.MaxBytes);
        var starts = spaces.Select(space => space.Start).ToList();
        var members = Blending.MembersFrom(starts, hasAttributes: true, [], null);
        var users = Math.Min(options.MaxBlendUsers, shape.Users);
        var candidates = members.Aggregate(
            // A member's best of each user, with the scores of all members.
            new TrainingCost(0, (long)users * BlendWeights.MaxCandidatesPerMember * members.Count * members.Count * 4),
            (sum, member) => sum.Add(MethodCosts.EstimateScoring(member, shape, users)));
        // On small data, the search finishes before the budget is used up.
        var search = new TrainingCost(
            Math.Min(
                options.Budget.TotalSeconds * TrainingCost.ReferenceSpeed,
                spaces.Sum(space => ParameterSearch.EstimateWork(space, shape, options.MaxUsers))),
            0);
        return
        [
            .. starts.Select(start => new ModelCost(start.Kind, MethodCosts.EstimateFit(start, shape))),
            new ModelCost(Blend.KindName, search.Add(candidates).Add(EstimateMembers(members, shape))),
        ];
    }

    /// <summary>Estimates the cost of fitting a tuned blend.</summary>
    public static TrainingCost EstimateCost(DataShape shape, TunedBlend blend)
    {
        ArgumentNullException.ThrowIfNull(blend);
        return EstimateMembers(blend.Members, shape);
    }

    private static TrainingCost EstimateMembers(IEnumerable<MethodConfig> members, DataShape shape) =>
        members.Aggregate(
            new TrainingCost(0, 0), (sum, member) => sum.Add(MethodCosts.EstimateFit(member, shape)));

    private static float TuneRecency(
        TrainingSet known, HeldOut heldOut, TuningOptions options, CancellationToken cancellation)
    {
        var model = new MethodConfig(ItemNeighbours.KindName, new Dictionary<string, double>())
            .Fit(known, options.Threads, options.Seed, cancellation);
        return _recencies.Prepend(1f)
            .MaxBy(recency => heldOut.WithRecency(recency).Ndcg(model, options.Threads, cancellation));
    }

    // Tunes the weights of the other kinds of behaviour relative to the target kind.
    private static MethodConfig TuneBehaviourWeights(
        TrainingSet known,
        HeldOut heldOut,
        TuningOptions options,
        StopSignal stop,
        IProgress<string>? progress,
        CancellationToken cancellation)
    {
        var search = new ParameterSearch(known, known.Shape(), heldOut, options, stop, cancellation);
        var tuned = search.Tune(
            BehaviourSpaces.Weights(known.Kinds), options.Budget.TotalSeconds * TrainingCost.ReferenceSpeed * 0.2);
        progress?.Report($"learnt weights: {tuned.Config}, NDCG@20 {tuned.Ndcg:F4}");
        return tuned.Config;
    }

    private static List<TunedMethod> TuneMethods(
        TrainingSet known,
        HeldOut heldOut,
        MethodConfig? behaviours,
        TuningOptions options,
        StopSignal stop,
        IProgress<string>? progress,
        CancellationToken cancellation)
    {
        var shape = known.Shape();
        var spaces = SearchSpaces.Create(shape, options.MaxBytes).Select(space => behaviours is null
            ? space
            : BehaviourSpaces.Widen(space, known.Kinds, behaviours)).ToList();
        // The blend gets a fifth.
        var left = options.Budget * 0.8;
        var singles = new List<TunedMethod>();
        for (var at = 0; at < spaces.Count; at++)
        {
            // Budget that a fast method leaves unused is shared by the remaining ones.
            var budget = left.TotalSeconds * TrainingCost.ReferenceSpeed / (spaces.Count - at);
            var search = new ParameterSearch(known, shape, heldOut, options, stop, cancellation);
            var tuned = search.Tune(spaces[at], budget);
            left -= tuned.Work;
            singles.Add(tuned);
            progress?.Report($"{tuned.Config}: NDCG@20 {tuned.Ndcg:F4}, {tuned.Tried} settings, "
                + $"{tuned.Work.TotalSeconds:F1} s of work");
        }

        return [.. singles.OrderByDescending(single => single.Ndcg)];
    }
}

/// <summary>Settings of <see cref="RecommenderTuning"/>.</summary>
public sealed record TuningOptions
{
    /// <summary>
    /// The search budget shared by all methods, as time on one reference core (<see cref="TrainingCost"/>), so the
    /// search is the same on any machine. Default 5 minutes.
    /// </summary>
    public TimeSpan Budget { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Called before each fit; returning true stops the search early, which is reported because the result is then not
    /// reproducible. It lets callers enforce a deadline on slow machines. Default null.
    /// </summary>
    public Func<bool>? ShouldStop { get; init; }

    /// <summary>The maximum number of validation users for tuning. Default 2,000.</summary>
    public int MaxUsers { get; init; } = 2_000;

    /// <summary>The maximum number of validation users for learning the blend's weights. Default 6,000.</summary>
    public int MaxBlendUsers { get; init; } = 6_000;

    /// <summary>Methods that would need more memory are left out. Default 1.5 GiB.</summary>
    public long MaxBytes { get; init; } = 3L << 29;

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

    /// <summary>Fits the members.</summary>
    /// <param name="data">The training data.</param>
    /// <param name="threads">The number of threads. It does not affect the result.</param>
    /// <param name="seed">The random seed.</param>
    /// <param name="cancellation">Stops the fit.</param>
    public Blend Fit(TrainingSet data, int threads, int seed, CancellationToken cancellation = default) => new(
        MethodConfig.FitAll(Members, data, threads, seed, cancellation), Weights, Recency);
}
