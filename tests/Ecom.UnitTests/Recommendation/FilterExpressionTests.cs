using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Serving;

namespace Ecom.UnitTests.Recommendation;

public sealed class FilterExpressionTests
{
    private static readonly DateTimeOffset _now = DateTimeOffset.UnixEpoch;

    private static readonly CatalogueProduct[] _products =
    [
        Create("mug", "Acme", "Home / Kitchen", 900, "weight:0.3", "vegan:true", "Colour:Blue"),
        Create("lamp", "Bolt", "Home / Lights", 4000, "weight:2", "vegan:false") with { OtherCategories = ["Sale"] },
        Create("shoe", null, "Homewear", 1999, "size:41, 42", "size:41", "size:42", "weight:heavy", "colour:blue"),
        Create("card", "ACME", null, null) with { GroupId = "gifts" },
    ];

    [Theory]
    [InlineData("brand != 'acme'", "lamp shoe")]
    [InlineData("brand not in ('Acme', 'Bolt')", "shoe")]
    [InlineData("category == 'home'", "mug lamp")]
    [InlineData("category in ('Home>Kitchen', 'Sale')", "mug lamp")]
    [InlineData("'Sale' != category and not is_missing(category)", "mug shoe")]
    [InlineData("price >= 900 and price <= 1999", "mug shoe")]
    [InlineData("attribute('weight') > 0.2 and attribute('weight') < 2", "mug")]
    [InlineData("attribute('vegan')", "mug")]
    [InlineData("attribute('vegan') == false or group == 'gifts'", "lamp card")]
    [InlineData("option('Size') == 42 and option('size') == '41'", "shoe")]
    [InlineData("option('size') != 42", "mug lamp card")]
    [InlineData("contains(name, 'AM') or id == 'MUG'", "lamp")]
    [InlineData("coalesce(brand, 'none') == 'none'", "shoe")]
    [InlineData("price > page_price and price < page_price * 2.5", "shoe")]
    [InlineData("page_brand == brand", "mug card")]
    [InlineData("attribute('colour') == page_attribute('colour')", "mug shoe")]
    [InlineData("attribute('weight') > page_attribute('weight')", "lamp")]
    [InlineData("if(page_category == 'home', price > 2000, true)", "lamp")]
    public void An_expression_selects_products(string text, string expected)
    {
        Assert.Null(Compile(text).Error);
        Assert.Equal(expected, Select(Compile(text)));

        var catalogue = new Catalogue();
        catalogue.Apply(_products);
        Assert.Equal(
            expected.Split(' ').Select(id => catalogue.Intern(id).Group).ToHashSet(),
            new FilterMatches(catalogue).Get(new() { Expression = Compile(text), Page = _products[0] }, _now)
                .ToHashSet());
    }

    [Theory]
    [InlineData("brand ==", "syntax", 9)]
    [InlineData("true or cost > 5", "unknown-feature", 9)]
    [InlineData("stock > 5", "unknown-feature", 1)]
    [InlineData("colour('a') == 'b'", "unknown-function", 1)]
    [InlineData("price < 19.99", "type", 9)]
    [InlineData("price < 20.00", "type", 9)]
    [InlineData("brand > 3", "type", 1)]
    [InlineData("brand not in list('x')", "unknown-list", 1)]
    [InlineData("price > page_option('Unit Cost')", "confidential", 9)]
    [InlineData("(((((((((((true)))))))))))", "too-expensive", 12)]
    public void An_invalid_expression_has_a_position_and_matches_nothing(string text, string code, int column)
    {
        Assert.Equal((code, column), (Compile(text).Error?.Code, Compile(text).Error?.Column));
        Assert.Empty(Select(Compile(text)));
    }

    [Fact]
    public void A_long_expression_is_rejected() =>
        Assert.Equal("too-expensive", Compile($"brand != '{new string('x', 1_000)}'").Error?.Code);

    [Theory]
    [InlineData("cost,COST_PRICE,unitCost,Cost per item,_wc_cog_cost,margin%,grossmargin,purchase-price", true)]
    [InlineData("Einkaufspreis,EK,prix d'achat,inkoopprijs,stock_level,inventoryQuantity,supplierPrice", true)]
    [InlineData("costume,stockings,colour,size,week,compare_at_price,Bestandteile,pack quantity,in_stock", false)]
    [InlineData("stock_status,shippingCost,pack_qty,paper_stock,min_order_qty,qty per box,non-profit", false)]
    [InlineData("qty,stock,units_in_stock,pack_cost,shipping_cost_margin,stock_qty", true)]
    public void Costs_margins_and_stock_are_recognised_by_name(string names, bool expected) =>
        Assert.All(names.Split(','), name => Assert.Equal(expected, ConfidentialAttributes.Contains(name)));

    [Theory]
    [InlineData("成本价,进价,採購價,毛利率,库存,原価,在庫数,ต้นทุน", true)]
    [InlineData("原价,库存状态,成分,尺码,ขนาด", false)]
    public void Costs_with_Asian_names_stay_out_of_searches_but_can_be_filtered(string names, bool isCost) =>
        Assert.All(names.Split(','), name => Assert.Equal(
            (!isCost, false), (ConfidentialAttributes.IsSearchable(name), ConfidentialAttributes.Contains(name))));

    [Fact]
    public void Matches_come_by_popularity_and_follow_the_page_and_the_catalogue()
    {
        var catalogue = new Catalogue();
        catalogue.Apply(_products);
        catalogue.Intern("shoe").Rank = 0;
        catalogue.Ranked = [catalogue.Intern("shoe")];
        var matches = new FilterMatches(catalogue);
        var filter = new ProductFilter { Expression = Compile("price > page_price"), Page = _products[0] };

        Assert.Equal(["shoe", "lamp"], matches.Get(filter, _now).Select(one => one.Id));
        Assert.Equal(["lamp"], matches.Get(filter with { Page = _products[2] }, _now).Select(one => one.Id));
        catalogue.Apply([_products[3] with { Price = 5000 }, _products[1] with { Stock = 0 }]);
        Assert.Equal(["shoe", "gifts"], matches.Get(filter, _now).Select(one => one.Id));
    }

    [Fact]
    public void Products_that_are_not_on_sale_crowd_out_no_match()
    {
        var catalogue = new Catalogue();
        var unreleased = _products[0] with { AvailableFrom = _now.AddDays(1) };
        catalogue.Apply(
            [_products[0], .. Enumerable.Range(0, 1_000).Select(at => unreleased with { ProductId = $"{at}" })]);
        var (matches, filter) = (new FilterMatches(catalogue), new ProductFilter { Brands = ["Acme"] });

        Assert.Equal("mug", Assert.Single(matches.Get(filter, _now)).Id);
        Assert.Equal(1_000, matches.Get(filter, _now.AddDays(1)).Length);
    }

    private static FilterExpression Compile(string text) => FilterExpression.Get(text.Replace('\'', '"'))!;

    private static string Select(FilterExpression filter) =>
        string.Join(' ', _products.Where(one => filter.Matches(new(one, _products[0]))).Select(one => one.ProductId));

    private static CatalogueProduct Create(
        string id, string? brand, string? category, long? price, params string[] attributes) => new()
        {
            ProductId = id,
            Version = 1,
            Name = id,
            Active = true,
            Brand = brand,
            Category = category,
            Price = price,
            Attributes = attributes,
        };
}
