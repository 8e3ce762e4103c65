using Ecom.Algorithms.Recommendation.Tuning;

namespace Ecom.Algorithms.Recommendation.Methods;

/// <summary>The methods that learn by gradient descent, in the order of their claim to the budget.</summary>
internal static class NeuralMethods
{
    // libtorch trains at 0.4 times the speed of a large matrix product.
    private const double TorchOperationsPerNanosecond = 0.4 * TrainingCost.ReferenceSpeed / 1e9;
    private const double TorchBytes = 250 << 20;

    public static IReadOnlyList<RecommenderMethod> All { get; } =
    [
        Softmax(
            SoftmaxEmbeddings.NextItemKind,
            usesOrder: true,
            new("decay", 1, [0.3, 1, 2]),
            new("temperature", 0.1, [0.06, 0.1, 0.16]),
            new("lookahead", 0.15),
            new("factors", 256),
            new("epochs", 8),
            new("negatives", 512),
            new("rate", 0.3),
            new("offsetRate", 1),
            new("dropout", 0.3)) with
        {
            Reductions = [("factors", 128), ("negatives", 256), ("factors", 64), ("epochs", 4), ("factors", 32)],
        },
        Softmax(
            SoftmaxEmbeddings.TwoTowerKind,
            usesOrder: false,
            new("temperature", 0.07, [0.07, 0.1, 0.14, 0.2]),
            new("factors", 128),
            new("epochs", 30),
            new("negatives", 1_024),
            new("rate", 0.3),
            new("offsetRate", 0.3),
            new("dropout", 0.4)) with
        {
            Reductions = [("negatives", 512), ("factors", 64)],
        },

        // The blend's networks are smaller than those of the trainers, and a patience of 0 disables early stopping.
        new(AutoencoderRecommender.KindName, AutoencoderRecommender.ReadBody)
        {
            Role = BlendRole.Extended,
            Needs = Requirement.Libtorch,
            Parameters =
            [
                new("epochs", 15, [15, 30, 60]), new("patience", 0), new("rate", 0.004), new("batch", 250),
                new("hidden", 200), new("layers", 1), new("latent", 100), new("dropout", 0.5), new("gamma", 0.005),
            ],
            Fit = FitNetwork,
            FitCost = AutoencoderCost,
            ScoreCost = (config, data) => 0.15 * (data.Items + config["hidden"]) * config["latent"],
        },
        new(NeuralFactors.KindName, NeuralFactors.ReadBody)
        {
            Role = BlendRole.Extended,
            Needs = Requirement.Libtorch,
            // Every item passes through the network, so scoring more takes too long.
            MaxItems = 8_000,
            Parameters =
            [
                new("epochs", 10, [10, 20, 40]), new("patience", 0), new("rate", 0.005), new("batch", 64),
                new("factors", 16), new("negatives", 4),
            ],
            Fit = FitNetwork,
            FitCost = NeuralFactorsCost,
            ScoreCost = (config, data) => 0.5 * data.Items * config["factors"] * config["factors"],
        },
    ];

    private static RecommenderMethod Softmax(string name, bool usesOrder, params Parameter[] parameters) =>
        new(name, (reader, ids) => SoftmaxEmbeddings.ReadBody(name, reader, ids))
        {
            Role = BlendRole.Optional,
            Needs = usesOrder ? Requirement.Order : Requirement.None,
            Parameters = parameters,
            Fit = fit => SoftmaxEmbeddings.Fit(fit.Data.Histories, fit.Ids, new()
            {
                UsesOrder = usesOrder,
                Factors = (int)fit["factors"],
                Epochs = (int)fit["epochs"],
                Negatives = (int)fit["negatives"],
                Temperature = (float)fit["temperature"],
                LearningRate = (float)fit["rate"],
                OffsetRate = (float)fit["offsetRate"],
                Dropout = (float)fit["dropout"],
                Decay = usesOrder ? (float)fit["decay"] : 0,
                Lookahead = usesOrder ? (float)fit["lookahead"] : 0,
                Seed = fit.Seed,
                Threads = fit.Threads,
            }, fit.Cancellation),
            FitCost = (config, data) =>
            {
                var examples = usesOrder ? Math.Max(data.Entries - data.Users, data.Entries / 2) : data.Users;
                var softmax = 0.13 * examples * Math.Min(config["negatives"], data.Items);
                return (
                    config["epochs"] * config["factors"] * (softmax + ((usesOrder ? 20.0 : 5) * data.Entries)),
                    data.MatrixBytes + (12 * config["factors"] * data.Items));
            },
            ScoreCost = (config, data) => 0.04 * data.Items * config["factors"],
        };

    private static IRecommender FitNetwork(FitContext fit) =>
        (fit.Data.Networks ?? throw new ArgumentException($"{fit.Config.Kind} needs libtorch.", nameof(fit)))
            .Fit(fit.Config, fit.Data, fit.Seed, fit.Cancellation);

    // An epoch has three passes that train the encoder and one that trains the decoder.
    private static (double, double) AutoencoderCost(MethodConfig config, DataShape data)
    {
        var (hidden, latent) = (config["hidden"], config["latent"]);
        var encoder = (data.Items + ((config["layers"] - 1) * hidden) + (2 * latent)) * hidden;
        var decoder = data.Items * latent;
        return TorchCost(
            config,
            data.Users * ((17 * encoder) + (21 * decoder)),
            (20 * encoder) + (16 * decoder) + (40 * config["batch"] * data.Items));
    }

    private static (double, double) NeuralFactorsCost(MethodConfig config, DataShape data)
    {
        var (factors, pairs) = (config["factors"], data.Entries * (1 + config["negatives"]));
        var pairsOfBatch = pairs / Math.Max(1, data.Users) * config["batch"];
        return TorchCost(
            config,
            factors * ((pairs * ((72 * factors) + 36)) + (8.0 * data.Users * data.Items)),
            (80 * factors * (data.Items + pairsOfBatch)) + (12 * config["batch"] * data.Items));
    }

    // Early stopping trains twice: once to find the number of epochs, and then on all data.
    private static (double, double) TorchCost(MethodConfig config, double operationsPerEpoch, double bytes) => (
        operationsPerEpoch * config["epochs"] * (config["patience"] > 0 ? 2 : 1) / TorchOperationsPerNanosecond,
        bytes + TorchBytes);
}
