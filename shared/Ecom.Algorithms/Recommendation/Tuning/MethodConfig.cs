using System.Globalization;
using Ecom.Algorithms.Recommendation.Methods;

namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>A method and its hyperparameters, which can be refitted on newer data.</summary>
/// <param name="Kind">The method.</param>
/// <param name="Parameters">Its parameters by name; those that are missing have the method's default.</param>
public sealed record MethodConfig(string Kind, IReadOnlyDictionary<string, double> Parameters)
{
    internal RecommenderMethod Method =>
        RecommenderMethods.Find(Kind) ?? throw new ArgumentException($"No method is called '{Kind}'.");

    /// <summary>The value of a parameter, or the method's default.</summary>
    public double this[string name] =>
        Parameters.GetValueOrDefault(name, Method.Parameters.First(one => one.Name == name).Default);

    /// <summary>Creates a configuration from the parameters that differ from the defaults.</summary>
    public static MethodConfig Create(string kind, params (string Name, double Value)[] parameters) =>
        new(kind, parameters.ToDictionary());

    /// <summary>Fits the method.</summary>
    /// <param name="data">The training data.</param>
    /// <param name="threads">The number of threads. It does not affect the result.</param>
    /// <param name="seed">The random seed.</param>
    /// <param name="cancellation">Stops the fit.</param>
    /// <exception cref="ArgumentException">
    /// The method is unknown, or the data lacks something that it needs.
    /// </exception>
    public IRecommender Fit(TrainingSet data, int threads, int seed, CancellationToken cancellation = default)
    {
        return Method.Fit(new(this, data, threads, seed, cancellation));
    }

    /// <summary>Estimates the cost of one fit.</summary>
    public TrainingCost EstimateFit(DataShape shape)
    {
        var (nanoseconds, bytes) = Method.FitCost(this, shape);
        return TrainingCost.FromSeconds(nanoseconds / 1e9, bytes);
    }

    /// <summary>Returns whether a fit needs <see cref="TrainingSet.Networks"/>.</summary>
    public bool NeedsLibtorch() => Method.Needs == Requirement.Libtorch;

    /// <summary>Returns whether the method is a neural network.</summary>
    public bool IsNeural() => NeuralMethods.All.Any(method => method.Name == Kind);

    /// <summary>Estimates the cost of scoring a number of users.</summary>
    internal TrainingCost EstimateScoring(DataShape shape, int users) => TrainingCost.FromSeconds(
        users * (Method.ScoreCost(this, shape) + (1.3 * shape.Items)) / 1e9, 64.0 * shape.Items);

    /// <summary>Returns the name and parameters for display.</summary>
    public override string ToString() => Parameters.Count == 0
        ? Kind
        : $"{Kind} ({string.Join(", ", Parameters.OrderBy(pair => pair.Key, StringComparer.Ordinal)
            .Select(pair => $"{pair.Key} {pair.Value.ToString("G6", CultureInfo.InvariantCulture)}"))})";

    /// <summary>Returns a copy with one parameter changed.</summary>
    public MethodConfig With(string name, double value) =>
        this with { Parameters = new Dictionary<string, double>(Parameters) { [name] = value } };
}
