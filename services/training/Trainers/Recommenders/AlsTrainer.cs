using System.Text.Json;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Training.Tasks;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>
/// Trains alternating least squares on implicit feedback. The dot product of a customer's and a product's vector
/// predicts interest.
/// </summary>
internal sealed class AlsTrainer : RecommenderTrainer
{
    private const double ValidationShare = 0.15;

    public override string Name => "als";

    public override TrainerOptions ReadOptions(JsonElement? given) => TrainerOptionsReader.Read<AlsOptions>(given);

    protected override IReadOnlyList<ModelCost> Predict(DataShape shape, RecommenderOptions options)
    {
        var own = (AlsOptions)options;
        var config = new MethodConfig(Name, new Dictionary<string, double>
        {
            ["factors"] = own.Factors,
            ["iterations"] = own.Iterations,
        });
        return [new ModelCost(Name, MethodCosts.EstimateFit(config, shape))];
    }

    protected override RecommenderOptions Tune(
        RecommenderData data,
        RecommenderOptions options,
        int threads,
        Action<string> report,
        CancellationToken cancellation)
    {
        var split = SplitValidation(data, ValidationShare);
        return !split.IsEmpty && LearntWeights.Learn(split, options, threads, report, cancellation) is { } weights
            ? options with { Settled = new TunedConfig { EventWeights = weights } }
            : options;
    }

    protected override IRecommender Fit(
        RecommenderData data, TrainerOptions options, int threads, CancellationToken cancellation)
    {
        var own = (AlsOptions)options;
        var settings = new AlternatingLeastSquaresOptions
        {
            Factors = own.Factors,
            Regularisation = own.Regularisation,
            UnobservedWeight = own.UnobservedWeight,
            FrequencyExponent = own.FrequencyExponent,
            Iterations = own.Iterations,
            Seed = own.Seed,
            Threads = threads,
        };
        return AlternatingLeastSquares.Fit(data.Matrix, data.Products, settings, cancellation);
    }
}
