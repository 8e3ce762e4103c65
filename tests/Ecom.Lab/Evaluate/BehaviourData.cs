using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;

namespace Ecom.Lab.Evaluate;

/// <summary>A data set with several kinds of behaviour, from which purchases are predicted.</summary>
/// <remarks>
/// The weight of each kind is learnt before tuning, on validation purchases. Only purchased products are excluded from
/// lists, so viewed products can still be recommended. The purchases-only variant uses the same pipeline.
/// </remarks>
internal sealed class BehaviourData(
    IdIndex users, IdIndex items, IReadOnlyDictionary<string, List<(int User, int Item)>> kinds,
    List<(int User, int Item)> wanted, List<(int User, int Item)> test)
{
    private const string Bought = "buy";
    private const double StartWeight = 0.4;

    /// <summary>Reads the files.</summary>
    /// <param name="files"><c>buy=FILE,view=FILE…</c>; buy is required.</param>
    /// <param name="valid">The validation purchases.</param>
    /// <param name="test">The test purchases.</param>
    public static BehaviourData Read(string files, string? valid, string test)
    {
        var (users, items) = (new IdIndex(), new IdIndex());
        var kinds = new Dictionary<string, List<(int, int)>>();
        foreach (var part in files.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            if (part.Split('=', 2) is not [var kind, var path])
            {
                throw new SetupException($"--behaviours: '{part}' is not kind=FILE.");
            }

            kinds[kind] = InteractionFile.Read(path, users, items);
        }

        if (!kinds.ContainsKey(Bought))
        {
            throw new SetupException("--behaviours needs buy=FILE: purchases are what is predicted.");
        }

        return new BehaviourData(
            users,
            items,
            kinds,
            InteractionFile.Read(
                valid ?? throw new SetupException("--behaviours needs --valid, purchases to choose weights on."),
                users,
                items),
            InteractionFile.Read(test, users, items));
    }

    /// <summary>The protocol with purchases alone.</summary>
    public RankingData BuysOnly => Weigh(new Dictionary<string, double> { [Bought] = 1 });

    /// <summary>Learns the weight of each kind with the search and the model that the training service uses.</summary>
    public IReadOnlyDictionary<string, double> LearnWeights(
        TuningOptions options, Action<string> report, CancellationToken cancellation)
    {
        var (weights, _) = EventWeights.Learn(
            kinds.Keys.ToDictionary(kind => kind, kind => kind == Bought ? 1 : StartWeight), Bought, Evaluate);
        report("learnt weights: " + string.Join(", ", weights.Select(pair => $"{pair.Key} {pair.Value}")));
        return weights;

        double Evaluate(IReadOnlyDictionary<string, double> trial)
        {
            var data = Weigh(trial);
            var cases = ValidationSet.Create(data.Known, data.Validation, data.ExcludedWhileTuning);
            var model = MethodConfig.Create(RandomWalk.KindName)
                .Fit(data.Known, options.Threads, options.Seed, cancellation);
            return new HeldOut(cases, options.MaxUsers, options.Seed).Ndcg(model, options.Threads, cancellation);
        }
    }

    /// <summary>The protocol in which a user's item has the largest weight among its kinds.</summary>
    public RankingData Weigh(IReadOnlyDictionary<string, double> weights)
    {
        var bought = kinds[Bought];
        return new RankingData
        {
            Known = Set(weights, bought),
            Validation = RankingData.Matrix(wanted, users.Count, items.Count),
            All = Set(weights, [.. bought, .. wanted]),
            Test = RankingData.Matrix(test, users.Count, items.Count),
            ExcludedWhileTuning = RankingData.Matrix(bought, users.Count, items.Count),
            ExcludedInTest = RankingData.Matrix([.. bought, .. wanted], users.Count, items.Count),
        };
    }

    private TrainingSet Set(IReadOnlyDictionary<string, double> weights, List<(int User, int Item)> bought)
    {
        var entries = weights.Where(kind => kind.Value > 0).OrderByDescending(kind => kind.Value)
            .SelectMany(
                kind => kind.Key == Bought ? bought : kinds[kind.Key],
                (kind, pair) => (pair.User, pair.Item, Weight: (float)kind.Value))
            .DistinctBy(one => (one.User, one.Item))
            .ToArray();
        var matrix = Interactions.Create(
            users.Count,
            items.Count,
            Array.ConvertAll(entries, one => one.User),
            Array.ConvertAll(entries, one => one.Item),
            Array.ConvertAll(entries, one => one.Weight));
        return TrainingSet.Create(matrix, items.Ids);
    }
}
