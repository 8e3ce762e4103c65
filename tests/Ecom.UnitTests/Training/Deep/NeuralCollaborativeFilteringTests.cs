using Ecom.Algorithms.Recommendation;
using Ecom.Training.Deep;
using Ecom.UnitTests.Algorithms.Recommendation;

namespace Ecom.UnitTests.Training.Deep;

// Run in sequence, because libtorch's random state is global to the process.
[Collection("libtorch")]
[Trait("Category", "Slow")]
public sealed class NeuralCollaborativeFilteringTests
{
    private static readonly NeuralCollaborativeFilteringOptions _small = new()
    {
        Factors = 8,
        BatchSize = 10,
        Epochs = 20,
        Patience = 5,
        LearningRate = 0.01,
    };

    [Fact]
    public void Planted_tastes_are_found_for_a_new_user()
    {
        var model = Fit(_small);

        var list = model.Recommend(SampleShops.History(12, 15, 17), 6, exclude: [12, 15, 17]);

        Assert.NotEmpty(list);
        Assert.All(list, item => Assert.InRange(item.Item, 10, 19));
    }

    [Fact]
    public void Our_scores_are_those_of_libtorch()
    {
        var data = SampleShops.TwoTastes(1);
        TorchRuntime.Load();
        using var network = new NeuralFactorsNetwork(data, _small);
        network.RunEpoch(default);
        var theirs = network.GetScores([0, 1, 2]);
        var model = network.Export(SampleShops.Ids(20));
        var ours = new float[20];
        for (var user = 0; user < 3; user++)
        {
            model.Score(History.Create(data, user), ours);
            for (var item = 0; item < 20; item++)
            {
                // Our scores are relative to a random item, which adds log 4 for the four negatives per positive.
                Assert.Equal(theirs[(user * 20) + item] + Math.Log(4), ours[item], 1e-4);
            }
        }
    }

    [Fact]
    public void The_same_seed_gives_the_same_model()
    {
        var options = _small with { Epochs = 2 };
        Assert.Equal(Bytes(Fit(options)), Bytes(Fit(options)));
        Assert.NotEqual(Bytes(Fit(options)), Bytes(Fit(options with { Seed = 2 })));
    }

    [Fact]
    public void It_is_cancelled_between_two_steps()
    {
        using var cancellation = new CancellationTokenSource();
        Assert.Throws<OperationCanceledException>(() => _small.Fit(
            SampleShops.TwoTastes(1), SampleShops.Ids(20), _ => cancellation.Cancel(), cancellation.Token));
    }

    private static NeuralFactors Fit(NeuralCollaborativeFilteringOptions options) =>
        (NeuralFactors)options.Fit(SampleShops.TwoTastes(1), SampleShops.Ids(20));

    private static byte[] Bytes(NeuralFactors model)
    {
        using var stream = new MemoryStream();
        model.Write(stream);
        return stream.ToArray();
    }
}
