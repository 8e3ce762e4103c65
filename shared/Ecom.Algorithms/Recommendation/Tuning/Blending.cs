namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>Selects a blend's members from individually tuned methods and learns their weights.</summary>
internal static class Blending
{
    // The minimum weight of the content model, relative to the largest weight, if items have attributes.
    private const float LeastContent = 0.1f;

    /// <summary>Fits the members and learns their weights. Members with weight 0 are dropped.</summary>
    public static TunedBlend Of(
        TrainingSet known,
        HeldOut heldOut,
        List<TunedRecipe> singles,
        Recipe? behaviours,
        TuningOptions options,
        IProgress<string>? progress,
        CancellationToken cancellation)
    {
        var recipes = MembersFrom(
            singles.ConvertAll(single => single.Recipe), known.Attributes is not null, known.Kinds, behaviours);
        var members = Recipe.FitAll(recipes, known, options.Threads, options.Seed, cancellation);
        progress?.Report($"learning the weights of {members.Length} members on {heldOut.Users.Count} users");
        var candidates = BlendWeights.Collect(members, heldOut, options.Threads, cancellation);
        var start = new float[members.Length];
        start[0] = 1;
        var (weights, ndcg) = candidates.Learn(start, cancellation);
        // Validation has few new items, so it undervalues the content model. Without that model, new items would never
        // be shown and never get interactions.
        foreach (var (member, _) in recipes.Index().Where(pair => pair.Item.Kind == ContentSimilarity.KindName))
        {
            weights[member] = Math.Max(weights[member], LeastContent * weights.Max(weight => Math.Abs(weight)));
            ndcg = candidates.Ndcg(weights);
        }

        var kept = Enumerable.Range(0, weights.Length).Where(member => weights[member] != 0).ToArray();
        progress?.Report($"blend: NDCG@20 {ndcg:F4} with " + string.Join(
            ", ", kept.Select(member => $"{weights[member]:F2} {recipes[member]}")));
        return new TunedBlend
        {
            Members = [.. kept.Select(member => recipes[member])],
            Weights = [.. kept.Select(member => weights[member])],
            Recency = heldOut.Recency,
            Ndcg = ndcg,
            Single = singles,
        };
    }

    /// <summary>The single methods, their variants, and the methods that need no tuning.</summary>
    public static List<Recipe> MembersFrom(
        IReadOnlyList<Recipe> singles, bool hasAttributes, IReadOnlyList<string> kinds, Recipe? behaviours)
    {
        var recipes = singles.ToList();
        if (recipes.Find(recipe => recipe.Kind == AlternatingLeastSquares.KindName) is { } factors)
        {
            recipes.Add(factors.With("seed", 1));
            recipes.Add(factors.With("seed", 2));
        }

        if (recipes.Find(recipe => recipe.Kind == SpectralFilter.KindName) is { } spectral)
        {
            recipes.Add(spectral.With("power", 4).With("exponent", 0));
            recipes.Add(spectral.With("power", 2).With("exponent", 0));
        }

        if (hasAttributes)
        {
            recipes.Add(new Recipe(ContentSimilarity.KindName, new Dictionary<string, double>()));
        }

        recipes.Add(new Recipe(Popularity.KindName, new Dictionary<string, double>()));
        if (behaviours is not null)
        {
            recipes.AddRange(singles.SelectMany(single => BehaviourSpaces.Views(single, kinds, behaviours)));
        }

        return [.. recipes.DistinctBy(recipe => recipe.ToString())];
    }
}
