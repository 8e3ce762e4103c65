using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Visitors;
using Ecom.UnitTests.Algorithms.Recommendation;

namespace Ecom.UnitTests.Recommendation;

public sealed class ListBuilderTests
{
    // Item 1 was bought with item 0, and item 3 with item 2. Item 9 is unknown to the model.
    private static readonly ItemSimilarity _recommender = ItemNeighbours.Fit(
        SampleShops.From(4, [0, 1], [0, 1], [2, 3], [2, 3]),
        SampleShops.Ids(4),
        new ItemNeighboursOptions { Threads = 1 });

    private static readonly ModelWithIds _model = new(_recommender);

    [Theory]
    [InlineData("Seen", "Seen", "1 3")]
    [InlineData("Wished", "Seen", "1 3")]
    [InlineData("Seen", "Wished", "3 1")]
    [InlineData("Wished", "Carted", "3 1")]
    [InlineData("Bought", "Carted", "1 3")]
    public void The_strongest_interest_counts(string first, string second, string expected)
    {
        var list = new CompactList(Build(new(), (0, first), (2, second), (9, "Bought")));

        Assert.Equal(expected, Format(list));
        var ratio = list.ScoreAt(0) / list.ScoreAt(1);
        var (one, other) = (GetWeight(first), GetWeight(second));
        Assert.Equal(Math.Max(one, other) / Math.Min(one, other), ratio, 1e-3);
    }

    [Fact]
    public void A_product_that_is_similar_only_by_its_attributes_is_marked()
    {
        // Items 0 and 2 share an attribute.
        var content = ContentSimilarity.Fit(SampleShops.From(3, [0], [1], [0], [2]), SampleShops.Ids(4));
        var blend = new ModelWithIds(new Blend([_recommender, content], [1, 0.5f], recency: 1));

        Assert.Equal([(1, -1), (2, 0)], blend.SimilarTo(0, 2).Select(item => (item.Product, item.Because)));
    }

    [Fact]
    public void Weights_can_be_set() =>
        Assert.Equal("1 3", Format(new CompactList(Build(
            new() { Weights = new() { Seen = 4, Bought = 2 } }, (0, "Seen"), (2, "Bought")))));

    [Fact]
    public void Learnt_weights_override_configured_ones_but_every_interest_counts()
    {
        var learnt = new ModelWithIds(_recommender, new Dictionary<string, double> { ["view"] = 0, ["cart"] = 2 });
        string Made(params (int Item, string Interest)[] interests) => Format(new CompactList(
            new ListBuilder(new ListSettings())
                .Build(History("a:browser", interests), 1, learnt)));

        Assert.Equal("3 1", Made((0, "Bought"), (2, "Carted")));
        Assert.Equal("3 1", Made((0, "Seen"), (2, "Wished")));
        Assert.Equal("1", Made((0, "Rated")));
    }

    [Fact]
    public void Bought_or_hidden_products_are_offered_to_neither_a_customer_nor_a_browser()
    {
        var history = History("c:ann", (0, "Bought"), (1, "Seen")) with { Bought = ["item-0"], Hidden = ["item-3"] };
        var maker = new ListBuilder(new ListSettings());

        Assert.Equal("1", Format(new CompactList(maker.Build(history, 1, _model))));
        Assert.Equal("1", Format(new CompactList(maker.Build(history with { Visitor = "a:browser" }, 1, _model))));
        Assert.Equal("", Format(new CompactList(maker.Build(History("c:new"), 1, _model))));
    }

    private static float GetWeight(string interest) => new InterestWeights().GetWeight(Enum.Parse<Interest>(interest));

    private static byte[] Build(RecommendationOptions options, params (int Item, string Interest)[] interests) =>
        new ListBuilder(options.ToListSettings()).Build(
            History("a:browser", interests), 1, _model);

    private static VisitorHistory History(string visitor, params (int Item, string Interest)[] interests) => new()
    {
        Visitor = visitor,
        Products = [.. interests.Select(one => $"item-{one.Item}")],
        Interests = [.. interests.Select(one => (int)Enum.Parse<Interest>(one.Interest))],
        Bought = [],
        Hidden = [],
        Carried = [],
    };

    private static string Format(CompactList list)
    {
        var products = new List<int>();
        for (var at = 0; at < list.Count; at++)
        {
            products.Add(list.ProductAt(at));
        }

        return string.Join(' ', products);
    }
}
