using System.Text.Json;
using Ecom.Algorithms.Recommendation;
using Ecom.Features;
using Ecom.FeatureStore.TrainingSets;
using Ecom.Testing;

namespace Ecom.UnitTests.Training;

/// <summary>A purchase with a bad rating counts neither for the product nor for related ones.</summary>
public sealed class DislikeTests
{
    [Theory]
    [InlineData(ShopEventKind.ProductBought, null, 5)]
    [InlineData(ShopEventKind.ProductReviewed, 5.0, 5)]
    [InlineData(ShopEventKind.ProductReviewed, 3.0, 3)]
    [InlineData(ShopEventKind.ProductReviewed, 2.99, 0)]
    [InlineData(ShopEventKind.ProductReviewed, 1.0, 0)]
    public void A_rating_below_3_has_zero_weight(ShopEventKind kind, double? rating, double expected) =>
        Assert.Equal(expected, InteractionReader.GetWeight(kind, rating));

    [Theory]
    [InlineData("popularity", 5, 1, false)]
    [InlineData("popularity", 1, 5, true)]
    [InlineData("item-knn", 5, 1, false)]
    [InlineData("item-knn", 1, 5, true)]
    public async Task Training_uses_the_newest_rating_of_each_buyer(
        string trainer, int first, int last, bool isLearnt)
    {
        var lines = Enumerable.Range(0, 60).SelectMany(customer => new[]
        {
            Line(customer, "good", "ProductBought", 5, 1),
            Line(customer, "rated", "ProductBought", 5, 2),
            Line(customer, "rated", "ProductReviewed", GetWeight(first), 3),
            Line(customer, "rated", "ProductReviewed", GetWeight(last), 4),
            Line(customer, $"late {customer % 7}", "ProductBought", 5, 50 + customer),
        });

        var (_, artefact) = await InProcessTraining.RunAsync(
            trainer, StubDataSource.With(PlantedTastes.ToBody(lines)), new { testShare = 0.15 });

        var model = RecommenderFormat.Read(new MemoryStream(artefact));
        int[] good = [model.ItemIds.ToList().IndexOf("good")];
        var offered = model.Recommend(good, 20, good).Select(item => model.ItemIds[item.Item]);
        Assert.Equal(isLearnt, offered.Contains("rated"));
    }

    private static double GetWeight(int rating) => InteractionReader.GetWeight(ShopEventKind.ProductReviewed, rating);

    private static string Line(int customer, string product, string kind, double weight, double day) =>
        JsonSerializer.Serialize(
            new
            {
                customerId = $"c{customer}",
                productId = product,
                kind,
                weight,
                at = PlantedTastes.Start.AddDays(day),
            },
            JsonSerializerOptions.Web);
}
