using Ecom.Algorithms.Recommendation.Tuning;

namespace Ecom.Algorithms.Recommendation.Methods;

/// <summary>What a method needs besides interactions.</summary>
internal enum Requirement
{
    None,
    Order,
    Attributes,
    Libtorch,
}

/// <summary>How the blend treats a method.</summary>
internal enum BlendRole
{
    /// <summary>It is tuned, and tried once even if that exceeds the budget.</summary>
    Standard,

    /// <summary>It is tuned only if there is enough data and the budget covers a fit.</summary>
    Optional,

    /// <summary>It is optional, and gains so little that only a long search on plenty of data tries it.</summary>
    Extended,

    /// <summary>It is a candidate with its default parameters.</summary>
    Untuned,
}

/// <summary>A hyperparameter.</summary>
/// <param name="Name">Its name in a <see cref="MethodConfig"/>.</param>
/// <param name="Default">Its value where a configuration has none.</param>
/// <param name="Values">The ascending values to search, if any.</param>
internal sealed record Parameter(string Name, double Default, params double[] Values)
{
    /// <summary>The one of <see cref="Values"/> at which the search begins.</summary>
    public double Start { get; init; } = Default;
}

/// <summary>The arguments of a fit.</summary>
internal sealed record FitContext(
    MethodConfig Config, TrainingSet Data, int Threads, int Seed, CancellationToken Cancellation)
{
    public double this[string parameter] => Config[parameter];

    public Interactions Matrix => Data.Matrix;

    public IReadOnlyList<string> Ids => Data.ItemIds;
}

/// <summary>Everything that storage, tuning, blending and training need to know about a recommender.</summary>
/// <remarks>
/// Costs are nanoseconds on a reference core, fitted to CPU time on MovieLens 1M, Amazon Beauty and Gowalla, and bytes
/// computed from array sizes. They are formulas rather than measurements, so that searches are reproducible.
/// </remarks>
internal sealed record RecommenderMethod(string Name, Func<BinaryReader, string[], IRecommender> Read)
{
    public required Func<FitContext, IRecommender> Fit { get; init; }

    public required Func<MethodConfig, DataShape, (double Nanoseconds, double Bytes)> FitCost { get; init; }

    /// <summary>The nanoseconds that it takes to score one visitor.</summary>
    public required Func<MethodConfig, DataShape, double> ScoreCost { get; init; }

    /// <summary>The hyperparameters, in the order in which they are searched.</summary>
    public IReadOnlyList<Parameter> Parameters { get; init; } = [];

    /// <summary>Cheaper values of parameters, which are applied in turn until a fit is affordable.</summary>
    public IReadOnlyList<(string Name, double Value)> Reductions { get; init; } = [];

    public BlendRole Role { get; init; }

    public Requirement Needs { get; init; }

    /// <summary>The number of items beyond which the method is too large or too slow for a blend.</summary>
    public int MaxItems { get; init; } = int.MaxValue;

    /// <summary>Further candidates for the blend, derived from the tuned configuration.</summary>
    public Func<MethodConfig, MethodConfig[]> Variants { get; init; } = _ => [];

    /// <summary>Derives a model cheaply from one with another configuration, or returns null if it cannot.</summary>
    public Func<FitContext, MethodConfig, IRecommender, IRecommender?>? Derive { get; init; }

    public SearchSpace Space => new(Name, [.. Parameters.Where(parameter => parameter.Values.Length > 0)]);

    /// <summary>Returns the method with a search that keeps a parameter at one value.</summary>
    public RecommenderMethod WithFixed(string name, double value) => this with
    {
        Parameters = [.. Parameters.Select(one => one.Name == name ? new Parameter(name, value, value) : one)],
    };
}
