using System.Text.Json;
using Ecom.Algorithms.Recommendation;
using Ecom.Testing;
using Ecom.Training.Data;
using Ecom.Training.Monitoring;
using Ecom.Training.Tasks;

namespace Ecom.UnitTests.Training;

[Trait("Category", "Slow")]
public sealed class RatingsTrainerTests
{
    private const int Products = 40;

    [Fact]
    public async Task When_tastes_differ_factors_beat_biases_and_biases_beat_the_mean()
    {
        var (result, artefact) = await InProcessTraining.RunAsync("ratings", Shop(customers: 150), new { factors = 8 });

        var (own, biases, mean) = (result.Metrics, result.Baselines["biases"], result.Baselines["global-mean"]);
        Assert.True(
            own["rmse"] < 0.8 * biases["rmse"] && biases["rmse"] < mean["rmse"],
            $"{own["rmse"]:F3}, biases {biases["rmse"]:F3}, mean {mean["rmse"]:F3}");
        Assert.Equal(0, mean["r2"], 1e-9);
        Assert.Equal(1 - Math.Pow(own["rmse"] / mean["rmse"], 2), own["r2"], 1e-6);

        // A new user. One taste likes the even products, and the other the odd ones.
        var model = RatingModel.Read(new MemoryStream(artefact));
        (string, float)[] even = [("p0", 5), ("p1", 1), ("p2", 5), ("p3", 1), ("p4", 5), ("p5", 1)];
        Assert.True(model.Predict(even, "p10") > 1 + model.Predict(even, "p11"));
        Assert.InRange(model.Predict([], "nobody rated it"), 2.5, 3.5);
        Assert.False(model.Contains("nobody rated it"));

        var live = await new LiveQuality("ratings", 1, result.DataSet.Cut!.Value, Shop(customers: 150))
            .MeasureAsync(new MemoryStream(artefact), default);
        Assert.Equal(own["rmse"], live!.Metrics["rmse"], 0.1);
    }

    [Fact]
    public async Task Same_ratings_give_the_same_bytes_and_too_few_are_rejected()
    {
        var (_, first) = await InProcessTraining.RunAsync("ratings", Shop(customers: 20), new { factors = 4 });
        var (_, second) = await InProcessTraining.RunAsync("ratings", Shop(customers: 20), new { factors = 4 });
        Assert.Equal(first, second);

        var rejected = await Assert.ThrowsAsync<TrainingException>(
            () => InProcessTraining.RunAsync("ratings", Shop(customers: 2)));
        Assert.StartsWith("Only 40 ratings, at least 100", rejected.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(8, false)]
    public async Task A_gain_over_the_champion_is_significant_only_where_factors_help(
        int factors, bool isCertain)
    {
        var options = InProcessTraining.Json(new { factors });
        var champion = new ChampionConfig { Version = 4, Trainer = "ratings", Options = options };

        var (result, _) = await InProcessTraining.RunAsync(
            "ratings", Shop(customers: 150), new { factors = 8 }, champion);

        var gain = result.Gain!.Value;
        Assert.Equal(result.Metrics["r2"] - result.Champion!["r2"], gain.Mean, 1e-9);
        Assert.Equal(isCertain, gain.Low > 0 || gain.High < 0);
    }

    private static DataSource Shop(int customers)
    {
        var random = new Random(5);
        var lines = Enumerable.Range(0, customers).SelectMany(customer =>
        {
            var products = Enumerable.Range(0, Products).ToArray();
            random.Shuffle(products);
            return products[..(Products / 2)].Select(product => JsonSerializer.Serialize(
                new
                {
                    customerId = $"c{customer}",
                    productId = $"p{product}",
                    rating = GetRating(customer, product) + (random.Next(2) / 2.0),
                    at = PlantedTastes.Start.AddDays(100 * random.NextDouble()),
                },
                JsonSerializerOptions.Web));
        });
        return StubDataSource.With(PlantedTastes.ToBody(lines), DataFeed.Ratings);
    }

    // Two tastes, and customers who are more or less strict.
    private static double GetRating(int customer, int product) =>
        (product % 2 == customer % 2 ? 4.5 : 3) - (customer % 3 * 0.9);
}
