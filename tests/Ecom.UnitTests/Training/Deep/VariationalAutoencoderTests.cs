using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Training.Deep;
using Ecom.UnitTests.Algorithms.Recommendation;

namespace Ecom.UnitTests.Training.Deep;

// Run in sequence, because libtorch's random state is global to the process.
[Collection("libtorch")]
[Trait("Category", "Slow")]
public sealed class VariationalAutoencoderTests
{
    private static readonly VariationalAutoencoderOptions _small = new()
    {
        Hidden = 16,
        Latent = 4,
        Dropout = 0.3,
        BatchSize = 20,
        Epochs = 12,
        Patience = 10,
        LearningRate = 0.01,
    };

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Planted_tastes_are_found_from_one_item_of_a_new_user(int layers)
    {
        var model = Fit(_small with { HiddenLayers = layers });

        var list = model.Recommend(SampleShops.History(12), 8, exclude: [12]);

        Assert.All(list, item => Assert.InRange(item.Item, 10, 19));
        Assert.All(list, item => Assert.Equal(12, item.Because));
    }

    [Fact]
    public void Items_of_one_taste_are_similar() =>
        Assert.All(Fit(_small).SimilarItems(3, 5), other => Assert.InRange(other.Item, 0, 9));

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Our_scores_are_those_of_libtorch(int layers)
    {
        var options = _small with { HiddenLayers = layers, Epochs = 3 };
        var data = SampleShops.TwoTastes(1);
        TorchRuntime.Load();
        using var network = new AutoencoderNetwork(data, options);
        network.RunEpoch(default);
        var theirs = network.GetScores([0, 1, 2]);
        var model = network.Export(SampleShops.Ids(20));
        var ours = new float[20];
        for (var user = 0; user < 3; user++)
        {
            model.Score(History.Create(data, user), ours);
            var logits = theirs.AsSpan(user * 20, 20);
            for (var item = 1; item < 20; item++)
            {
                // Our scores are relative to the mean likelihood of an item, so they differ by a constant per user.
                Assert.Equal(logits[item] - logits[0], ours[item] - ours[0], 1e-4);
            }
        }
    }

    [Fact]
    public void The_same_seed_gives_the_same_model_and_another_one_does_not()
    {
        Assert.Equal(Bytes(Fit(_small)), Bytes(Fit(_small)));
        Assert.NotEqual(Bytes(Fit(_small)), Bytes(Fit(_small with { Seed = 2 })));
    }

    [Fact]
    public void Training_stops_early_when_the_held_out_ranking_stops_improving()
    {
        var stages = new List<string>();
        var options = _small with { Epochs = 500, Patience = 2 };
        options.Fit(SampleShops.TwoTastes(1), SampleShops.Ids(20), stages.Add);

        Assert.Contains(stages, stage => stage.Contains("validation ndcg@20", StringComparison.Ordinal));
        Assert.InRange(stages.Count, 3, 200);
    }

    [Fact]
    public void It_is_cancelled_between_two_steps()
    {
        using var cancellation = new CancellationTokenSource();
        Assert.Throws<OperationCanceledException>(() => _small.Fit(
            SampleShops.TwoTastes(1), SampleShops.Ids(20), _ => cancellation.Cancel(), cancellation.Token));
    }

    [Fact]
    public void Its_cost_grows_with_the_data_and_is_in_proportion()
    {
        var config = MethodConfig.Create("vae", ("hidden", 600), ("latent", 400));
        var shape = new DataShape { Users = 1_000, Items = 1_000, Entries = 0, PairsByUser = 0, PairsByItem = 0 };
        var (one, two) = (config.EstimateFit(shape), config.EstimateFit(shape with { Users = 2_000 }));

        Assert.Equal(2, two.Operations / one.Operations, 1e-9);
        Assert.InRange(one.Bytes, 280_000_000, 330_000_000);
        Assert.Equal(2 * one.TimeAt(1e9).TotalSeconds, two.TimeAt(1e9).TotalSeconds, 1e-3);
    }

    [Fact]
    public void Settings_out_of_range_are_rejected() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => Fit(_small with { Dropout = 1 }));

    private static AutoencoderRecommender Fit(VariationalAutoencoderOptions options) =>
        (AutoencoderRecommender)options.Fit(SampleShops.TwoTastes(1), SampleShops.Ids(20));

    private static byte[] Bytes(AutoencoderRecommender model)
    {
        using var stream = new MemoryStream();
        model.Write(stream);
        return stream.ToArray();
    }
}
