namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>Selects a blend's members from individually tuned methods and learns their weights.</summary>
internal static class Blending
{
    // The minimum weight of the content model, relative to the largest weight, if items have attributes.
    private const float MinContentWeight = 0.1f;

    /// <summary>Fits the members and learns their weights. Members with weight 0 are dropped.</summary>
    public static TunedBlend Fit(
        TrainingSet known,
        HeldOut heldOut,
        List<TunedMethod> singles,
        MethodConfig? behaviours,
        TuningOptions options,
        IProgress<string>? progress,
        CancellationToken cancellation)
    {
        var configs = MembersFrom(
            singles.ConvertAll(single => single.Config), known.Attributes is not null, known.Kinds, behaviours);
        var members = MethodConfig.FitAll(configs, known, options.Threads, options.Seed, cancellation);
        progress?.Report($"learning the weights of {members.Length} members on {heldOut.Users.Count} users");
        var candidates = BlendWeights.Collect(members, heldOut, options.Threads, cancellation);
        var start = new float[members.Length];
        start[0] = 1;
        var (weights, ndcg) = candidates.Learn(start, cancellation);
        // Validation has few new items, so it undervalues the content model. Without that model, new items would never
        // be shown and never get interactions.
        foreach (var (member, _) in configs.Index().Where(pair => pair.Item.Kind == ContentSimilarity.KindName))
        {
            weights[member] = Math.Max(weights[member], MinContentWeight * weights.Max(weight => Math.Abs(weight)));
            ndcg = candidates.Ndcg(weights);
        }

        var kept = Enumerable.Range(0, weights.Length).Where(member => weights[member] != 0).ToArray();
        progress?.Report($"blend: NDCG@20 {ndcg:F4} with " + string.Join(
            ", ", kept.Select(member => $"{weights[member]:F2} {configs[member]}")));
        return new TunedBlend
        {
            Members = [.. kept.Select(member => configs[member])],
            Weights = [.. kept.Select(member => weights[member])],
            Recency = heldOut.Recency,
            Ndcg = ndcg,
            Single = singles,
        };
    }

    /// <summary>The single methods, their variants, and the methods that need no tuning.</summary>
    public static List<MethodConfig> MembersFrom(
        IReadOnlyList<MethodConfig> singles, bool hasAttributes, IReadOnlyList<string> kinds, MethodConfig? behaviours)
    {
        var configs = singles.ToList();
        if (configs.Find(config => config.Kind == AlternatingLeastSquares.KindName) is { } factors)
        {
            configs.Add(factors.With("seed", 1));
            configs.Add(factors.With("seed", 2));
        }

        if (configs.Find(config => config.Kind == SpectralFilter.KindName) is { } spectral)
        {
            configs.Add(spectral.With("power", 4).With("exponent", 0));
            configs.Add(spectral.With("power", 2).With("exponent", 0));
        }

        if (hasAttributes)
        {
            configs.Add(new MethodConfig(ContentSimilarity.KindName, new Dictionary<string, double>()));
        }

        configs.Add(new MethodConfig(Popularity.KindName, new Dictionary<string, double>()));
        if (behaviours is not null)
        {
            configs.AddRange(singles.SelectMany(single => BehaviourSpaces.Variants(single, kinds, behaviours)));
        }

        return [.. configs.DistinctBy(config => config.ToString())];
    }
}
