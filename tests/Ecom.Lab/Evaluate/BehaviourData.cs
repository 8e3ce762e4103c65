using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;

namespace Ecom.Lab.Evaluate;

/// <summary>A data set with several kinds of behaviour, from which purchases are predicted.</summary>
/// <remarks>
/// The weight of each kind is learnt during tuning, on validation purchases. Only purchased products are excluded from
/// lists, so viewed products can still be recommended. A kind that accompanies most purchases is assumed for all of
/// them. The purchases-only variant uses the same pipeline.
/// </remarks>
internal sealed class BehaviourData(
    IdIndex users, IdIndex items, IReadOnlyDictionary<string, List<(int User, int Item)>> kinds,
    List<(int User, int Item)> wanted, List<(int User, int Item)> test)
{
    private const string Bought = "buy";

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
    public RankingData BuysOnly => Data([Bought]);

    /// <summary>The protocol with all kinds.</summary>
    public RankingData AllKinds => Data([Bought, .. kinds.Keys.Where(kind => kind != Bought)]);

    private RankingData Data(string[] names)
    {
        var bought = kinds[Bought];
        return new RankingData
        {
            Known = Set(names, bought),
            Validation = RankingData.Matrix(wanted, users.Count, items.Count),
            All = Set(names, [.. bought, .. wanted]),
            Test = RankingData.Matrix(test, users.Count, items.Count),
            ExcludedWhileTuning = RankingData.Matrix(bought, users.Count, items.Count),
            ExcludedInTest = RankingData.Matrix([.. bought, .. wanted], users.Count, items.Count),
        };
    }

    private TrainingSet Set(string[] names, List<(int User, int Item)> bought)
    {
        var pairs = names.SelectMany((kind, at) =>
            (kind == Bought ? bought : IsImplied(kind) ? [.. kinds[kind], .. bought] : kinds[kind])
            .Select(pair => (pair.User, pair.Item + (at * items.Count)))).ToArray();
        return TrainingSet.Create(RankingData.Matrix(pairs, users.Count, names.Length * items.Count), items.Ids) with
        {
            Kinds = names,
        };
    }

    // If most purchases come with a view, assume that the other views were not recorded. The files end at different
    // times, so the newest purchases, which form the validation set, would otherwise appear to have none.
    private bool IsImplied(string kind)
    {
        HashSet<(int, int)> events = [.. kinds[kind]];
        return kinds[Bought].Count(events.Contains) * 2 > kinds[Bought].Count;
    }
}
