using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Ecom.Api.Recommendation;
using Ecom.Client;
using Ecom.Contracts.Behaviour;
using Ecom.Testing;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Tests rankings and batches in a shop where Ann likes tea.</summary>
public sealed class WholePageTests(WholePageTests.TeaShop shop) : IClassFixture<WholePageTests.TeaShop>
{
    // Only the model can tell them apart, and there are more teas than fit into a stored list.
    private static readonly string[] _teas = [.. Enumerable.Range(1, 14).Select(number => $"tea{number}")];
    private static readonly string[] _tools = [.. Enumerable.Range(1, 14).Select(number => $"tool{number}")];

    private RecommendationHost Host => shop.Host;

    private RecommendationClient Client => new(Host.Read);

    [Fact]
    public async Task The_model_scores_the_whole_list_and_the_weight_blends_it_with_the_callers_order()
    {
        var request = new RankingRequest { CustomerId = "ann", ProductIds = [.. _tools, .. _teas] };

        Assert.Equal(_teas.Order(), (await RankAsync(request with { Weight = 1 }))[..14].Order());
        Assert.Equal(request.ProductIds, await RankAsync(request with { Weight = 0 }));
        var blended = await RankAsync(request with { Weight = 0.5 });
        Assert.Contains("tool1", blended[..2]);
        Assert.Equal(_tools, blended.Intersect(_tools));
        Assert.InRange(blended[..14].Intersect(_teas).Count(), 5, 9);
        Assert.Equal(["tea0", "tool2", "tool1"], await RankAsync(
            new() { ProductIds = ["tool2", "tool1", "tea0"], Weight = 1 }));
    }

    [Fact]
    public async Task A_product_that_the_model_does_not_know_is_ranked_by_similarity()
    {
        var ranking = await Client.RankAsync(new() { CustomerId = "ann", ProductIds = ["shirt", "4711"] });

        Assert.True(ranking.Personalised);
        Assert.Equal([("4711", 2), ("shirt", 1)], ranking.Items.Select(one => (one.ProductId, one.OriginalPosition)));
        Assert.Equal(new ProductPrice(700, "GBP"), ranking.Items[0].Price);
    }

    [Fact]
    public async Task A_ranking_returns_every_id_once_and_explains_the_ones_that_it_cannot_rank()
    {
        var ranking = await PostAsync(Host.Read, "rank", """
            {"productIds": ["gone", "shirt-s", "shirt-m", "shirt-l", 4711, null, "draft", "shirt-m"],
             "placement": "typo", "language": "xx", "sort": 1}
            """);

        var items = ranking["items"]!.AsArray();
        Assert.Equal(
            "shirt-m: 4711: gone:unknown shirt-s:unavailable shirt-l:same_group :unknown draft:unavailable",
            string.Join(' ', items.Select(item => $"{item!["productId"]}:{item["unranked"]}")));
        Assert.Equal(("Product shirt-s", ""), ($"{items[3]!["name"]}", $"{items[6]!["name"]}"));
        Assert.Equal(["shirt-m"], GetTexts(ranking["duplicates"]));
        Assert.Equal(["sort", "placement=typo", "language=xx"], GetTexts(ranking["ignored"]));
        Assert.Empty(await RankAsync(new() { ProductIds = [] }));
        var error = await Assert.ThrowsAsync<EcomRequestException>(
            () => RankAsync(new() { ProductIds = [.. Enumerable.Repeat("a", 1_001)], Weight = 2 }));
        Assert.Equal(["productIds", "weight"], error.Errors.Keys.Order());
    }

    [Fact]
    public async Task Clicks_on_a_ranking_count_against_its_first_page_and_not_for_the_model()
    {
        var ranking = await Client.RankAsync(
            new() { CustomerId = "ann", ProductIds = _teas, Placement = "search", PageSize = 4 });
        var click = Act(InteractionKind.ProductClicked, "x", "tea0", ranking.RecommendationId, DateTimeOffset.UtcNow);
        await Host.PublishAsync(new InteractionsRecorded { Interactions = [click] });

        await Host.SettleAsync();
        var days = await Host.Read.GetFromJsonAsync<JsonArray>("/v1/metrics/placements?placement=search");
        var day = Assert.Single(days!)!;
        Assert.Equal((0.25, 0), ((double)day["clickRate"]!, (int)day["modelVersion"]!));
    }

    [Fact]
    public async Task A_batch_repeats_no_group_and_applies_rules_and_experiments()
    {
        await Host.PlaceAsync("shelf", new { sources = new[] { "popular" } });
        await Host.Ops.PostAsJsonAsync("/v1/rules", JsonNode.Parse($$"""
            {"title": "Shirt", "owner": "mia", "expiresAt": "{{DateTimeOffset.UtcNow.AddDays(1):O}}",
             "placements": ["shelf"], "when": {"products": ["shirt-l"]}, "pin": 2}
            """));
        await Host.Ops.PostAsync("/v1/rules/1/activate", null);
        await Host.Ops.PutAsJsonAsync("/v1/experiments/shelf", JsonNode.Parse("""
            {"placement": "shelf", "owner": "mia", "arms": [{"name": "a"}, {"name": "b"}]}
            """));
        await Host.Ops.PostAsync("/v1/experiments/shelf/start", null);
        var single = await Host.QueryAsync("placement=shelf&customerId=ann", response => response.Arm is not null);
        var home = new RecommendationQuestion { CustomerId = "ann", Count = 3 };
        var shelf = home with { Placement = "shelf" };

        var lists = await Client.GetBatchAsync([home, shelf, shelf with { Count = 50 }]);

        Assert.Equal((true, "shirt-l"), (lists[0].Personalised, lists[1].Items[1].ProductId));
        Assert.Equal([null, single.Arm, single.Arm], lists.Select(list => list.Arm));
        Assert.Equal([3, 3, 25], lists.Select(list => list.Items.Count));
        Assert.Distinct(lists.SelectMany(list => list.Items).Select(item => item.Group));
        await Host.SettleAsync();
        var days = await Host.Read.GetFromJsonAsync<JsonArray>("/v1/metrics/placements?placement=shelf");
        Assert.Equal(3, days!.Where(day => (int)day!["experiment"]! > 0).Sum(day => (int)day!["answers"]!));
    }

    [Fact]
    public async Task A_bad_entry_of_a_batch_gets_its_own_error()
    {
        var batch = await PostAsync(Host.Read, "batch", """
            {"anonymousId": "new", "count": 2, "placements": [
              {"placement": "typo"}, {"count": "many"}, 7, null, {"productId": "gone"}, {"customerId": "ann"},
              {"brand": "\ud800"}, {"category": "Tea", "exclude": [4711], "strict": true}, {"colour": "red"}]}
            """);

        var results = batch["results"]!.AsArray();
        Assert.Equal(
            "400:0 400:0 400:0 400:0 404:0 400:0 400:0 :1 400:0",
            string.Join(' ', results.Select(one => $"{one!["error"]?["status"]}:{one["items"]!.AsArray().Count}")));
        Assert.NotNull(results[8]!["error"]!["errors"]!["colour"]);
        var failed = Assert.Single(await Client.GetBatchAsync([new() { Count = 0 }]));
        Assert.Equal(["count"], failed.Error!.Errors!.Keys);
    }

    [Fact]
    public async Task A_public_key_works_from_a_page_but_not_for_a_customer_and_pays_for_each_placement()
    {
        using var page = Host.Service.CreateClient();
        page.DefaultRequestHeaders.Add("Origin", "https://shop.example");

        JsonNode[] responses =
        [
            await PostAsync(page, "rank?writeKey=browser", """{"customerId": "ann", "productIds": ["tea1"]}"""),
            (await PostAsync(page, "batch?writeKey=browser", """{"customerId": "ann", "placements": [{}]}"""))
                ["results"]![0]!,
        ];
        var limited = await PostAsync(page, "batch?writeKey=slow", """{"placements": [{}, {}, {}, {}, {}, {}, {}]}""");

        Assert.All(responses, response => Assert.False((bool)response["personalised"]!));
        Assert.All(responses, response => Assert.Contains("customerId", GetTexts(response["ignored"])));
        Assert.Null(limited["results"]![0]!["error"]);
        Assert.Contains(limited["results"]!.AsArray(), one => (int?)one!["error"]?["status"] == 429);
        foreach (var route in new[] { "rank", "batch" })
        {
            using var preflight = new HttpRequestMessage(HttpMethod.Options, $"/v1/recommendations/{route}");
            preflight.Headers.Add("Access-Control-Request-Method", "POST");
            using var allowed = await page.SendAsync(preflight);
            Assert.Equal(["https://shop.example"], allowed.Headers.GetValues("Access-Control-Allow-Origin"));
        }
    }

    [Theory]
    [InlineData("bestsellers", "popular", "tea0")]
    [InlineData("nothing", "none", "tool1")]
    public async Task The_control_group_gets_nothing_personal(string shows, string source, string first)
    {
        await Host.Ops.PutAsJsonAsync("/v1/control-group", new { share = 0.5, shows });
        try
        {
            var browser = await AsyncEnumerable.Range(0, 50).Select(number => $"b{number}")
                .FirstAsync(async (id, _) => (await Host.QueryAsync($"anonymousId={id}")).ControlGroup);
            var home = new RecommendationQuestion { CustomerId = "ann", AnonymousId = browser };

            var lists = await Client.GetBatchAsync([home, home with { Placement = "recently-viewed" }]);
            var ranking = await Client.RankAsync(
                new() { CustomerId = "ann", AnonymousId = browser, ProductIds = ["tool1", "tea0"] });

            Assert.Equal([(true, source), (true, "none")], lists.Select(list => (list.ControlGroup, list.Source!)));
            Assert.True(ranking is { ControlGroup: true, Personalised: false });
            Assert.Equal(first, ranking.Items[0].ProductId);
        }
        finally
        {
            await Host.Ops.PutAsJsonAsync("/v1/control-group", new { share = 0 });
        }
    }

    private static IEnumerable<string> GetTexts(JsonNode? array) => array!.AsArray().GetValues<string>();

    private static async Task<JsonNode> PostAsync(HttpClient client, string route, string json)
    {
        using var body = new StringContent(json, Encoding.UTF8, "application/json");
        using var response = await client.PostAsync($"/v1/recommendations/{route}", body);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return (await response.Content.ReadFromJsonAsync<JsonNode>())!;
    }

    private async Task<string[]> RankAsync(RankingRequest request) =>
        [.. (await Client.RankAsync(request)).Items.Select(item => item.ProductId)];

    public sealed class TeaShop : IAsyncLifetime
    {
        private KeyFile Keys { get; } = new KeyFile()
            .With("browser", ["collect"], ["https://shop.example"])
            .With("slow", ["collect"], ["https://shop.example"], visitorRequestsPerSecond: 1)
            .With("test-admin", ["admin"])
            .With("test-collect", ["collect"])
            .With("test-view", ["view"])
            .With("test-merchandising", ["merchandising"])
            .With("test-read", ["read"])
            .With("test-ops", ["ops"]);

        internal RecommendationHost Host { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            Host = await StartAsync(null, ("Keys:Path", Keys.Path), ("Recommendation:ListLength", "10"));
            var view = Act(InteractionKind.ProductViewed, "laptop", "tea0", null, DateTimeOffset.UtcNow);
            await Host.PublishAsync(new InteractionsRecorded { Interactions = [view with { CustomerId = "ann" }] });
            await Host.PublishAsync(Product("draft") with { Active = false });
            await Task.WhenAll("sml".Select(size =>
                Host.PublishAsync(Product($"shirt-{size}", stock: size == 's' ? 0 : 5) with { Group = "shirt" })));
            await Task.WhenAll(_teas.Concat(_tools).Select(id => Host.PublishAsync(Product(id))));
            await Host.PublishAsync(Product("4711", category: "Tea", price: 7));
            await Host.ConsumedAsync();
            await Host.SendCatalogueAsync(Product("tea0", category: "Tea"));
            await Host.PromoteAsync([.. Enumerable.Range(0, 20).Select(i => i % 2 == 0 ? ["tea0", .. _teas] : _tools)]);
            await Host.QueryAsync("customerId=ann", list => list.Items.Count(item => item.Source == "personal") > 5);
        }

        public async Task DisposeAsync()
        {
            await Host.DisposeAsync();
            Keys.Dispose();
        }
    }
}
