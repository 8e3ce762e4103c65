namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>Learns the weight of each kind of event relative to the target kind.</summary>
/// <remarks>
/// Uses coordinate ascent over a fixed list of values, until a round brings no improvement or the evaluations are used
/// up. Deterministic if the objective is. Cost: kinds × 10 evaluations per round.
/// </remarks>
public static class EventWeights
{
    private static readonly double[] _values = [0, 0.01, 0.03, 0.1, 0.2, 0.4, 0.7, 1, 1.5, 2.5];

    /// <summary>Learns the weights.</summary>
    /// <param name="start">Weight of each kind to begin with.</param>
    /// <param name="target">The kind that is predicted: its weight stays as it is.</param>
    /// <param name="evaluate">The objective; higher is better.</param>
    /// <param name="maxTries">The maximum number of evaluations, at least 1.</param>
    /// <returns>The best weights and their objective value.</returns>
    public static (IReadOnlyDictionary<string, double> Weights, double Value) Learn(
        IReadOnlyDictionary<string, double> start,
        string target,
        Func<IReadOnlyDictionary<string, double>, double> evaluate,
        int maxTries = int.MaxValue)
    {
        var kinds = start.Keys.Where(kind => kind != target).Order(StringComparer.Ordinal).ToArray();
        var weights = start.ToDictionary(StringComparer.Ordinal);
        var best = evaluate(weights);
        var tries = 1;
        for (var improved = true; improved;)
        {
            improved = false;
            foreach (var kind in kinds)
            {
                foreach (var value in _values.Where(value => value != weights[kind]).ToArray())
                {
                    if (tries++ >= maxTries)
                    {
                        return (weights, best);
                    }

                    var before = weights[kind];
                    weights[kind] = value;
                    var reached = evaluate(weights);
                    improved |= reached > best;
                    (best, weights[kind]) = reached > best ? (reached, value) : (best, before);
                }
            }
        }

        return (weights, best);
    }
}
