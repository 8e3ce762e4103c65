using System.Text.Json;
using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Visitors;
using Ecom.Testing;

namespace Ecom.UnitTests.Training;

/// <summary>Follows the order of views from the training data to the list that is stored for a visitor.</summary>
[Trait("Category", "Slow")]
public sealed class ViewOrderTests
{
    private const int Products = 40;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_same_views_in_another_order_give_another_list(bool withPurchases)
    {
        var (result, artefact) = await InProcessTraining.RunAsync(
            "blend", StubDataSource.With(PlantedTastes.ToBody(Visits(withPurchases))), new { searchSeconds = 1 });

        var blend = Assert.IsType<Blend>(RecommenderFormat.Read(new MemoryStream(artefact)));
        var model = new ModelWithIds(blend, result.Settled!.EventWeights);
        Assert.Contains(blend.Members, member => member.UsesOrder);
        var followed = Enumerable.Range(0, Products).Count(
            newest => FirstAfter(model, Id(newest), Id(newest + (Products / 2))) == Id(newest + 1));

        // Each pair occurs in both orders, so a model that ignores order gets at most half of them right.
        Assert.InRange(followed, Products * 3 / 4, Products);
    }

    private static string Id(int product) => $"p{product % Products}";

    private static string FirstAfter(ModelWithIds model, params string[] newestFirst)
    {
        var history = new VisitorHistory
        {
            Visitor = "a:browser",
            Products = newestFirst,
            Interests = [.. newestFirst.Select(_ => (int)Interest.Seen)],
            Bought = [],
            Hidden = newestFirst,
            Carried = [],
        };
        var list = new ListBuilder(new ListSettings()).Build(history, 1, model);
        return model.ProductIds[new CompactList(list).ProductAt(0)];
    }

    // A visit starts anywhere and moves on to the next product three times. It says nothing about the next visit, so a
    // split by time alone cannot see the pattern.
    private static IEnumerable<string> Visits(bool withPurchases)
    {
        var random = new Random(1);
        return from visit in Enumerable.Range(0, 450)
               let first = random.Next(Products)
               from step in Enumerable.Range(0, 4)
               let isBought = withPurchases && step == 3
               select JsonSerializer.Serialize(new
               {
                   customerId = $"c{visit % 150}",
                   productId = Id(first + step),
                   kind = isBought ? "ProductBought" : "ProductViewed",
                   weight = isBought ? 5 : 1,
                   at = PlantedTastes.Start.AddHours(visit).AddMinutes(step),
               });
    }
}
