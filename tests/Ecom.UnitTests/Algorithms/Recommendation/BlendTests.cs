using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;

namespace Ecom.UnitTests.Algorithms.Recommendation;

public sealed class BlendTests
{
    [Fact]
    public void A_score_is_the_weighted_sum_of_standardised_scores()
    {
        // Popularity 2, 1, 1: deviation √(2/9).
        var popularity = Popularity.Fit(SampleShops.From(3, [0, 1], [0, 2]), SampleShops.Ids(3));
        var blend = new Blend([popularity, popularity], [1, 0.5f], recency: 1);
        var scores = new float[3];

        blend.Score(SampleShops.History(1), scores);

        Assert.Equal(1.5 * 2 / Math.Sqrt(2.0 / 9), scores[0], 1e-4);
    }

    [Fact]
    public void A_newer_item_counts_more_when_histories_fade()
    {
        var data = SampleShops.From(4, [0, 1], [0, 1], [2, 3], [2, 3]);
        var model = ItemNeighbours.Fit(data, SampleShops.Ids(4), new ItemNeighboursOptions { Threads = 1 });
        var blend = new Blend([model], [1], recency: 0.5f);

        Assert.Equal(1, blend.Recommend(SampleShops.History(2, 0), 1, [2, 0])[0].Item);
        Assert.Equal(3, blend.Recommend(SampleShops.History(0, 2), 1, [2, 0])[0].Item);
    }

    [Fact]
    public void Batch_scores_equal_single_scores()
    {
        var data = SampleShops.TwoTastes(3);
        var blend = Fitted(data);
        int[] users = [0, 5, 17];
        var together = new float[users.Length * 20];
        var alone = new float[20];

        blend.ScoreMany(HistorySet.From(data), users, together);

        for (var at = 0; at < users.Length; at++)
        {
            blend.Score(History.Create(data, users[at]), alone);
            Assert.All(
                alone.Zip(together[(at * 20)..((at + 1) * 20)]),
                pair => Assert.Equal(pair.First, pair.Second, 1e-3));
        }
    }

    [Fact]
    public void Members_with_different_items_are_rejected()
    {
        var one = Popularity.Fit(SampleShops.From(2, [0, 1]), SampleShops.Ids(2));
        var two = Popularity.Fit(SampleShops.From(3, [0, 1]), SampleShops.Ids(3));

        Assert.Throws<ArgumentException>(() => new Blend([one, two], [1, 1], 1));
        Assert.Throws<ArgumentException>(() => new Blend([one], [], 1));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Tuning_finds_the_planted_structure_that_popularity_cannot()
    {
        var (known, wanted) = Split(SampleShops.TwoTastes(2));
        var data = TrainingSet.Create(known, SampleShops.Ids(20));
        var options = new TuningOptions { Budget = TimeSpan.FromSeconds(20), Threads = 1 };

        var tuned = RecommenderTuning.Tune(data, ValidationSet.Create(data, wanted), options);

        var heldOut = new HeldOut(ValidationSet.Create(data, wanted), 1_000, seed: 1);
        var popular = heldOut.Ndcg(Popularity.Fit(known, SampleShops.Ids(20)), threads: 1);
        var blended = heldOut.Ndcg(tuned.Fit(data, threads: 1, seed: 1), threads: 1);
        Assert.True(blended > 1.2 * popular, $"{blended} against {popular}");
        Assert.True(tuned.Ndcg >= tuned.Single[0].Ndcg - 1e-6, "The blend is worse than its best member.");
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void A_slower_search_produces_the_same_bytes()
    {
        var (known, wanted) = Split(SampleShops.TwoTastes(2));
        var data = TrainingSet.Create(known, SampleShops.Ids(20));
        var options = new TuningOptions { Budget = TimeSpan.FromSeconds(0.02), Threads = 1 };

        var quick = RecommenderTuning.Tune(data, ValidationSet.Create(data, wanted), options);
        var slowed = RecommenderTuning.Tune(data, ValidationSet.Create(data, wanted), options with
        {
            Threads = 2,
            ShouldStop = () =>
            {
#pragma warning disable RS0030 // The slowness is the input of this test.
                Thread.Sleep(2);
#pragma warning restore RS0030
                return false;
            },
        });

        Assert.Equal(Bytes(quick), Bytes(slowed));
        Assert.False(slowed.WasCutShort);
        Assert.True(
            quick.Single.Sum(single => single.Tried) < Generous().Single.Sum(single => single.Tried),
            "The budget did not end the search: nothing was tested.");

        byte[] Bytes(TunedBlend blend)
        {
            using var artefact = new MemoryStream();
            blend.Fit(data, threads: 1, seed: 1).Write(artefact);
            return artefact.ToArray();
        }

        TunedBlend Generous() => RecommenderTuning.Tune(
            data, ValidationSet.Create(data, wanted), options with { Budget = TimeSpan.FromSeconds(2) });
    }

    [Fact]
    public void The_clock_stops_a_search_that_takes_many_times_its_budget_and_that_is_reported()
    {
        var (known, wanted) = Split(SampleShops.TwoTastes(2));
        var reports = new List<string>();

        var tuned = RecommenderTuning.Tune(
            TrainingSet.Create(known, SampleShops.Ids(20)),
            new ValidationSet(HistorySet.From(known), wanted, known),
            new TuningOptions { Threads = 1, ShouldStop = () => true },
            reports.Add);

        Assert.True(tuned.WasCutShort);
        Assert.Contains(reports, text => text.Contains("cut short", StringComparison.Ordinal));
        Assert.All(tuned.Single, single => Assert.Equal(1, single.Tried));
    }

    [Fact]
    public void The_methods_that_lead_after_one_fit_get_the_budget_first()
    {
        var (known, wanted) = Split(SampleShops.TwoTastes(2));
        var data = TrainingSet.Create(known, SampleShops.Ids(20));
        var (validation, reports) = (ValidationSet.Create(data, wanted), new List<string>());
        var options = new TuningOptions { Budget = TimeSpan.FromSeconds(0.02), Threads = 1 };

        var first = RecommenderTuning.Tune(data, validation, options with { Budget = TimeSpan.Zero }).Single
            .ToDictionary(single => single.Config.Kind, single => single.Ndcg);
        RecommenderTuning.Tune(data, validation, options, reports.Add);

        double[] inOrder =
        [
            .. reports.Where(text => text.EndsWith("of work", StringComparison.Ordinal))
                .Select(text => first[text.Split(' ')[0]]),
        ];
        Assert.True(inOrder.Take(4).Min() >= inOrder.Skip(4).Max(), string.Join('\n', reports));
    }

    [Fact]
    public void The_predicted_cost_grows_with_the_data_and_omits_models_that_exceed_memory()
    {
        var small = new DataShape
        {
            Users = 1_000, Items = 500, Entries = 20_000, PairsByUser = 6e5, PairsByItem = 2e6,
        };
        var large = new DataShape
        {
            Users = 9_000, Items = 4_500, Entries = 180_000, PairsByUser = 5e6, PairsByItem = 2e7,
        };
        var options = new TuningOptions { MaxBytes = 100 << 20 };

        var few = RecommenderTuning.EstimateCost(small, options);
        var many = RecommenderTuning.EstimateCost(large, options);

        Assert.Equal("blend", few[^1].Model);
        Assert.Contains(few, one => one.Model == "ease");
        // 4,500² · 8 bytes.
        Assert.DoesNotContain(many, one => one.Model == "ease");
        Assert.All(many.SkipLast(1), one =>
        {
            var before = few.Single(other => other.Model == one.Model).Cost;
            Assert.True(one.Cost.Operations > before.Operations && one.Cost.Bytes > before.Bytes, one.Model);
        });
    }

    [Fact]
    public void The_predicted_search_time_depends_on_data_when_small_and_on_the_budget_when_large()
    {
        var small = new DataShape
        {
            Users = 500, Items = 200, Entries = 5_000, PairsByUser = 1e5, PairsByItem = 3e5,
        };
        var large = new DataShape
        {
            Users = 90_000, Items = 45_000, Entries = 2_000_000, PairsByUser = 2e8, PairsByItem = 5e8,
        };
        TrainingCost Estimate(DataShape shape, int minutes) => RecommenderTuning.EstimateCost(
            shape, new TuningOptions { Budget = TimeSpan.FromMinutes(minutes) })[^1].Cost;

        Assert.Equal(Estimate(small, 5), Estimate(small, 2));
        Assert.InRange(Estimate(small, 5).ReferenceTime.TotalSeconds, 0.5, 60);
        var more = Estimate(large, 23).ReferenceTime - Estimate(large, 20).ReferenceTime;
        Assert.Equal(3, more.TotalMinutes, 1e-3);
    }

    [Fact]
    public void Members_that_share_a_decomposition_score_as_if_fitted_alone()
    {
        var data = TrainingSet.Create(SampleShops.TwoTastes(1), SampleShops.Ids(20));
        var plain = new MethodConfig("spectral", new Dictionary<string, double> { ["rank"] = 4 });
        MethodConfig[] configs = [plain, plain.With("power", 4).With("exponent", 0), plain.With("rank", 5)];

        var members = Array.ConvertAll(configs, new FittedModels(data, 1, 1).Get);

        for (var at = 0; at < configs.Length; at++)
        {
            var (shared, alone) = (new float[20], new float[20]);
            members[at].Score(SampleShops.History(3, 5, 12), shared);
            configs[at].Fit(data, 1, 1).Score(SampleShops.History(3, 5, 12), alone);
            Assert.Equal(alone, shared);
        }
    }

    [Fact]
    public void An_empty_holdout_set_is_rejected() => Assert.Throws<ArgumentException>(() => RecommenderTuning.Tune(
        TrainingSet.Create(SampleShops.From(2, [0, 1]), SampleShops.Ids(2)),
        new ValidationSet(HistorySet.InOrder(1, []), SampleShops.From(2, []), SampleShops.From(2, [])),
        new TuningOptions()));

    [Fact]
    public void One_user_and_one_item_are_handled()
    {
        var data = TrainingSet.Create(SampleShops.From(1, [0]), SampleShops.Ids(1));
        var wanted = SampleShops.From(1, [0]);

        var tuned = RecommenderTuning.Tune(data, ValidationSet.Create(data, wanted), new TuningOptions { Threads = 1 });

        Assert.Empty(tuned.Fit(data, 1, 1).Recommend(SampleShops.History(0), 5, [0]));
    }

    internal static Blend Fitted(Interactions data, int threads = 1)
    {
        var ids = SampleShops.Ids(data.ItemCount);
        return new Blend(
            [
                ItemNeighbours.Fit(data, ids, new ItemNeighboursOptions { Threads = threads }),
                AlternatingLeastSquares.Fit(
                    data, ids, new AlternatingLeastSquaresOptions { Factors = 2, Threads = threads }),
                SpectralFilter.Fit(data, ids, new SpectralFilterOptions { Rank = 2, Threads = threads }),
            ],
            [1, 0.5f, 0.25f],
            recency: 1);
    }

    // Holds out the last item of each user.
    private static (Interactions Known, Interactions Wanted) Split(Interactions data)
    {
        var rows = Enumerable.Range(0, data.UserCount).Select(user => data.GetItems(user).ToArray()).ToArray();
        return (SampleShops.From(20, Array.ConvertAll(rows, row => row[..^1])),
            SampleShops.From(20, Array.ConvertAll(rows, row => row[^1..])));
    }
}
