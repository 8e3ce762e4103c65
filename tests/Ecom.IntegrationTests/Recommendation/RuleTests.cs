using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Contracts.Customers;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class RuleTests
{
    private static readonly DateTimeOffset _now = new(2026, 11, 20, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task A_rule_is_simulated_on_past_responses_then_applies_everywhere_then_expires()
    {
        var clock = new SetClock(_now);
        await using var shop = await StartAsync(clock);
        await using var second = await shop.StartReplicaAsync();
        var before = await shop.QueryAsync("placement=home&customerId=ann&count=3");
        Assert.Equal(["a", "b", "c"], before.Products);
        await shop.QueryAsync("placement=cart&customerId=ann&count=3");

        var rule = await DraftAsync(shop, new
        {
            title = "No Acme",
            owner = "mia",
            expiresAt = _now.AddDays(1),
            placements = new[] { "home" },
            when = new { brands = new[] { "acme" }, priceTo = 150 },
            exclude = true,
        });
        await shop.SettleAsync();
        var tried = await SimulateAsync(shop, rule);
        Assert.True(tried.GetProperty("answers").GetInt32() > 0);
        Assert.Equal(1, tried.GetProperty("changed").GetInt32());
        Assert.Equal(1, tried.GetProperty("changedShare").GetDouble());
        Assert.Equal("a", tried.GetProperty("lost")[0].GetProperty("productId").GetString());
        Assert.Equal("d", tried.GetProperty("gained")[0].GetProperty("productId").GetString());
        Assert.Equal(3, tried.GetProperty("examples")[0].GetProperty("after").GetArrayLength());
        Assert.Contains("a", (await shop.QueryAsync("placement=home&count=3")).Products);

        await shop.Ops.PostAsync($"/v1/rules/{rule}/activate", null);
        var other = second.CreateClient("read");
        await Eventually.BeTrueAsync(
            async () => !(await other.GetFromJsonAsync<Recommended>("/v1/recommendations?placement=home&count=3"))!
                .Products.Contains("a"));
        var after = await shop.QueryAsync("placement=home&count=3", a => a.Products[0] != "a");
        Assert.Equal(["b", "c", "d"], after.Products);
        Assert.Contains("a", (await shop.QueryAsync("placement=cart&count=3")).Products);

        clock.Now = _now.AddDays(2);
        Assert.Contains("a", (await shop.QueryAsync("placement=home&count=3")).Products);
    }

    [Fact]
    public async Task Accessories_lead_only_on_the_pages_of_their_product_even_in_a_list_that_may_stay_short()
    {
        await using var shop = await StartAsync(new SetClock(_now));
        await shop.SendCatalogueAsync(RecommendationHost.Product("brewer-red") with { Group = "brewer" });
        await shop.PlaceAsync("extras", JsonNode.Parse("""
            {"sources": ["bought-together", "popular"], "fallback": ["catalogue"], "allowShort": true}
            """)!);
        Assert.Empty((await shop.QueryAsync("placement=extras&productId=brewer")).Items);
        await shop.QueryAsync("placement=product&productId=brewer&count=2");
        await shop.QueryAsync("placement=product&productId=a&count=2");
        await shop.SettleAsync();

        var rule = await DraftAsync(shop, JsonNode.Parse("""
            {"title": "Filters", "owner": "mia", "expiresAt": "2030-01-01T00:00:00Z", "promote": 1,
             "when": {"products": ["c", "d"], "page": {"products": ["brewer-red"]}}}
            """)!);
        Assert.Equal(1, (await SimulateAsync(shop, rule)).GetProperty("changed").GetInt32());
        await shop.Ops.PostAsync($"/v1/rules/{rule}/activate", null);

        var page = await shop.QueryAsync("placement=extras&productId=brewer", list => list.Products is ["c", "d"]);
        Assert.All(page.Items, item => Assert.Equal("Goes with Product brewer-red", item.Reason.Text));
        Assert.Equal(["c", "d"], (await shop.QueryAsync("placement=cart&cart=a,brewer-red")).Products[..2]);
        Assert.Empty((await shop.QueryAsync("placement=extras&productId=a")).Items);
        Assert.Equal(["a", "b"], (await shop.QueryAsync("placement=home&count=2")).Products);
    }

    [Fact]
    public async Task A_pin_adds_a_product_that_is_in_no_list_and_a_conflict_is_reported()
    {
        await using var shop = await StartAsync(new SetClock(_now));
        await shop.QueryAsync("placement=home&count=2");
        var first = await DraftAsync(shop, Pin("d", priority: 1));
        await shop.Ops.PostAsync($"/v1/rules/{first}/activate", null);
        Assert.Equal(["d", "a"], (await shop.QueryAsync("placement=home&count=2", a => a.Products[0] == "d")).Products);

        var second = await DraftAsync(shop, Pin("c", priority: 0));
        await shop.SettleAsync();
        var tried = await SimulateAsync(shop, second);
        Assert.Contains(
            $"Rule {first} (Pin d) wants position 1 too: rule {first} gets it.",
            tried.GetProperty("conflicts")[0].GetString(),
            StringComparison.Ordinal);

        await shop.Ops.PostAsync($"/v1/rules/{first}/retire", null);
        await shop.QueryAsync("placement=home&count=2", a => a.Products[0] == "a");
        var versions = await shop.Ops.GetFromJsonAsync<JsonElement[]>($"/v1/rules/{first}/versions");
        Assert.Equal(
            ["retired", "activated", "drafted"], versions!.Select(one => one.GetProperty("action").GetString()));
        Assert.Equal(
            HttpStatusCode.Conflict, (await shop.Ops.PostAsync($"/v1/rules/{first}/activate", null)).StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, (await shop.Ops.PostAsync("/v1/rules/99/activate", null)).StatusCode);
    }

    [Fact]
    public async Task A_category_pin_adds_its_best_product_even_if_it_is_in_no_list()
    {
        await using var shop = await StartAsync(new SetClock(_now));
        await shop.SendCatalogueAsync(
            RecommendationHost.Product("lamp", category: "Home / Lights") with
            {
                Attributes = new Dictionary<string, string> { ["colour"] = "white, red" },
            },
            RecommendationHost.Product("vase", category: "Home / Vases"));

        // Each value of a multi-valued attribute matches.
        await shop.QueryAsync("placement=home&strict=true&attribute=colour:red", a => a.Products is ["lamp"]);
        var rule = await DraftAsync(shop, new
        {
            title = "Lights",
            owner = "mia",
            expiresAt = _now.AddDays(1),
            placements = new[] { "home" },
            pin = 1,
            when = new { categories = new[] { "Home / Lights" } },
        });
        await shop.Ops.PostAsync($"/v1/rules/{rule}/activate", null);

        Assert.Equal(
            ["lamp", "a"], (await shop.QueryAsync("placement=home&count=2", a => a.Products[0] == "lamp")).Products);
    }

    [Fact]
    public async Task An_invalid_rule_is_rejected_with_the_location_of_each_error()
    {
        await using var shop = await StartAsync(new SetClock(_now));

        var response = await shop.Ops.PostAsJsonAsync(
            "/v1/rules", new { title = "x", placements = new[] { "nowhere" }, when = new { brands = new[] { "" } } });

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        var errors = (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("errors");
        Assert.Equal(
            ["$", "expiresAt", "owner", "placements[0]", "when.brands[0]"],
            errors.EnumerateObject().Select(error => error.Name).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Samples_of_an_erased_customer_are_deleted()
    {
        await using var shop = await StartAsync(new SetClock(_now));
        await shop.QueryAsync("placement=home&customerId=ann&count=1");
        await shop.SettleAsync();
        Assert.Equal(1, await CountAsync(shop));
        await shop.PublishAsync(new CustomerErased
        {
            EventId = Guid.NewGuid(),
            CustomerId = "ann",
            RequestedAt = _now,
            PartitionKey = "ann",
        });
        await shop.ConsumedAsync();
        Assert.Equal(0, await CountAsync(shop));
    }

    private static async Task<RecommendationHost> StartAsync(SetClock clock)
    {
        var shop = await RecommendationHost.StartAsync(clock, ("Recommendation:SamplesPerSecond", "1000"));
        await shop.SendCatalogueAsync(
            RecommendationHost.Product("a", "Acme", price: 1),
            RecommendationHost.Product("b", "Acme", price: 2),
            RecommendationHost.Product("c", "Bold", price: 1),
            RecommendationHost.Product("d", "Bold"));
        return shop;
    }

    private static object Pin(string product, int priority) => new
    {
        title = $"Pin {product}",
        owner = "mia",
        expiresAt = _now.AddDays(1),
        placements = new[] { "home" },
        priority,
        pin = 1,
        when = new { products = new[] { product } },
    };

    private static async Task<long> DraftAsync(RecommendationHost shop, object plan)
    {
        var response = await shop.Ops.PostAsJsonAsync("/v1/rules", plan);
        Assert.True(response.StatusCode == HttpStatusCode.Created, await response.Content.ReadAsStringAsync());
        return (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("number").GetInt64();
    }

    private static async Task<JsonElement> SimulateAsync(RecommendationHost shop, long rule) =>
        await (await shop.Ops.PostAsync($"/v1/rules/{rule}/simulate", null)).Content.ReadFromJsonAsync<JsonElement>();

    private static async Task<long> CountAsync(RecommendationHost shop)
    {
        await using var connection = await shop.ConnectAsync();
        return await connection.ExecuteScalarAsync<long>(
            "select count(*) from answer_samples where placement = 'home'");
    }
}
