using Ecom.Algorithms.Recommendation;

namespace Ecom.UnitTests.Algorithms.Recommendation;

public sealed class AutoencoderRecommenderTests
{
    [Fact]
    public void A_tiny_net_scores_as_worked_out_by_hand()
    {
        // One hidden layer of two, a latent vector of one, two items; the norm leaves ±1 · c of two values.
        var model = new AutoencoderRecommender(["a", "b"], new AutoencoderWeights
        {
            Inputs = [1, 0, 0, 2],
            InputBias = [0, 0],
            Deeper = [],
            NormScales = [[1, 1]],
            NormShifts = [[0, 0]],
            NormEpsilon = 0.1f,
            Mean = new DenseLayer([1, 0], [0.5f]),
            Decoder = new DenseLayer([1, -1], [0, 0]),
        });
        var scores = new float[2];

        model.Score(SampleShops.History(0), scores);

        // swish(1) = 0.731059, swish(0) = 0; centred ±0.365529, variance 0.133612; first of the norm 0.756254.
        var latent = (0.3655293 / Math.Sqrt(0.1336117 + 0.1)) + 0.5;
        var sum = (Math.Exp(latent) + Math.Exp(-latent)) / 2;
        Assert.Equal(latent - Math.Log(sum), scores[0], 1e-5);
        Assert.Equal(-latent - Math.Log(sum), scores[1], 1e-5);
    }

    [Fact]
    public void Explaining_many_items_equals_explaining_each_alone()
    {
        var model = Random(items: 9, hidden: 6, latent: 3, layers: 3);
        var history = History.Create([7, 2, 4], [1, 2, 0.5f]);
        var (five, six, both) = (new float[3], new float[3], new float[6]);
        model.Contributions(history, [5], five);
        model.Contributions(history, [6], six);

        model.Contributions(history, [5, 6], both);

        Assert.Equal([.. five, .. six], both);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Contributions_add_up_to_the_effect_of_the_history_on_the_raw_score(int layers)
    {
        var model = Random(items: 9, hidden: 6, latent: 3, layers);
        var history = History.Create([7, 2, 4], [1, 2, 0.5f]);
        var (five, six) = (new float[3], new float[3]);
        model.Contributions(history, [5], five);
        model.Contributions(history, [6], six);

        // All scores share one constant, so compare differences between two items.
        var (with, without) = (new float[9], new float[9]);
        model.Score(history, with);
        Silent(layers).Score(history, without);

        var difference = (with[5] - with[6]) - (without[5] - without[6]);
        Assert.Equal(difference, five.Sum() - six.Sum(), 0.03 * Math.Max(1, Math.Abs(difference)));
        Assert.True(Math.Abs(difference) > 0.1);
    }

    [Fact]
    public void An_empty_history_gets_zeros_and_an_unknown_item_is_rejected()
    {
        var model = Random(items: 9, hidden: 6, latent: 3, layers: 1);
        var scores = new float[9];

        model.Score(SampleShops.History(), scores);

        Assert.All(scores, score => Assert.Equal(0, score));
        Assert.Throws<ArgumentOutOfRangeException>(() => model.Score(SampleShops.History(9), scores));
    }

    [Fact]
    public void The_model_round_trips_and_a_truncated_file_is_rejected()
    {
        var model = Random(items: 9, hidden: 6, latent: 3, layers: 2);
        using var stream = new MemoryStream();
        model.Write(stream);

        var back = RecommenderFormat.Read(new MemoryStream(stream.ToArray()));

        Assert.Equal("vae", back.Kind);
        Assert.Equal(
            model.Recommend(SampleShops.History(4, 1), 9, []), back.Recommend(SampleShops.History(1, 4), 9, []));
        Assert.Throws<InvalidDataException>(() => RecommenderFormat.Read(new MemoryStream(stream.ToArray()[..^1])));
    }

    [Fact]
    public void Layers_that_do_not_fit_are_rejected()
    {
        var weights = Weights(new Random(1), items: 9, hidden: 6, latent: 3, layers: 1);
        Assert.Throws<ArgumentException>(() => new AutoencoderRecommender(SampleShops.Ids(8), weights));
    }

    private static AutoencoderRecommender Random(int items, int hidden, int latent, int layers) =>
        new(SampleShops.Ids(items), Weights(new Random(1), items, hidden, latent, layers));

    // Returns the same network with the history input disabled.
    private static AutoencoderRecommender Silent(int layers)
    {
        var weights = Weights(new Random(1), items: 9, hidden: 6, latent: 3, layers);
        return new(SampleShops.Ids(9), weights with { Inputs = new float[weights.Inputs.Length] });
    }

    private static AutoencoderWeights Weights(Random random, int items, int hidden, int latent, int layers)
    {
        return new AutoencoderWeights
        {
            Inputs = Some(items * hidden),
            InputBias = Some(hidden),
            Deeper =
            [
                .. Enumerable.Range(1, layers - 1).Select(_ => new DenseLayer(Some(hidden * hidden), Some(hidden))),
            ],
            NormScales = [.. Enumerable.Range(0, layers).Select(_ => Some(hidden))],
            NormShifts = [.. Enumerable.Range(0, layers).Select(_ => Some(hidden))],
            NormEpsilon = 0.1f,
            Mean = new DenseLayer(Some(latent * hidden), Some(latent)),
            Decoder = new DenseLayer(Some(items * latent), Some(items)),
        };

        float[] Some(int count) => [.. Enumerable.Range(0, count).Select(_ => (random.NextSingle() * 2) - 1)];
    }
}
