using Ecom.Algorithms.Recommendation.Methods;

namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>A tuned configuration and its result on held-out users.</summary>
/// <param name="Config">The configuration.</param>
/// <param name="Ndcg">Mean NDCG@20.</param>
/// <param name="Tried">Settings that were tried for it.</param>
/// <param name="Work">Their estimated cost, as time on one reference core.</param>
public sealed record TunedMethod(MethodConfig Config, double Ndcg, int Tried, TimeSpan Work);

/// <summary>Tunes one method's hyperparameters by coordinate ascent.</summary>
/// <remarks>
/// Each parameter has an ordered list of values. Starting from the default, adjacent values are tried while they
/// improve the result, until none does or the budget is exhausted. Results are cached. The budget uses estimated rather
/// than measured cost, so the search is the same on any machine unless the caller stops it.
/// </remarks>
internal sealed class ParameterSearch(
    SearchSpace space,
    FittedModels models,
    DataShape shape,
    HeldOut heldOut,
    TuningOptions options,
    StopSignal stop,
    CancellationToken cancellation)
{
    private readonly Dictionary<string, double> _known = [];
    private double _work;

    /// <param name="budget">
    /// The budget in operations, including those of earlier calls; see <see cref="TrainingCost"/>. The first setting is
    /// always tried.
    /// </param>
    public TunedMethod Tune(double budget)
    {
        var places = space.Parameters.Select(parameter => Array.IndexOf(parameter.Values, parameter.Start)).ToArray();
        var best = Measure(places);
        for (var improved = true; improved;)
        {
            improved = false;
            for (var parameter = 0; parameter < places.Length; parameter++)
            {
                foreach (var step in new[] { 1, -1 })
                {
                    while (TryStep(places, parameter, step, best, budget) is { } better)
                    {
                        best = better;
                        improved = true;
                    }
                }
            }
        }

        return new TunedMethod(
            space.CreateConfig(places), best, _known.Count, new TrainingCost(_work, 0).ReferenceTime);
    }

    /// <summary>Estimates the cost of a full search, which tries each value of each parameter about once.</summary>
    /// <param name="space">The search space.</param>
    /// <param name="shape">The data.</param>
    /// <param name="maxUsers">The maximum number of validation users.</param>
    public static double EstimateWork(SearchSpace space, DataShape shape, int maxUsers) => space.Parameters.Sum(
        parameter => parameter.Values.Sum(value => EstimateWork(
            space.Start.With(parameter.Name, value), shape, Math.Min(maxUsers, shape.Users))));

    // Moves one parameter and returns the improved value, or restores the parameter and returns null.
    private double? TryStep(int[] places, int parameter, int step, double best, double budget)
    {
        var place = places[parameter] + step;
        if (place < 0 || place >= space.Parameters[parameter].Values.Length)
        {
            return null;
        }

        places[parameter] = place;
        if (!stop.ShouldStop && _work + EstimateWork(space.CreateConfig(places)) <= budget
            && space.CreateConfig(places).EstimateFit(shape).Bytes <= options.MaxBytes
            && Measure(places) is var value && value > best)
        {
            return value;
        }

        places[parameter] -= step;
        return null;
    }

    private double Measure(int[] places)
    {
        var config = space.CreateConfig(places);
        var name = config.ToString();
        if (!_known.TryGetValue(name, out var value))
        {
            _work += EstimateWork(config);
            var model = models.Get(config);
            value = heldOut.Ndcg(model, options.Threads, cancellation);
            if (_known.Values.All(other => value > other))
            {
                models.Keep(config, model);
            }

            _known.Add(name, value);
        }

        return value;
    }

    // Cached results cost nothing.
    private double EstimateWork(MethodConfig config) => _known.ContainsKey(config.ToString())
        ? 0
        : EstimateWork(config, shape, heldOut.Users.Count);

    private static double EstimateWork(MethodConfig config, DataShape shape, int users) =>
        config.EstimateFit(shape).Operations + config.EstimateScoring(shape, users).Operations;
}

/// <summary>The hyperparameter search space of one method.</summary>
internal sealed record SearchSpace(string Kind, IReadOnlyList<Parameter> Parameters)
{
    /// <summary>The initial configuration.</summary>
    public MethodConfig Start => new(Kind, Parameters.ToDictionary(one => one.Name, one => one.Start));

    /// <summary>Returns the configuration at the given index of each parameter's values.</summary>
    public MethodConfig CreateConfig(IReadOnlyList<int> places) => new(
        Kind,
        Parameters.Index().ToDictionary(
            parameter => parameter.Item.Name, parameter => parameter.Item.Values[places[parameter.Index]]));
}
