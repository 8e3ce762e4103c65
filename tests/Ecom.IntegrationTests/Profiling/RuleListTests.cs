using System.Net;
using System.Text.Json;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Profiling.Rules;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Rules of one segment, between categories, and about one category.</summary>
public sealed class RuleListTests(Backends backends) : ProfilingFixture(backends)
{
    private const long HighSpend = 900;

    [Fact]
    public async Task Segment_rules_use_only_its_baskets_and_exclude_customers_who_objected()
    {
        await PromoteAsync(1, ("Loyal", 1_000), ("Champions", 90_000));

        // Three of four Champions baskets have a cup with the tea. A fifth basket comes from a champion's browser.
        await OrderAsync("rich", HighSpend, ["tea", "cup"], ["tea", "cup"], ["tea", "cup"], ["tea"]);
        await PublishAsync(Identified("rich-3", null, Now, browser: "laptop"));
        await PublishAsync(Order("guest-1", null, Now, 1, browser: "laptop", products: ["cup", "pen"]));

        // The other customers and a guest buy jam with tea. Those who objected bought cups.
        await OrderAsync("poor", 10, ["tea", "jam"], ["tea", "jam"], ["ink"]);
        await PublishAsync(Order("guest-2", null, Now, products: ["tea", "jam"]));
        await OrderAsync("gone", HighSpend, ["tea", "cup"], ["tea", "cup"]);
        await PublishAsync(Order("guest-3", null, Now, browser: "phone", products: ["tea", "cup"]));
        await PublishAsync(Withdrawal("gone-0"));
        await PublishAsync(Withdrawal("gone-1", browser: "phone"));
        await SettleAsync();
        Assert.Equal(7, await CountAsync("customer_segments"));
        await MineAsync();

        var champions = await ReadAsync("/v1/rules?segment=Champions&product=tea");
        Assert.Equal(
            [("cup", "tea", 3, 4), ("tea", "cup", 3, 4)],
            champions.Select(one => (one.From.Single(), one.To, one.Baskets, one.FromBaskets)).Order());
        var rule = champions.Single(one => one.To == "cup");
        Assert.EndsWith("== 0 and segment == \"Champions\"", rule.Condition);
        Assert.Equal((0.6, 0.75, 0.9375), (rule.Support, rule.Confidence, Math.Round(rule.Lift, 9)));
        Assert.Equal((0.8, 1), (Math.Round(rule.Conviction!.Value, 9), rule.PValue!.Value));
        Assert.Equal(["jam", "tea"], (await ReadAsync("/v1/rules?segment=Loyal")).Select(one => one.To).Order());

        // Without those who objected, 3 of the 7 baskets with tea have a cup, and 3 have jam.
        var all = await ReadAsync("/v1/rules?product=tea");
        Assert.Equal(
            [("cup", 3, 4, 3 / 9.0), ("jam", 3, 3, 3 / 9.0)],
            all.Where(one => one.To == "tea")
                .Select(one => (one.From.Single(), one.Baskets, one.FromBaskets, one.Support))
                .Order());
        Assert.Equal("jam", (await ReadAsync("/v1/baskets/complete?products=tea"))[0].To);
    }

    [Fact]
    public async Task Categories_of_one_level_have_rules_and_a_category_finds_those_of_its_products()
    {
        await DescribeAsync("m1", "Home / Mugs");
        await DescribeAsync("m2", "Home / Mugs");
        await DescribeAsync("t1", "Home / Teapots");
        await DescribeAsync("h1", "Home");
        await DescribeAsync("s1", "Garden / Spades");
        await OrderAsync("ann", 1, ["m1", "t1"], ["m2", "t1"], ["m1", "m2", "h1"], ["s1", "m1"], ["s1", "m1"],
            ["x", "y"], ["x", "y"]);
        await SettleAsync();
        await MineAsync();

        // Teapots are in two baskets, each time with another mug.
        var between = await ReadAsync("/v1/rules?between=categories");
        Assert.Equal(
            [
                ("Garden", "Home", 2, 2),
                ("Garden / Spades", "Home / Mugs", 2, 2),
                ("Home / Teapots", "Home / Mugs", 2, 2),
            ],
            between.Select(one => (one.From.Single(), one.To, one.Baskets, one.FromBaskets)).Order());
        var mugs = Assert.Single(await ReadAsync("/v1/rules?between=categories&category=teapots"));
        Assert.Equal(("Teapots", "Mugs", 2 / 7.0), (mugs.FromNames.Single(), mugs.ToName, mugs.Support));
        Assert.Equal(1.4, mugs.Lift, 9);

        // The catalogue has neither x nor y.
        Assert.Equal(2, (await ReadAsync("/v1/rules")).Count);
        Assert.Empty(await ReadAsync("/v1/baskets/complete?products=x"));
        await DescribeAsync("x", "Toys");
        await DescribeAsync("y", "Toys");
        await SettleAsync();
        Assert.Equal("y", Assert.Single(await ReadAsync("/v1/baskets/complete?products=x")).To);

        Assert.Equal(["s1", "m1"], await FromAsync("Garden"));
        Assert.Equal(["s1", "m1"], await FromAsync("home/mugs"));
        Assert.Empty(await FromAsync("Teapots"));
        Assert.Empty(await FromAsync("Mug"));

        async Task<IEnumerable<string>> FromAsync(string category) =>
            (await ReadAsync($"/v1/rules?category={category}")).Select(one => one.From.Single());
    }

    [Fact]
    public async Task A_product_leaves_the_rules_as_soon_as_it_is_unlisted()
    {
        await DescribeAsync("coat", "Coats");
        await PublishAsync(Listed("cover", 1, "Extras"));
        await OrderAsync("ann", 1, ["coat", "cover"], ["coat", "cover"], ["hat"]);
        await SettleAsync();
        await MineAsync();
        Assert.NotEmpty(await ReadAsync("/v1/baskets/complete?products=coat"));

        await PublishAsync(Listed("cover", 1, "Extras") with { Version = 2, Listed = false });
        await SettleAsync();

        Assert.Empty(await ReadAsync("/v1/baskets/complete?products=coat"));
        await MineAsync();
        Assert.Empty(await ReadAsync("/v1/rules?between=categories"));
    }

    [Fact]
    public async Task Variants_share_one_rule_whose_condition_finds_the_buyers_who_lack_the_second_product()
    {
        const string Jeans = "jeans \"slim\"";
        await PublishAsync(Listed(Jeans, 1, "Trousers") with { Name = "Slim Jeans" });
        await PublishAsync(Listed("s", 1, "Trousers") with { Group = Jeans });
        await PublishAsync(Listed("m", 1, "Trousers") with { Group = Jeans });
        await DescribeAsync("belt", "Belts");
        await DescribeAsync("tea", "Tea");
        await DescribeAsync("jam", "Jam");
        await OrderAsync("small", 1, [.. Enumerable.Repeat<string[]>(["s", "belt"], 6), ["s"]]);
        await OrderAsync("medium", 1, [.. Enumerable.Repeat<string[]>(["m", "belt"], 6), ["m"], ["m"]]);

        // Both orders with jam have tea, but so have half of all orders.
        await OrderAsync("other", 1, [.. Enumerable.Repeat<string[]>(["tea"], 13), ["tea", "jam"], ["tea", "jam"]]);
        await SettleAsync();
        await MineAsync();

        var rules = await ReadAsync("/v1/rules?between=groups&sort=evidence");
        Assert.Equal(
            [("Slim Jeans", 12, 12), ("belt", 12, 15)],
            rules.Select(one => (one.ToName, one.Baskets, one.FromBaskets)));
        var distinct = await ReadAsync("/v1/rules?between=groups&sort=evidence&distinct=true");
        Assert.Equal("Slim Jeans", Assert.Single(distinct).ToName);
        Assert.Equal(2, (await ReadAsync("/v1/rules?between=groups&product=s&category=Trousers")).Count);
        var categories = await ReadAsync("/v1/rules?between=categories&sort=evidence");
        Assert.Equal(["Trousers", "Belts", "Tea"], categories.Select(one => one.To));
        foreach (var condition in new[] { rules[1].Condition, categories[1].Condition })
        {
            using var preview = await Service.CreateClient("read")
                .PostAsJsonAsync("/v1/audiences/preview?countAll=true", new { purpose = "marketing", condition });
            var counts = await preview.Content.ReadFromJsonAsync<JsonElement>();
            Assert.Equal(3, counts.GetProperty("matching").GetInt32());
        }
    }

    [Fact]
    public async Task An_unsupported_query_is_rejected_with_a_hint()
    {
        await AssertRejectedAsync("segment=Champions", HttpStatusCode.NotFound, "GET /v1/segments");
        await PromoteAsync(1, ("Loyal", 1_000), ("Champions", 90_000));
        using var client = Service.CreateClient("read");
        await SettleAsync();
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/v1/rules?segment=Champions")).StatusCode);

        Assert.Empty(await ReadAsync("/v1/rules?segment=Champions"));
        await AssertRejectedAsync("segment=Champion", HttpStatusCode.NotFound, "Loyal, Champions");
        await AssertRejectedAsync("between=brands", HttpStatusCode.BadRequest, "products, categories");
        await AssertRejectedAsync("segment=Loyal&source=later", HttpStatusCode.BadRequest, "leave out source=later");
        await AssertRejectedAsync("between=categories&source=pair", HttpStatusCode.BadRequest, "leave out source=pair");
        await AssertRejectedAsync("between=categories&product=tea", HttpStatusCode.BadRequest, "category");
        await AssertRejectedAsync("category=%20/", HttpStatusCode.BadRequest, "Home / Lights");
    }

    // Places one order for each basket, each by a different customer.
    private async Task OrderAsync(string customer, long pounds, params string[][] baskets)
    {
        foreach (var (number, products) in baskets.Index())
        {
            var id = $"{customer}-{number}";
            await PublishAsync(Order(id, id, Now, pounds, products: products));
        }
    }

    private Task DescribeAsync(string product, string category) => PublishAsync(new ProductChanged
    {
        EventId = Guid.NewGuid(),
        ProductId = product,
        Version = 1,
        Name = product,
        Category = category,
        ChangedAt = Now,
        ReceivedAt = Now,
        PartitionKey = product,
    });

    private static CustomerIdentified Withdrawal(string customer, string? browser = null) =>
        Identified(customer, null, Now, browser) with
        {
            Consents = [new Consent { Purpose = "profiling", Granted = false, At = Now }],
        };

    // A run that is already in progress may miss some data, so wait for the next one.
    private async Task MineAsync()
    {
        using var client = Service.CreateClient("ops");
        for (var run = 0; run < 2; run++)
        {
            using var requested = await client.PostAsync("/v1/rule-runs", null);
            var id = (await requested.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("runId").GetInt64();
            await SettleAsync();
            Assert.Equal(1, await CountAsync($"rule_runs where run_id = {id} and state = 'succeeded'"));
            Assert.True(Service.Services.GetRequiredService<CurrentRules>().Served.RunId >= id);
        }
    }

    private async Task<List<Rule>> ReadAsync(string path) =>
        (await Service.CreateClient("read").GetFromJsonAsync<List<Rule>>(path))!;

    private async Task AssertRejectedAsync(string query, HttpStatusCode status, string hint)
    {
        using var response = await Service.CreateClient("read").GetAsync($"/v1/rules?{query}");

        Assert.Equal((query, status), (query, response.StatusCode));
        Assert.Contains(hint, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    private sealed record Rule(
        List<string> From,
        List<string> FromNames,
        string To,
        string ToName,
        string Condition,
        double Support,
        double Confidence,
        double Lift,
        int Baskets,
        int FromBaskets,
        double? Conviction,
        double? PValue);
}
