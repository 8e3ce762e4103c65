using System.Net;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Recommendation.Lists;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Tests eligibility, filters, paging and serving without Redis. None of it needs a model.</summary>
public sealed class ServingTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task Bought_hidden_and_cart_products_are_excluded_everywhere_until_that_is_undone()
    {
        await using var host = await StartWithProductsAsync(5);
        var now = DateTimeOffset.UtcNow;
        var ingest = host.Service.CreateClient("ingest");


        await host.PublishAsync(Order("ann", null, now, ("p1", 1)));
        await host.QueryAsync("placement=home&customerId=ann", response => !response.Products.Contains("p1"));


        await PostAsync(ingest, new { customerId = "ann", productId = "p2" }, HttpStatusCode.NoContent);
        await host.PublishAsync(Recorded("ann", InteractionKind.ProductAdded, "p3", now));
        foreach (var placement in new[] { "home", "email", "also-bought", "search-empty" })
        {
            await host.QueryAsync(
                $"placement={placement}&customerId=ann",
                response => response.Products.Order().SequenceEqual(["p4", "p5"]));
        }

        await PostAsync(ingest, new { customerId = "ann", productId = "p2", undo = true }, HttpStatusCode.NoContent);
        await host.PublishAsync(Recorded("ann", InteractionKind.ProductRemoved, "p3", now.AddSeconds(1)));
        await host.QueryAsync(
            "placement=home&customerId=ann",
            response => response.Products.Order().SequenceEqual(["p2", "p3", "p4", "p5"]));
        await PostAsync(ingest, new { productId = "p2" }, HttpStatusCode.BadRequest);
    }

    [Fact]
    public async Task Anonymous_purchases_hidden_products_and_cart_transfer_to_the_customer_on_sign_in()
    {
        await using var host = await StartWithProductsAsync(5);
        var now = DateTimeOffset.UtcNow;
        await host.PublishAsync(Order(null, "browser", now, ("p1", 1)));
        await PostAsync(
            host.Service.CreateClient("ingest"),
            new { anonymousId = "browser", productId = "p2" },
            HttpStatusCode.NoContent);
        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions = [Act(InteractionKind.ProductAdded, "browser", "p3", null, now)],
        });
        await host.QueryAsync("anonymousId=browser", response => response.Products.Order().SequenceEqual(["p4", "p5"]));
        await host.PublishAsync(Order("ann", null, now, ("p4", 1)));
        await host.QueryAsync("customerId=ann", response => response.Items.Count == 4);

        await host.PublishAsync(new CustomerIdentified
        {
            EventId = Guid.NewGuid(),
            CustomerId = "ann",
            AnonymousId = "browser",
            Source = new Source(),
            IdentifiedAt = now,
            ReceivedAt = now,
            PartitionKey = "ann",
        });

        await host.QueryAsync("customerId=ann", response => response.Products.SequenceEqual(["p5"]));
        await host.QueryAsync("anonymousId=browser", response => response.Items.Count == 5);
    }

    [Fact]
    public async Task Products_in_a_viewed_cart_count_as_in_the_cart()
    {
        await using var host = await StartWithProductsAsync(3);
        var cart = Act(InteractionKind.CartViewed, "browser", "p1", null, DateTimeOffset.UtcNow);

        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions = [cart with { ProductId = null, ProductIds = ["p1", "p2"] }],
        });

        await host.QueryAsync(
            "placement=home&anonymousId=browser", response => response.Products.SequenceEqual(["p3"]));
    }

    [Fact]
    public async Task A_product_missing_from_a_later_cart_view_counts_as_removed()
    {
        await using var host = await StartWithProductsAsync(3);
        var now = DateTimeOffset.UtcNow;
        await ShowCartAsync(now.AddMinutes(-3), "p1", "p2");
        await OfferedAsync("p3");

        await ShowCartAsync(now.AddMinutes(-2), "p2", "p3");
        await OfferedAsync("p1");

        // One product is bought directly, which leaves the cart unchanged.
        await ShowAsync(InteractionKind.CheckoutStarted, now.AddSeconds(-90), "p1");
        await OfferedAsync();

        // An earlier cart view that arrives late.
        await ShowCartAsync(now.AddMinutes(-4), "p1");
        await ShowCartAsync(now.AddMinutes(-1));
        await OfferedAsync("p1", "p2", "p3");

        Task ShowCartAsync(DateTimeOffset at, params string[] products) =>
            ShowAsync(InteractionKind.CartViewed, at, products);

        Task ShowAsync(InteractionKind kind, DateTimeOffset at, params string[] products) =>
            host.PublishAsync(new InteractionsRecorded
            {
                Interactions = [Act(kind, "browser", "p1", null, at) with { ProductId = null, ProductIds = products }],
            });

        Task OfferedAsync(params string[] products) => host.QueryAsync(
            "placement=home&anonymousId=browser", response => response.Products.Order().SequenceEqual(products));
    }

    [Fact]
    public async Task An_older_state_never_replaces_a_newer_one()
    {
        await using var host = await StartWithProductsAsync(1);
        var lists = host.Service.Services.GetRequiredService<ListStore>();
        byte[] newer = [1, 9, 0, 0, 0, 0, 0, 0, 0, 1];
        byte[] older = [1, 8, 0, 0, 0, 0, 0, 0, 0, 2];

        await lists.WriteStatesAsync([new VisitorValue("c:bea", 9, newer)]);
        await lists.WriteStatesAsync([new VisitorValue("c:bea", 8, older)]);

        Assert.Equal(newer, (await lists.ReadAsync(null, "c:bea", [])).State);
    }

    [Fact]
    public async Task A_filter_with_too_few_matches_is_relaxed_or_shortens_the_response_and_says_so()
    {
        await using var host = await RecommendationHost.StartAsync();
        await host.SendCatalogueAsync(
            Product("a 1", brand: "Acme", category: "Home / Lights", price: 5),
            Product("b", brand: "Bolt", category: "Home", price: 15),
            Product("c", brand: "Acme", category: "Garden", price: 25),
            Product("d"));

        var both = await FilteredAsync(host, "category=Home&category=Garden&brand=acme&count=2");
        Assert.Equal(("kept", 2), (both.Filtered, both.Fitting));
        Assert.Equal(["a 1", "c"], both.Products.Order());
        var dear = await FilteredAsync(host, "priceMin=1000&priceMax=2000&count=1");
        Assert.Equal(["b"], dear.Products);
        var relaxed = await FilteredAsync(host, "brand=Bolt&count=3&strict=false");
        Assert.Equal(("relaxed", 1), (relaxed.Filtered, relaxed.Fitting));
        Assert.Equal(("b", 3), (relaxed.Products[0], relaxed.Items.Count));
        var strict = await FilteredAsync(host, "brand=Bolt&count=3&strict=true");
        Assert.Equal(("short", 1), (strict.Filtered, strict.Items.Count));
        var none = await FilteredAsync(host, "brand=Nobody&strict=true");
        Assert.Equal(("empty", 0), (none.Filtered, none.Items.Count));
        var without = await FilteredAsync(host, "exclude=a%201&exclude=b");
        Assert.Equal(["c", "d"], without.Products.Order());
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(host, "priceMin=2&priceMax=1"));
    }

    [Fact]
    public async Task Pages_never_repeat_a_product_although_the_list_has_changed()
    {
        await using var host = await StartWithProductsAsync(25);
        var seen = new List<string>();
        var cursor = "";
        for (var page = 0; page < 3; page++)
        {
            var response = await FilteredAsync(host, $"placement=trending&count=10&cursor={cursor}");
            seen.AddRange(response.Products);
            cursor = response.Next;
            await host.PublishAsync(Order(null, $"visitor-{page}", DateTimeOffset.UtcNow, ($"p{20 + page}", 1)));
            await host.QueryAsync(
                $"placement=trending&count={page + 1}", now => now.Products.Contains($"p{20 + page}"));
        }

        Assert.Equal(25, seen.Count);
        Assert.Equal(25, seen.Distinct().Count());
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(host, "cursor=*"));
    }

    [Fact]
    public async Task An_unknown_product_is_not_found_and_an_unknown_customer_gets_a_list_that_says_so()
    {
        await using var host = await StartWithProductsAsync(3);
        var longest = Uri.EscapeDataString("ö " + new string('x', 98));

        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(host, "placement=product&productId=nothing"));
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(host, $"customerId={longest}x"));
        var stranger = await FilteredAsync(host, $"customerId={longest}");
        Assert.False(stranger.Personalised);
        Assert.Equal(3, stranger.Items.Count);
        Assert.All(stranger.Items, item => Assert.NotEqual("personal", item.Source));
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(host, "count=-1"));
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(host, "count=many"));
    }

    [Fact]
    public async Task Without_Redis_responses_come_from_memory_immediately_and_say_so_until_it_is_back()
    {
        var redis = await backends.StartOwnRedisAsync();
        await using var host = await RecommendationHost.StartAsync(
            null,
            ("ConnectionStrings:Redis", redis.Configuration),
            ("Recommendation:RedisTimeout", "00:00:00.250"));
        await host.SendCatalogueAsync([.. Enumerable.Range(1, 5).Select(number => Product($"p{number}"))]);
        await host.PublishAsync(Order("ann", null, DateTimeOffset.UtcNow, ("p1", 1)));
        await host.QueryAsync("customerId=ann", response => !response.Products.Contains("p1"));

        using var balancer = host.Service.CreateClient(null);
        await balancer.GetStringAsync("/health/ready?brief=true");
        await redis.KillAsync();
        Assert.Contains("Redis is down", await balancer.GetStringAsync("/health/ready?brief=true"));
        await Eventually.BeTrueAsync(async () =>
            (await FilteredAsync(host, "customerId=ann")) is { DegradedBecause: "redis_away" } response
            && !response.Products.Contains("p1"));
        await AssertServedFromMemoryAsync(host);

        await redis.StartAsync();
        await Eventually.BeTrueAsync(async () =>
            (await FilteredAsync(host, "customerId=ann")).DegradedBecause == "no_model");
        await host.PublishAsync(Order("ann", null, DateTimeOffset.UtcNow, ("p2", 1)));
        await host.QueryAsync("customerId=ann", response => !response.Products.Contains("p2"));
    }

    [Fact]
    public async Task While_Redis_hangs_only_the_first_response_waits_for_it()
    {
        var redis = await backends.StartOwnRedisAsync();
        await using var host = await RecommendationHost.StartAsync(
            null,
            ("ConnectionStrings:Redis", redis.Configuration),
            ("Recommendation:RedisTimeout", "00:00:00.250"));
        await host.SendCatalogueAsync([.. Enumerable.Range(1, 5).Select(number => Product($"p{number}"))]);
        await host.PublishAsync(Order("ann", null, DateTimeOffset.UtcNow, ("p1", 1)));
        await host.QueryAsync("customerId=ann", response => !response.Products.Contains("p1"));

        await using (var client = await ConnectionMultiplexer.ConnectAsync(redis.Configuration + ",allowAdmin=true"))
        {
            await client.GetServers()[0].ExecuteAsync("CLIENT", "PAUSE", "600000", "ALL");
            await FilteredAsync(host, "customerId=ann");
            await AssertServedFromMemoryAsync(host);
        }

        await redis.KillAsync();
        await redis.StartAsync();
        await Eventually.BeTrueAsync(async () =>
            (await FilteredAsync(host, "customerId=ann")).DegradedBecause == "no_model");
    }

    private static async Task AssertServedFromMemoryAsync(RecommendationHost host)
    {
        var response = await FilteredAsync(host, "customerId=ann");
        Assert.Equal(("redis_away", 4), (response.DegradedBecause, response.Items.Count));
        var ranking = await new Ecom.Client.RecommendationClient(host.Read)
            .RankAsync(new() { CustomerId = "ann", ProductIds = ["p2", "p1"] });
        Assert.Equal(("redis_away", "p1"), (ranking.DegradedBecause, ranking.Items[0].ProductId));

        // A read that waited for Redis would not complete synchronously.
        var read = host.Service.Services.GetRequiredService<ListStore>().ReadAsync(null, "c:ann", []);
        Assert.True(read.IsCompleted);
        Assert.True((await read).IsUnavailable);
    }

    private static async Task<RecommendationHost> StartWithProductsAsync(int count)
    {
        var host = await RecommendationHost.StartAsync();
        await host.SendCatalogueAsync([.. Enumerable.Range(1, count).Select(number => Product($"p{number}"))]);
        return host;
    }

    private static InteractionsRecorded Recorded(
        string customer, InteractionKind kind, string product, DateTimeOffset at) => new()
        {
            Interactions = [Act(kind, "browser", product, null, at) with { CustomerId = customer }],
        };

    private static async Task PostAsync(HttpClient client, object feedback, HttpStatusCode expected)
    {
        using var response = await client.PostAsJsonAsync("/v1/feedback", feedback);
        Assert.Equal(expected, response.StatusCode);
    }

    private static async Task<Page> FilteredAsync(RecommendationHost host, string query) =>
        (await host.Read.GetFromJsonAsync<Page>($"/v1/recommendations?{query}"))!;

    private static async Task<HttpStatusCode> StatusAsync(RecommendationHost host, string query)
    {
        using var response = await host.Read.GetAsync($"/v1/recommendations?{query}");
        return response.StatusCode;
    }

    private sealed record Page(
        List<ResponseItem> Items,
        bool Personalised,
        string? DegradedBecause,
        string? Filtered,
        int? Fitting,
        string? Next)
    {
        public string[] Products => [.. Items.Select(item => item.ProductId)];
    }
}
