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

    [Theory]
    [InlineData("牛肉", "")]
    [InlineData("花生", "")]
    [InlineData("茶", "桂花乌龙茶")]
    [InlineData("茶叶", "桂花乌龙茶")]
    [InlineData("红裙", "印花半身裙")]
    [InlineData("裙子", "印花半身裙")]
    [InlineData("请问你们有没有适合夏天穿的半身裙", "印花半身裙")]
    [InlineData("ｉＰａｄ", "iPad10充电器")]
    [InlineData("暖かいコートが欲しい", "ウールコート")]
    [InlineData("ﾌﾞﾗﾝｹｯﾄ", "綿のブランケット")]
    [InlineData("スカート", "")]
    [InlineData("ジャケットの", "")]
    [InlineData("อยากได้กาแฟ", "เมล็ดกาแฟคั่ว")]
    [InlineData("รองเท้า", "รองเท้าวิ่งผู้ชาย")]
    [InlineData("กางเกง", "")]
    public void Words_are_found_in_languages_without_spaces(string query, string expected)
    {
        const string Names = "牛仔外套 桂花乌龙茶 印花半身裙 iPad10充电器 ウールコート 綿のブランケット เมล็ดกาแฟคั่ว รองเท้าวิ่งผู้ชาย";
        var lists = Create([.. Names.Split(' ').Select(name => Product(name))]);

        Assert.Equal(expected, Format(lists.Search(Terms.FromQuery(query))));
    }

    [Theory]
    [InlineData("vegan", "a")]
    [InlineData("tent", "tent")]
    [InlineData("steel", "a b")]
    [InlineData("camping", "b")]
    [InlineData("strong nbsp 250 true example", "")]
    [InlineData("generous secret", "")]
    public void A_search_reads_public_attributes_and_prefers_names_to_descriptions(string query, string expected)
    {
        var lists = Create(
            Product("a") with
            {
                Attributes = ["vegan:true", "material:Steel", "weight:250", "margin:generous", "pdf:https://example"],
                Details = """{"options": {"unit cost": "secret"}}"""u8.ToArray(),
            },
            Product("b") with
            {
                Name = "Steel peg",
                Attributes = ["vegan:false"],
                DescriptionTerms = Terms.FromDescription("For <strong>camping</strong>&nbsp;in a tent"),
            },
            Product("tent"));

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
            Product("undated") with { AddedAt = null, ReceivedAt = null },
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
