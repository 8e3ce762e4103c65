using Ecom.Profiling;
using Ecom.Profiling.Rules;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Profiling;

public sealed class ServedRulesTests
{
    private static readonly RuleMiner _miner = new(Options.Create(new ProfilingOptions()));

    [Fact]
    public void A_basket_gets_each_missing_product_once_by_its_best_rule_and_ignores_unknown_products()
    {
        string[][] baskets = [["a", "b", "c"], ["a", "b", "c"], ["a", "b"], ["a"], ["c"], ["d"], ["d"], ["d"]];
        var miner = new RuleMiner(Options.Create(new ProfilingOptions { MinimumBaskets = 2, MinimumConfidence = 0.4 }));
        var products = Catalogue(("b", "Bread"));
        var mined = miner.Mine([.. baskets.Select(basket => Order(null, 0, basket))], products, default);
        var served = new ServedRules(1, mined.Rules, products);

        var completed = served.Complete(["a", "unknown"], 10);

        Assert.Equal((2, false), (mined.MinimumBaskets, mined.LimitReached));
        Assert.Equal(["b", "c"], completed.Select(rule => rule.Consequent));
        Assert.Equal([0.75, 0.5], completed.Select(rule => rule.Confidence));
        Assert.Equal("c", Assert.Single(served.Complete(["b", "a"], 10)).Consequent);
        Assert.Empty(served.Complete(["d"], 10));
        Assert.Equal(["Bread", "c"], completed.Select(rule => served.GetName(rule, rule.Consequent)));
    }

    [Fact]
    public void Without_basket_rules_customer_rules_are_used_and_the_response_says_so()
    {
        // Two products often share a basket, two others rarely, and the last two never, though the same customers buy
        // them.
        PlacedOrder[] orders =
        [
            .. Enumerable.Range(0, 50).Select(n => Order(null, n, "tea", "cup")),
            .. Enumerable.Range(0, 3).Select(n => Order(null, n, "saw", "oil")),
            .. Enumerable.Range(0, 4).SelectMany(n => new[] { Order($"c{n}", 0, "pen"), Order($"c{n}", 99, "ink") }),
        ];
        var mined = _miner.Mine(orders, Catalogue(), default);
        var served = new ServedRules(1, mined.Rules, Catalogue());

        Assert.Equal([("cup", "exact")], Complete("tea"));
        Assert.Equal([("oil", "pair")], Complete("saw"));
        Assert.Equal([("ink", "customers")], Complete("pen"));
        Assert.Equal([("oil", "pair"), ("ink", "customers")], Complete("saw", "pen"));
        Assert.All(served.Complete(["tea"], 5), rule => Assert.InRange(rule.PValue!.Value, 0, 1e-6));

        IEnumerable<(string, string)> Complete(params string[] basket) =>
            served.Complete(basket, 5).Select(rule => (rule.Consequent, rule.Source));
    }

    [Fact]
    public void Purchases_within_a_month_after_an_order_become_sequential_rules()
    {
        // After a printer comes ink, three of four times within 20 days, and paper on day 99, the last one.
        PlacedOrder[] orders =
        [
            .. Enumerable.Range(0, 40).SelectMany(n => new[]
            {
                Order($"c{n}", 0, "printer"),
                Order($"c{n}", n % 4 > 0 ? 20 : 50, "ink"),
                Order($"c{n}", 99, "paper"),
            }),
        ];

        var later = _miner.Mine(orders, Catalogue(), default).Rules
            .Where(rule => rule.Source == "later");

        var rule = Assert.Single(later);
        Assert.Equal(("printer", "ink"), (Assert.Single(rule.Antecedent), rule.Consequent));
        Assert.Equal((30, 40, 0.75), (rule.Baskets, rule.AntecedentBaskets, rule.Confidence));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Segments_share_the_limit_of_one_list()
    {
        // So many products in a basket that each segment alone would have tens of thousands of rules.
        string[] products = [.. Enumerable.Range(0, 60).Select(number => $"p{number}")];
        var random = new Random(7);
        PlacedOrder[] orders =
        [
            .. Enumerable.Range(0, 2_000).Select(n => Order($"c{n}", 0, random.GetItems(products, 25))
                with { Segments = [$"s{n % 10}"] }),
        ];

        var bySegment = _miner.Mine(orders, Catalogue(), default).Rules.Select(rule => rule.Segment)
            .OfType<string>().CountBy(segment => segment).ToDictionary();

        Assert.Equal(10, bySegment.Count);
        Assert.All(bySegment.Values, rules => Assert.InRange(rules, 100, 5_000));
    }

    private static Dictionary<string, RuleProduct> Catalogue(params (string Id, string Name)[] products) =>
        products.ToDictionary(product => product.Id, product => new RuleProduct
        {
            ProductId = product.Id,
            Name = product.Name,
            Category = "",
        });

    private static PlacedOrder Order(string? customer, int day, params string[] products) => new()
    {
        CustomerId = customer,
        PlacedAt = new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero).AddDays(day),
        Products = products,
    };
}
