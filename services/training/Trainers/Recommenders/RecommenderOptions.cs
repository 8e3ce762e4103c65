using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Training.Tasks;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>The options that all recommender trainers share.</summary>
internal abstract record RecommenderOptions : TrainerOptions
{
    /// <summary>The share of the newest interactions that is held out for testing. Default 0.2.</summary>
    [Range(0.01, 0.9)]
    public double TestShare { get; init; } = 0.2;

    /// <summary>The minimum number of interactions. A run with fewer fails. Default 100.</summary>
    [Range(1, int.MaxValue)]
    public int MinimumInteractions { get; init; } = 100;

    /// <summary>The settings that a search selected. Callers cannot provide them.</summary>
    [JsonIgnore]
    public TunedConfig? Settled { get; init; }
}

internal sealed record PopularityOptions : RecommenderOptions
{
    /// <summary>Age at which an interaction counts half; null for no decay. Default 30.</summary>
    [Range(0.1, 3_650.0)]
    public double? HalfLifeDays { get; init; } = 30;
}

/// <summary>The options of a <see cref="MethodTrainer{TOptions}"/>.</summary>
internal abstract record MethodOptions : RecommenderOptions
{
    /// <summary>Returns the values by the names under which the method has registered them.</summary>
    public abstract (string, double)[] ToParameters();
}

internal sealed record ItemKnnOptions : MethodOptions
{
    /// <summary>The weighting of users: Cosine, TfIdf or Bm25. Default TfIdf.</summary>
    [JsonConverter(typeof(JsonStringEnumConverter<NeighbourWeighting>))]
    public NeighbourWeighting Weighting { get; init; } = NeighbourWeighting.TfIdf;

    /// <summary>Neighbours kept for each product. Default 100.</summary>
    [Range(1, 1_000)]
    public int Neighbours { get; init; } = 100;

    /// <summary>Shrinks similarities that are based on few customers. 0 disables it. Default 0.</summary>
    [Range(0.0, 10_000.0)]
    public double Shrinkage { get; init; }

    public override (string, double)[] ToParameters() =>
        [("weighting", (int)Weighting), ("neighbours", Neighbours), ("shrinkage", Shrinkage)];
}

internal sealed record AlsOptions : MethodOptions
{
    /// <summary>Length of the vectors. Default 64.</summary>
    [Range(1, 512)]
    public int Factors { get; init; } = 64;

    /// <summary>The L2 penalty on a vector, which is multiplied by its frequency scale. Default 0.003.</summary>
    [Range(0.000001, 10_000.0)]
    public float Regularisation { get; init; } = 0.003f;

    /// <summary>Weight of a pair without interaction, compared with 1 for one of weight 1. Default 0.1.</summary>
    [Range(0.000001, 10.0)]
    public float UnobservedWeight { get; init; } = 0.1f;

    /// <summary>
    /// How regularisation scales with the entries of a row: 0 is constant and 1 is proportional. Default 1.
    /// </summary>
    [Range(0.0, 2.0)]
    public float FrequencyExponent { get; init; } = 1;

    /// <summary>Sweeps over customers and products. Default 15.</summary>
    [Range(1, 500)]
    public int Iterations { get; init; } = 15;

    public override (string, double)[] ToParameters() =>
    [
        ("factors", Factors), ("regularisation", Regularisation), ("unobserved", UnobservedWeight),
        ("exponent", FrequencyExponent), ("iterations", Iterations),
    ];
}

internal sealed record VaeOptions : MethodOptions
{
    /// <summary>Width of the hidden layers. Default 600.</summary>
    [Range(1, 4_096)]
    public int Hidden { get; init; } = 600;

    /// <summary>Hidden layers of the encoder. Default 1.</summary>
    [Range(1, 16)]
    public int HiddenLayers { get; init; } = 1;

    /// <summary>Length of the latent vector. Default 400.</summary>
    [Range(1, 4_096)]
    public int Latent { get; init; } = 400;

    /// <summary>The share of a history that is dropped in each step. Default 0.7.</summary>
    [Range(0.0, 0.95)]
    public double Dropout { get; init; } = 0.7;

    /// <summary>Weight of the prior for each item of a history. Default 0.005.</summary>
    [Range(0.0, 10.0)]
    public double Gamma { get; init; } = 0.005;

    /// <summary>The learning rate. Default 0.001.</summary>
    [Range(0.000001, 1.0)]
    public double LearningRate { get; init; } = 0.001;

    /// <summary>The number of histories per step. Default 250.</summary>
    [Range(1, 10_000)]
    public int BatchSize { get; init; } = 250;

    /// <summary>The maximum number of epochs. Training can stop earlier. Default 100.</summary>
    [Range(1, 10_000)]
    public int Epochs { get; init; } = 100;

    /// <summary>The number of epochs without validation improvement after which training stops. Default 10.</summary>
    [Range(1, 1_000)]
    public int Patience { get; init; } = 10;

    public override (string, double)[] ToParameters() =>
    [
        ("epochs", Epochs), ("patience", Patience), ("rate", LearningRate), ("batch", BatchSize),
        ("hidden", Hidden), ("layers", HiddenLayers), ("latent", Latent), ("dropout", Dropout), ("gamma", Gamma),
    ];
}

internal sealed record NcfOptions : MethodOptions
{
    /// <summary>Length of each half of a vector. Default 32.</summary>
    [Range(1, 512)]
    public int Factors { get; init; } = 32;

    /// <summary>The number of random negative products per product in a history. Default 4.</summary>
    [Range(1, 100)]
    public int Negatives { get; init; } = 4;

    /// <summary>The learning rate. Default 0.002.</summary>
    [Range(0.000001, 1.0)]
    public double LearningRate { get; init; } = 0.002;

    /// <summary>The number of histories per step. Default 64.</summary>
    [Range(1, 10_000)]
    public int BatchSize { get; init; } = 64;

    /// <summary>The maximum number of epochs. Training can stop earlier. Default 30.</summary>
    [Range(1, 10_000)]
    public int Epochs { get; init; } = 30;

    /// <summary>The number of epochs without validation improvement after which training stops. Default 4.</summary>
    [Range(1, 1_000)]
    public int Patience { get; init; } = 4;

    public override (string, double)[] ToParameters() =>
    [
        ("epochs", Epochs), ("patience", Patience), ("rate", LearningRate), ("batch", BatchSize),
        ("factors", Factors), ("negatives", Negatives),
    ];
}

internal sealed record BlendOptions : RecommenderOptions
{
    /// <summary>
    /// The work budget of the hyperparameter search, in core seconds of the reference machine. The search stops if it
    /// takes ten times as long. Default 60.
    /// </summary>
    [Range(1, 86_400)]
    public int SearchSeconds { get; init; } = TuningOptions.DefaultSeconds;

    /// <summary>The newest share of the training set, which is used to choose settings. Default 0.15.</summary>
    [Range(0.01, 0.5)]
    public double ValidationShare { get; init; } = 0.15;

    /// <summary>The memory limit per method in MiB. Methods that need more are skipped. Default 512.</summary>
    [Range(16, 1_000_000)]
    public int MostMegabytes { get; init; } = TuningOptions.DefaultMegabytes;
}
