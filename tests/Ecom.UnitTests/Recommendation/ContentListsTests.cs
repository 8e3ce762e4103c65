using Ecom.Recommendation;
using Ecom.Recommendation.Lists.Content;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Products;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Recommendation;

public sealed class ContentListsTests
{
    private static readonly DateTime _start = new(2026, 3, 1, 0, 0, 0, DateTimeKind.Utc);

    [Theory]
    [InlineData("Coffees dresses berries hoodies boxes scarves toys", "coffee dress berry hoodie box scarf toy")]
    [InlineData("shoes watches sweaters glasses kitchens knives", "shoe watch sweater glass kitchen knife")]
    [InlineData("Jacken Kleider Hosen Gläser Mäntel Nudeln", "jacke kleid hose glas mantel nudel")]
    [InlineData("CAFÉS manteaux pantalones scarpe", "cafe manteau pantalón scarpa")]
    public void Plurals_case_and_accents_are_ignored(string plurals, string singulars) =>
        Assert.Equal(Terms.FromText(singulars), Terms.FromText(plurals));

    [Theory]
    [InlineData("red dresses", "a")]
    [InlineData("dress for a wedding", "a b")]
    [InlineData("acme", "c")]
    [InlineData("咖啡", "d")]
    [InlineData("cape", "")]
    [InlineData("for %", "")]
    public void A_search_finds_the_best_matches(string query, string expected)
    {
        var lists = Create(
            Product("a") with { Name = "Red dress" },
            Product("b") with { Name = "Luna", Category = "Women / Dresses" },
            Product("c") with { Name = "Red cap for men", Brand = "Acme" },
            Product("d") with { Name = "有机咖啡豆" },
            Product("sold-out") with { Name = "Red dress", Stock = 0 });

        Assert.Equal(expected, Format(lists.Search(Terms.FromQuery(query))));
    }

    [Fact]
    public void Only_products_that_joined_the_range_recently_are_new()
    {
        var lists = Create(
        [
            Product("tee-S") with { GroupId = "tee" },
            Product("dated") with { AvailableFrom = _start.AddDays(-3) },
            .. Enumerable.Range(0, 20).Select(at => Product($"second-page-{at}", minute: 5)),
            Product("new", minute: 6),
            Product("tee-M", minute: 60) with { GroupId = "tee", AvailableFrom = _start },
            Product("cap-M", minute: 60) with { GroupId = "cap" },
            Product("old", minute: 60) with { AvailableFrom = _start.AddDays(-31) },
            Product("sold-before", minute: 60) with { AddedAt = _start.AddDays(-90) },
            Product("announced", minute: 60) with { AvailableFrom = _start.AddDays(35) },
        ]);
        Assert.Equal("cap new dated", Format(lists.NewArrivals));

        lists.Update(null, _start.AddDays(35));
        Assert.Equal("announced", Format(lists.NewArrivals));
    }

    private static string Format(RankedProduct[] list) => string.Join(' ', list.Select(one => one.Product.Id));

    private static CatalogueProduct Product(string id, int minute = 0) => new()
    {
        ProductId = id,
        Version = 1,
        Name = id,
        Active = true,
        AddedAt = _start.AddMinutes(minute),
        ReceivedAt = _start.AddMinutes(minute),
    };

    private static ContentLists Create(params CatalogueProduct[] products)
    {
        var catalogue = new Catalogue();
        catalogue.Apply(products);
        var options = Options.Create(new RecommendationOptions());
        var lists = new ContentLists(catalogue, options.Value.ToListSettings());
        lists.Update(null, _start.AddDays(1));
        return lists;
    }
}
