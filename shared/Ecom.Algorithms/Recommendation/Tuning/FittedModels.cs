using Ecom.Algorithms.Recommendation.Methods;

namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>Fits methods on one training set, and reuses the work of the models that it keeps.</summary>
/// <param name="data">The training data.</param>
/// <param name="threads">The number of threads. It does not affect the result.</param>
/// <param name="seed">The random seed.</param>
/// <param name="cancellation">Stops a fit.</param>
public sealed class FittedModels(TrainingSet data, int threads, int seed, CancellationToken cancellation = default)
{
    private readonly Dictionary<string, (MethodConfig Config, IRecommender Model)> _kept = [];

    /// <summary>Returns the model of a configuration, and keeps it if it is the first of its method.</summary>
    public IRecommender Get(MethodConfig config)
    {
        if (_kept.TryGetValue(config.Kind, out var kept) && kept.Config.ToString() == config.ToString())
        {
            return kept.Model;
        }

        var model = kept.Model is null ? null
            : config.Method.Derive?.Invoke(
                new FitContext(config, data, threads, seed, cancellation), kept.Config, kept.Model);
        model ??= config.Fit(data, threads, seed, cancellation);
        _kept.TryAdd(config.Kind, (config, model));
        return model;
    }

    /// <summary>Replaces the model that is kept for a method.</summary>
    internal void Keep(MethodConfig config, IRecommender model) => _kept[config.Kind] = (config, model);
}
