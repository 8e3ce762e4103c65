using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Methods;
using Ecom.Algorithms.Recommendation.Tuning;

namespace Ecom.UnitTests.Algorithms.Recommendation;

/// <summary>Checks the properties that every recommender must have.</summary>
public sealed class RecommenderConformanceTests
{
    // The networks need libtorch and have their own tests.
    public static TheoryData<string> Kinds =>
    [
        .. RecommenderMethods.All.Where(method => method.Needs != Requirement.Libtorch).Select(method => method.Name),
        "blend", "co-purchase",
    ];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Lists_are_sorted_distinct_of_the_requested_length_and_respect_exclusions(string kind)
    {
        var list = Fit(kind, SampleShops.TwoTastes(1))
            .Recommend(SampleShops.History(1, 2, 3), 5, exclude: [1, 2, 3, 4]);

        Assert.Equal(5, list.Count);
        Assert.Equal(5, list.Select(item => item.Item).Distinct().Count());
        Assert.DoesNotContain(list, item => item.Item is >= 1 and <= 4);
        Assert.Equal(list.OrderByDescending(item => item.Score).ThenBy(item => item.Item), list);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_list_holds_the_scores_of_the_model(string kind)
    {
        var model = Fit(kind, SampleShops.TwoTastes(1));
        var scores = new float[20];

        model.Score(SampleShops.History(11, 12), scores);

        Assert.All(
            model.Recommend(SampleShops.History(11, 12), 8, []), item => Assert.Equal(scores[item.Item], item.Score));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Order_and_repetition_in_a_history_change_nothing(string kind)
    {
        var model = Fit(kind, SampleShops.TwoTastes(1));

        var list = model.Recommend(SampleShops.History(3, 5, 7), 10, []);
        var other = model.Recommend(SampleShops.History(7, 3, 5, 3), 10, []);

        // Sums in another order may differ in the last bit.
        Assert.Equal(list.Select(item => item.Item), other.Select(item => item.Item));
        Assert.All(list.Zip(other), pair => Assert.Equal(pair.First.Score, pair.Second.Score, 1e-4f));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Explaining_many_items_equals_explaining_each_alone(string kind)
    {
        var model = Fit(kind, SampleShops.TwoTastes(1));
        var (together, alone) = (new float[4 * 2], new float[2]);
        int[] items = [4, 5, 13, 6];

        model.Contributions(SampleShops.History(3, 12), items, together);

        for (var at = 0; at < items.Length; at++)
        {
            model.Contributions(SampleShops.History(3, 12), [items[at]], alone);
            Assert.All(
                alone.Zip(together[(2 * at)..((2 * at) + 2)]),
                pair => Assert.Equal(pair.First, pair.Second, 1e-4));
        }
    }

    // Measures allocations, which reveal work repeated per item and vary less than time.
    [Theory]
    [MemberData(nameof(Kinds))]
    public void Explaining_a_list_costs_little_more_than_explaining_one_item(string kind)
    {
        var model = Fit(kind, SampleShops.TwoTastes(1));
        long BytesFor(int[] items)
        {
            var parts = new float[items.Length * 2];
            model.Contributions(SampleShops.History(3, 12), items, parts);
            var before = GC.GetAllocatedBytesForCurrentThread();
            model.Contributions(SampleShops.History(3, 12), items, parts);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }

        Assert.InRange(BytesFor([.. Enumerable.Range(0, 20)]), 0, 4 * BytesFor([4]));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void The_same_data_and_seed_give_the_same_bytes_with_any_number_of_threads(string kind)
    {
        var data = SampleShops.TwoTastes(2);

        Assert.Equal(Bytes(Fit(kind, data, threads: 1)), Bytes(Fit(kind, data, threads: 4)));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_model_gives_the_same_results_after_a_round_trip(string kind)
    {
        var model = Fit(kind, SampleShops.TwoTastes(3));

        var back = RecommenderFormat.Read(new MemoryStream(Bytes(model)));

        Assert.Equal(kind, back.Kind);
        Assert.Equal(model.ItemIds, back.ItemIds);
        Assert.Equal(
            model.Recommend(SampleShops.History(4, 14), 20, []), back.Recommend(SampleShops.History(4, 14), 20, []));
        Assert.Equal(model.SimilarItems(4, 20), back.SimilarItems(4, 20));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_truncated_or_foreign_artefact_is_rejected(string kind)
    {
        var bytes = Bytes(Fit(kind, SampleShops.TwoTastes(3)));

        Assert.Throws<InvalidDataException>(() => RecommenderFormat.Read(new MemoryStream(bytes[..^1])));
        Assert.Throws<InvalidDataException>(() => RecommenderFormat.Read(new MemoryStream(bytes[..10])));
        bytes[0] ^= 1;
        Assert.Throws<InvalidDataException>(() => RecommenderFormat.Read(new MemoryStream(bytes)));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Similar_items_never_hold_the_item_and_are_sorted(string kind)
    {
        var similar = Fit(kind, SampleShops.TwoTastes(4)).SimilarItems(6, 7);

        Assert.NotEmpty(similar);
        Assert.DoesNotContain(similar, other => other.Item == 6);
        Assert.Equal(similar.OrderByDescending(other => other.Score).ThenBy(other => other.Item), similar);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void No_interactions_and_no_items_are_handled(string kind)
    {
        var empty = Fit(kind, SampleShops.From(0));
        var silent = Fit(kind, SampleShops.From(3, [], []));

        Assert.Empty(empty.Recommend(SampleShops.History(), 5, []));
        Assert.Empty(silent.Recommend(SampleShops.History(), 5, []));
        Assert.Empty(silent.SimilarItems(1, 5));
        Assert.All(silent.Recommend(SampleShops.History(1), 5, []), item => Assert.Equal(0, item.Score));
    }

    [Theory]
    [InlineData("item-knn")]
    [InlineData("rp3beta")]
    [InlineData("als")]
    [InlineData("user-knn")]
    [InlineData("user-ridge")]
    [InlineData("two-tower")]
    [InlineData("next-item")]
    [InlineData("session-knn")]
    [InlineData("sequential-rules")]
    [InlineData("co-purchase")]
    [InlineData("ease")]
    [InlineData("spectral")]
    [InlineData("blend")]
    public void A_personal_model_stays_within_the_taste_of_a_new_visitor_and_names_a_reason(string kind)
    {
        var model = Fit(kind, SampleShops.TwoTastes(5));

        var list = model.Recommend(SampleShops.History(12, 15), 8, exclude: [12, 15]);

        Assert.All(list, item => Assert.InRange(item.Item, 10, 19));
        Assert.All(list, item => Assert.Contains(item.Because, new[] { 12, 15 }));
        Assert.All(model.SimilarItems(3, 5), other => Assert.InRange(other.Item, 0, 9));
    }

    [Theory]
    [InlineData("item-knn")]
    [InlineData("rp3beta")]
    [InlineData("als")]
    [InlineData("user-knn")]
    [InlineData("user-ridge")]
    [InlineData("two-tower")]
    [InlineData("next-item")]
    [InlineData("session-knn")]
    [InlineData("sequential-rules")]
    [InlineData("co-purchase")]
    [InlineData("ease")]
    [InlineData("spectral")]
    [InlineData("blend")]
    public void An_unknown_item_in_a_history_is_rejected(string kind)
    {
        var model = Fit(kind, SampleShops.TwoTastes(5));

        Assert.Throws<ArgumentOutOfRangeException>(() => model.Recommend(SampleShops.History(20), 1, []));
        Assert.Throws<ArgumentOutOfRangeException>(() => model.Recommend(SampleShops.History(-1), 1, []));
    }

    private static IRecommender Fit(string kind, Interactions data, int threads = 2)
    {
        var ids = SampleShops.Ids(data.ItemCount);
        IRecommender Registered(params (string, double)[] parameters) =>
            MethodConfig.Create(kind, parameters).Fit(TrainingSet.Create(data, ids), threads, seed: 1);

        return kind switch
        {
            "session-knn" => SessionNeighbours.Fit(SampleShops.Sessions(data), ids, new SessionNeighboursOptions
            {
                HistoryDecay = float.PositiveInfinity,
                SpreadDecay = float.PositiveInfinity,
            }),
            "sequential-rules" => SequentialRules.Fit(SampleShops.Sessions(data), ids, new SequentialRulesOptions
            {
                Backward = 1,
                HistoryDecay = float.PositiveInfinity,
            }),
            // Uses the users of an item as its attributes.
            "content" => ContentSimilarity.Fit(data.Transpose(), ids),
            "co-purchase" => CoPurchase.Fit(data, ids, new CoPurchaseOptions()),
            "user-knn" => Registered(("neighbours", 50)),
            "ease" => Registered(("regularisation", 10)),
            "spectral" => Registered(("rank", 2)),
            "als" => Registered(("factors", 2)),
            "next-item" => Registered(("decay", 0), ("factors", 16), ("temperature", 0.5)),
            "two-tower" => Registered(("factors", 16), ("temperature", 0.5)),
            "blend" => BlendTests.Fitted(data, threads),
            _ => Registered(),
        };
    }

    private static byte[] Bytes(IRecommender model)
    {
        using var stream = new MemoryStream();
        model.Write(stream);
        return stream.ToArray();
    }
}
