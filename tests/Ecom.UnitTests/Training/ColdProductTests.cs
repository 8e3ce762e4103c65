using Ecom.Algorithms.Recommendation;
using Ecom.Testing;
using Ecom.Training.Products;

namespace Ecom.UnitTests.Training;

public sealed class ColdProductTests
{
    private const int ProductsPerTaste = 12;

    [Fact]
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
    public void Product_attributes_are_brand_category_levels_price_band_and_name_words()
    {
        var product = new CatalogueProduct
        {
            ProductId = "1", Name = "Red MUG, red 'n big", Brand = " Acme ", Category = "Home / Kitchen", Price = 1_000,
            Active = true,
        };

        Assert.Equal(
            ["brand:acme", "category:home", "category:home / kitchen", "price:17", "word:red", "word:mug", "word:big"],
            product.Attributes());
        Assert.Equal(product.Attributes().ToArray()[3], (product with { Price = 1_400 }).Attributes().ToArray()[3]);
        Assert.DoesNotContain("price:17", (product with { Price = 1_600 }).Attributes());
    }

    private static CatalogueProduct Product(string id, int taste) =>
        new() { ProductId = id, Name = $"Thing {id}", Brand = $"brand {taste}", Active = true };
}
