using Ecom.Algorithms.Recommendation.Tuning;

namespace Ecom.Algorithms.Recommendation.Methods;

/// <summary>The methods that count interactions, or look up similar items or users.</summary>
internal static class NeighbourMethods
{
    public static IReadOnlyList<RecommenderMethod> All { get; } =
    [
        new(ContentSimilarity.KindName, ContentSimilarity.ReadBody)
        {
            Role = BlendRole.Untuned,
            Needs = Requirement.Attributes,
            Fit = fit => ContentSimilarity.Fit(fit.Data.Attributes!, fit.Ids),
            // An item has about ten attributes.
            FitCost = (_, data) => (500.0 * data.Items, 400.0 * data.Items),
            ScoreCost = (_, data) => data.HistoryLength * data.Items,
        },
        new(Popularity.KindName, Popularity.ReadBody)
        {
            Role = BlendRole.Untuned,
            Fit = fit => Popularity.Fit(fit.Matrix, fit.Ids),
            FitCost = (_, data) => (5.0 * data.Entries, 8.0 * data.Items),
            ScoreCost = (_, _) => 0,
        },
        new(ItemNeighbours.KindName, (reader, ids) => ItemSimilarity.ReadBody(ItemNeighbours.KindName, reader, ids))
        {
            Parameters =
            [
                new("weighting", (int)NeighbourWeighting.TfIdf, [0, 1, 2]),
                new("neighbours", 100, [20, 50, 100, 200, 500, 1_000]),
                new("shrinkage", 0, [0, 5, 20, 100]),
            ],
            Fit = fit => ItemNeighbours.Fit(fit.Matrix, fit.Ids, new()
            {
                Weighting = (NeighbourWeighting)(int)fit["weighting"],
                Neighbours = (int)fit["neighbours"],
                Shrinkage = fit["shrinkage"],
                Threads = fit.Threads,
            }, fit.Cancellation),
            FitCost = SimilarityCost,
            ScoreCost = (config, data) => data.HistoryLength * config["neighbours"],
        },
        new(RandomWalk.KindName, (reader, ids) => ItemSimilarity.ReadBody(RandomWalk.KindName, reader, ids))
        {
            Parameters =
            [
                new("alpha", 0.7, [0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.2]) { Start = 0.6 },
                new("userAlpha", 0.7, [0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.2]) { Start = 0.6 },
                new("beta", 0.5, [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 1]) { Start = 0.4 },
                new("neighbours", 200, [50, 100, 200, 500, 1_000]),
            ],
            Fit = fit => RandomWalk.Fit(fit.Matrix, fit.Ids, new()
            {
                Alpha = fit["alpha"],
                UserAlpha = fit["userAlpha"],
                Beta = fit["beta"],
                Neighbours = (int)fit["neighbours"],
                Threads = fit.Threads,
            }, fit.Cancellation),
            FitCost = SimilarityCost,
            ScoreCost = (config, data) => data.HistoryLength * config["neighbours"],
        },
        new(UserNeighbours.KindName, UserNeighbours.ReadBody)
        {
            Role = BlendRole.Extended,
            Parameters = [new("neighbours", 200, [50, 100, 200, 500, 1_000]), new("shrinkage", 5, [0, 5, 20])],
            Fit = fit => UserNeighbours.Fit(
                fit.Matrix,
                fit.Ids,
                new() { Neighbours = (int)fit["neighbours"], Shrinkage = (float)fit["shrinkage"] }),
            FitCost = (_, data) => (30.0 * data.Entries, data.MatrixBytes + (4.0 * data.Users)),
            ScoreCost = (config, data) => UserSearchCost(data) + (2 * data.HistoryLength * config["neighbours"]),
        },
        new(NeighbourRegression.KindName, NeighbourRegression.ReadBody)
        {
            Role = BlendRole.Extended,
            Parameters =
            [
                new("regularisation", 0.3, [0.01, 0.03, 0.1, 0.3]),
                new("exponent", 0.3, [0.1, 0.2, 0.3, 0.4, 0.5]),
                new("neighbours", 300),
            ],
            Fit = fit => NeighbourRegression.Fit(
                fit.Matrix, fit.Ids, (int)fit["neighbours"], (float)fit["regularisation"], fit["exponent"]),
            FitCost = (_, data) => (50.0 * data.Entries, data.MatrixBytes + (16.0 * data.Users)),
            ScoreCost = (config, data) => UserSearchCost(data) + (9 * data.HistoryLength * config["neighbours"]),
        },
    ];

    private static (double, double) SimilarityCost(MethodConfig config, DataShape data)
    {
        var kept = data.Items * Math.Min(config["neighbours"], data.Items);
        return (
            (5.5 * data.PairsByUser) + Math.Pow(data.Items, 2) + (100 * (data.Entries + kept)),
            (2 * data.MatrixBytes) + (16 * kept));
    }

    private static double UserSearchCost(DataShape data) =>
        (2 * data.PairsByItem / Math.Max(1, data.Users)) + (5.0 * data.Users);
}
