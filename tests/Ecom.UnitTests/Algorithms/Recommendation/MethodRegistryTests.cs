using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Methods;
using Ecom.Algorithms.Recommendation.Tuning;

namespace Ecom.UnitTests.Algorithms.Recommendation;

public sealed class MethodRegistryTests
{
    [Fact]
    public void Names_are_unique_and_every_search_starts_at_one_of_its_values()
    {
        Assert.Distinct(RecommenderMethods.All.Select(method => method.Name));
        Assert.All(
            RecommenderMethods.All.SelectMany(method => method.Space.Parameters),
            parameter => Assert.Contains(parameter.Start, parameter.Values));
    }

    [Theory]
    [InlineData(50_000, 600, 512, null, null)]
    [InlineData(50_000, 600, 512, "not installed", "not installed")]
    [InlineData(50_000, 600, 100, "not installed", "the limit is 100 MiB")]
    [InlineData(50_000, 1, 512, "not installed", "work budget")]
    [InlineData(5_000, 600, 512, "not installed", "at least 20000")]
    public void Networks_are_tried_or_skipped_with_a_reason(
        int entries, int seconds, int mebibytes, string? loadError, string? reason)
    {
        var plan = new SearchPlan(
            new DataShape { Users = 5_000, Items = 1_000, Entries = entries, PairsByUser = 1e6, PairsByItem = 1e7 },
            new TuningOptions { Budget = TimeSpan.FromSeconds(seconds), MaxBytes = mebibytes << 20 },
            Ring() with { Networks = new LoadOnly(loadError) });

        Assert.All(["vae", "ncf"], name =>
        {
            Assert.Equal(reason is null, plan.Tuned.Exists(method => method.Name == name));
            Assert.Contains(reason ?? "", plan.Skipped.GetValueOrDefault(name, ""), StringComparison.Ordinal);
        });
    }

    [Theory]
    [InlineData(3_000, 200, 15_000, 2, 128)]
    [InlineData(12_000, 3_000, 38_000, TuningOptions.DefaultSeconds, 256)]
    [InlineData(4_400, 3_700, 270_000, TuningOptions.DefaultSeconds, 128)]
    [InlineData(300_000, 30_000, 2_000_000, TuningOptions.DefaultSeconds, 64)]
    public void A_short_search_sizes_next_item_to_its_budget_and_leaves_out_methods_without_gain(
        int users, int items, int entries, int seconds, int factors)
    {
        var plan = new SearchPlan(
            new DataShape { Users = users, Items = items, Entries = entries, PairsByUser = 1e6, PairsByItem = 1e7 },
            new TuningOptions { Budget = TimeSpan.FromSeconds(seconds) },
            Ring());

        Assert.Equal(factors, plan.Tuned.Single(method => method.Name == "next-item").Space.Start["factors"]);
        Assert.All(["user-knn", "user-ridge"], name => Assert.Contains(name, plan.Skipped.Keys));
    }

    [Fact]
    public void The_next_item_model_continues_from_the_newest_item()
    {
        var model = MethodConfig.Create("next-item", ("factors", 32)).Fit(Ring(), 1, 1);

        Assert.Equal(21, model.Best(SampleShops.History(5, 20), 1, [5, 20])[0].Item);
        Assert.Equal(6, model.Best(SampleShops.History(20, 5), 1, [5, 20])[0].Item);
    }

    [Theory]
    [InlineData("next-item")]
    [InlineData("two-tower")]
    [InlineData("user-ridge")]
    [InlineData("session-knn")]
    public void Contributions_add_up_to_the_score_in_a_blend_with_decay(string kind)
    {
        var model = new Blend([MethodConfig.Create(kind, ("factors", 16)).Fit(Ring(), 1, 1)], [1], recency: 0.5f);
        var (history, contributions) = (SampleShops.History(3, 4, 5), new float[3]);

        var best = model.Recommend(history, 1, history)[0];
        model.Contributions(history, [best.Item], contributions);

        Assert.Equal(best.Score, contributions.Sum(), 1e-3);
    }

    // Each visitor views four consecutive items of thirty.
    private static TrainingSet Ring()
    {
        int[][] rows =
            [.. Enumerable.Range(0, 600).Select(user => Enumerable.Range(user, 4).Select(at => at % 30).ToArray())];
        return new TrainingSet(
            SampleShops.From(30, rows),
            HistorySet.InOrder(rows.Length, [.. rows.SelectMany((row, user) => row.Select(item => (user, item, 1f)))]),
            SampleShops.Ids(30));
    }

    private sealed class LoadOnly(string? error) : INetworkTrainer
    {
        public string? TryLoad() => error;

        public IRecommender Fit(MethodConfig config, TrainingSet data, int seed, CancellationToken cancellation) =>
            throw new NotSupportedException();
    }
}
