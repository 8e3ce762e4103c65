using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation.Products;
using Ecom.Testing;
using Ecom.Training.Products;

namespace Ecom.UnitTests.Training;

public sealed class ColdProductTests
{
    private const int ProductsPerTaste = 12;

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_product_without_interactions_is_recommended_to_buyers_of_similar_products()
    {
        CatalogueProduct[] catalogue =
        [
            .. Enumerable.Range(0, 60).Select(product => Product($"p{product}", product / ProductsPerTaste)),
            Product("new-0", 0), Product("new-1", 1), Product("gone-0", 0) with { Active = false },
        ];
        var (_, artefact) = await InProcessTraining.RunAsync(
            "blend",
            StubDataSource.With(PlantedTastes.ToBody(PlantedTastes.Lines())),
            new { searchSeconds = 1 },
            catalogue: catalogue);

        var model = RecommenderFormat.Read(new MemoryStream(artefact));
        int[] bought = [.. Enumerable.Range(0, 8).Select(product => model.ItemIds.ToList().IndexOf($"p{product}"))];
        var list = model.Recommend(bought, ProductsPerTaste, bought).Select(one => model.ItemIds[one.Item]).ToArray();
        Assert.Contains("new-0", list);
        Assert.DoesNotContain("new-1", list);
        Assert.DoesNotContain("gone-0", model.ItemIds);
    }

    [Fact]
    public async Task A_model_learns_nothing_about_products_that_are_not_listed()
    {
        CatalogueProduct[] catalogue =
        [
            .. Enumerable.Range(0, 60).Select(product => Product($"p{product}", 0) with
            {
                Listed = product is not (0 or 1),
                GroupId = product switch { 1 or 2 => "partly", 3 => "hidden", _ => null },
            }),
            Product("hidden", 0) with { Listed = false },
        ];
        var source = StubDataSource.With(PlantedTastes.ToBody(PlantedTastes.Lines()));

        var (_, artefact) = await InProcessTraining.RunAsync("popularity", source, new { }, catalogue: catalogue);

        var ids = RecommenderFormat.Read(new MemoryStream(artefact)).ItemIds;
        Assert.Equal(["p4", "partly"], ids.Intersect(["p0", "p3", "p4", "hidden", "partly"]));
    }

    [Theory]
    [InlineData("brand", true)]
    [InlineData("category", true)]
    [InlineData("price", true)]
    [InlineData("far price", false)]
    [InlineData("name", true)]
    [InlineData("Chinese name", true)]
    [InlineData("grape", true)]
    [InlineData("margin", false)]
    [InlineData("description", true)]
    public void A_model_finds_products_similar_that_share_a_public_fact(string fact, bool expected)
    {
        string[] ids = ["a", "b", "c"];
        var catalogue = ids.Select(id => new CatalogueProduct { ProductId = id, Name = id + id, Active = true })
            .Select((product, at) => at == 2 ? product : fact switch
            {
                "brand" => product with { Brand = at == 0 ? "Acme" : "ACME" },
                "category" => product with { Category = $"Home / Room {at}" },
                "price" => product with { Price = 1_000 + (400 * at) },
                "far price" => product with { Price = 1_000 + (600 * at) },
                "name" => product with { Name = at == 0 ? "Red MUG" : "Blue mugs" },
                "Chinese name" => product with { Name = at == 0 ? "羊毛围巾" : "格子围巾" },
                "description" => product with { DescriptionTerms = Terms.FromDescription("Aged in oak") },
                _ => product with { Attributes = [$"{fact}:same"] },
            });

        var scores = new float[ids.Length];
        ContentSimilarity.Fit(ContentFeatures.CreateMatrix([.. catalogue], ids)!, ids).Similar(0, scores);

        Assert.Equal((expected, 0), (scores[1] > 0, scores[2]));
    }

    private static CatalogueProduct Product(string id, int taste) =>
        new() { ProductId = id, Name = $"Thing {id}", Brand = $"brand {taste}", Active = true };
}
