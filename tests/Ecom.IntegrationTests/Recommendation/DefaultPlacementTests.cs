using Ecom.Algorithms.Evaluation;
using Ecom.Algorithms.Recommendation;
using Ecom.Api.Recommendation;
using Ecom.Contracts.Behaviour;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.BuyAgain;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Replay;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Tests what the built-in placements learn from a shop, and that the replay serves the same lists.</summary>
public sealed class DefaultPlacementTests : IAsyncLifetime
{
    private const int FirstCustomer = 100;
    private const int Purchase = 1;

    private static readonly DateTimeOffset _now = ModelServer.PromotedAt;

    private RecommendationHost _host = null!;

    public async Task InitializeAsync() => _host = await RecommendationHost.StartAsync(new SetClock(_now));

    public async Task DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task The_replay_and_http_requests_return_the_same_lists()
    {
        var shop = CreateShop();
        var known = shop.Events.Where(one => one.At < _now).ToArray();
        string[][] histories =
            [.. known.GroupBy(one => one.User, one => shop.ProductIds[one.Item], (_, ids) => ids.Distinct().ToArray())];
        await _host.SendCatalogueAsync(
        [
            .. shop.Catalogue.Select(one => RecommendationHost.Product(one.ProductId, null, one.Category, stock: null)),
        ]);
        foreach (var day in known.GroupBy(one => one.At.Date))
        {
            await SendAsync(shop, day);
        }

        await _host.PromoteAsync(histories);
        await CountOrdersAsync();

        using var artefact = new MemoryStream(ModelServer.Fit(histories).Bytes);
        var outcomes = new PlacementReplay(shop, _now, seed: 1)
            .Run(RecommenderFormat.Read(artefact), eventWeights: null, learnsMix: false, default).Outcomes;

        var sent = _now;
        foreach (var moment in outcomes.GroupBy(one => one.Case.Step.At))
        {
            await SendAsync(shop, shop.Events.Where(one => one.At >= sent && one.At < moment.Key));
            await CountDemandAsync();

            // A later time makes the service index the products again, by their new popularity.
            (sent, _host.Clock!.Now) = (moment.Key, moment.Key.AddSeconds(30));
            await _host.SettleAsync();
            await _host.Service.Services.GetRequiredService<ListUpdater>().BuildAsync(
                [.. moment.Select(one => one.Case.Step.Visitor).Distinct()
                    .Select(user => user < FirstCustomer ? $"a:{user}" : $"c:{user}")],
                default);
            foreach (var (one, served) in moment.Select(outcome => (outcome.Case, outcome.Served)))
            {
                var visitor = $"{(one.Step.Visitor < FirstCustomer ? "anonymousId" : "customerId")}={one.Step.Visitor}";
                var query = $"placement={one.Placement.Name}&{visitor}&cart={Join(one.Anchors)}";
                Assert.Equal(Join(served), string.Join(',', (await _host.QueryAsync(query)).Products));
            }
        }

        Assert.Equal(6, outcomes.DistinctBy(one => one.Case.Placement.Name).Count());
        Assert.Equal(5, outcomes.DistinctBy(one => one.Case.Task).Count());

        string Join(int[] items) => string.Join(',', items.Select(item => shop.ProductIds[item]));
    }

    [Fact]
    public async Task One_browser_cannot_steer_popularity_or_start_a_trend()
    {
        await SendCatalogueAsync("old", "liked", "pushed", "sold");
        await ViewAsync("early", "old", _now.AddDays(-10));
        foreach (var number in Enumerable.Range(0, 12))
        {
            await ViewAsync($"browser-{number % 3}", "liked", _now);
            await ViewAsync("pusher", "pushed", _now.AddMinutes(number % 2 == 0 ? -number : number), times: 10);
            await _host.PublishAsync(RecommendationHost.Order(null, "buyer", _now, ("sold", 5)));
        }

        await CountDemandAsync();

        var lists = _host.Service.Services.GetRequiredService<PopularLists>();
        Assert.Equal([20, 3, 1], lists.Popular.Take(3).Select(one => one.Score));
        Assert.Empty(lists.Trending);
        Assert.Equal(["sold", "liked", "pushed", "old"], (await _host.QueryAsync("placement=home")).Products);
        Assert.Equal(4, (await _host.QueryAsync("placement=home&anonymousId=pusher")).Items.Count);
    }

    [Fact]
    public async Task What_customers_buy_again_returns_unless_the_shop_saved_its_own_placement()
    {
        await SendCatalogueAsync("candle", "coat", "vase");
        foreach (var number in Enumerable.Range(0, 25))
        {
            await OrderAsync($"c{number}", daysAgo: 90, "candle", "coat");
            await OrderAsync($"c{number}", daysAgo: 89 - (3 * number), "candle", "vase");
        }

        await OrderAsync("ann", daysAgo: 5, "candle", "coat");
        await OrderAsync("bob", daysAgo: 0, "candle", "coat");
        await CountOrdersAsync();

        Assert.Equal(["candle", "vase"], (await _host.QueryAsync("placement=home&customerId=ann")).Products);
        Assert.Equal(["vase"], (await _host.QueryAsync("placement=home&customerId=bob")).Products);
        Assert.Equal(
            ["candle"], (await _host.QueryAsync("placement=also-bought&productId=vase&customerId=ann")).Products);

        await _host.PlaceAsync("home", new PlacementSettings { Sources = ["personal", "popular"] });
        await _host.QueryAsync("placement=home&customerId=ann", response => response.Products is ["vase"]);
    }

    [Fact]
    public async Task A_product_page_follows_the_visit()
    {
        await SendCatalogueAsync("lamp", "tent", "stove", "desk", "chair");
        await _host.PromoteAsync(["lamp", "stove"], ["lamp", "chair"], ["tent", "stove"], ["desk", "chair"]);

        foreach (var (viewed, expected) in new[] { ("tent", "stove"), ("desk", "chair") })
        {
            await ViewAsync(viewed, viewed, _now);
            await _host.QueryAsync(
                $"placement=product&productId=lamp&anonymousId={viewed}", page => page.Products[0] == expected);
        }
    }

    [Fact]
    public async Task A_cart_leads_with_a_complement_and_a_product_page_with_a_rival()
    {
        await SendCatalogueAsync("phone-a", "phone-b", "phone-c", "case");
        string[] phones = ["phone-a", "phone-b", "phone-c"];
        await _host.PromoteAsync(phones, phones, phones, ["phone-a", "case"]);

        Assert.Equal(["case", "phone-b", "phone-c"], (await _host.QueryAsync("placement=cart&cart=phone-a")).Products);
        Assert.Equal("phone-b", (await _host.QueryAsync("placement=product&productId=phone-a")).Products[0]);
    }

    [Fact]
    public async Task A_rarely_seen_product_leads_with_its_own_kind_whatever_the_visitor_saw()
    {
        await SendCatalogueAsync("coat-new", "coat-old", "teapot", "tent-a", "tent-b");
        await _host.PromoteAsync(["coat-new", "teapot"], ["coat-old"], ["tent-a", "tent-b"]);
        await ViewAsync("first", "coat-new", _now);
        await ViewAsync("camper", "tent-a", _now);
        await ViewAsync("camper", "tent-b", _now.AddSeconds(1));
        await CountDemandAsync();

        await _host.QueryAsync(
            "placement=product&productId=coat-new&anonymousId=camper",
            page => page.Products is ["coat-old", "tent-b", "tent-a", "teapot"]);
    }

    [Fact]
    public async Task The_mix_that_comes_with_a_model_applies_until_the_shop_changes_the_lists()
    {
        // The model links the lamp with the desk, and the counts link it with the bulb.
        await SendCatalogueAsync("bulb", "desk", "lamp", "shade");
        var counts = PairCounts.InUnits(Enumerable.Repeat<int[]>([0, 2], 10), itemCount: 4, maxPartners: 5);
        var mix = new ShopMix(NextViews: counts, CoPurchases: counts)
        {
            Learnt =
            [
                new(new("also-bought", IsBrowsing: false), new() { CoPurchases = 5 }),
                new(new("home", IsBrowsing: true), new() { NextViews = 5 }),
            ],
        };
        await ViewAsync("reader", "lamp", _now);
        await _host.PromoteAsync(mix, ["lamp", "desk"], ["bulb", "shade"]);

        await _host.QueryAsync("placement=home&anonymousId=reader", page => page.Products is ["bulb", "desk", ..]);
        Assert.Equal("bulb", (await _host.QueryAsync("placement=also-bought&productId=lamp")).Products[0]);
        Assert.Equal("desk", (await _host.QueryAsync("placement=product&productId=lamp")).Products[0]);

        await _host.PlaceAsync("also-bought", DefaultPlacements.All["also-bought"] with { Count = 3 });
        Assert.Equal("bulb", (await _host.QueryAsync("placement=also-bought&productId=lamp")).Products[0]);
        await _host.PlaceAsync("also-bought", new PlacementSettings { Sources = ["similar"], Mix = true });
        Assert.Equal("desk", (await _host.QueryAsync("placement=also-bought&productId=lamp")).Products[0]);
    }

    [Fact]
    public async Task A_refresh_copies_the_similar_products_of_an_unchanged_model()
    {
        await SendCatalogueAsync("bulb", "desk", "lamp");
        await _host.PromoteAsync(["lamp", "desk"], ["bulb", "desk"]);
        var lists = _host.Service.Services.GetRequiredService<ListStore>();
        var (length, computed) = (ListSettings.SimilarLength, await lists.ReadSimilarAsync(1, ["bulb"]));

        // No computation gives these lists, and the second is from a setting with another length.
        var marked = CompactList.Encode(length, [new ModelItem(0, 42, -1)]);
        await lists.WriteSimilarAsync(1, [("lamp", marked), ("bulb", CompactList.Encode(length + 1, []))]);
        (await _host.Ops.PostAsync("/v1/generations", null)).EnsureSuccessStatusCode();
        await JobCycle.RunAsync<RefreshJob>(_host.Service);

        Assert.Equal([marked, computed[0]], await lists.ReadSimilarAsync(2, ["lamp", "bulb"]));
    }

    [Fact]
    public async Task Any_interest_in_a_product_that_is_newer_than_the_model_takes_half_of_the_home_page()
    {
        string[] coats = [.. Enumerable.Range(0, 12).Select(number => $"coat-{number}")];
        string[] teas = [.. Enumerable.Range(0, 6).Select(number => $"tea-{number}")];
        await SendCatalogueAsync([.. coats, .. teas]);
        await OrderAsync("bestsellers", daysAgo: 1, coats);
        await _host.PromoteAsync(coats, coats, teas);
        await SendCatalogueAsync("tea-new");
        await CountOrdersAsync();

        // The model knows nothing about half of the visitors, and takes the others for buyers of coats.
        InteractionKind?[] kinds =
        [
            InteractionKind.ProductViewed, InteractionKind.ProductWished, InteractionKind.ProductAdded,
            InteractionKind.ProductReviewed, null,
        ];
        foreach (var (kind, knowsCoats) in kinds.SelectMany(kind => new[] { (kind, false), (kind, true) }))
        {
            var visitor = $"{kind}-{knowsCoats}";
            if (knowsCoats)
            {
                await ViewAsync(visitor, coats[0], _now.AddMinutes(-1));
            }

            await _host.PublishAsync(kind is { } known
                ? new InteractionsRecorded
                {
                    Interactions = [RecommendationHost.Act(known, visitor, "tea-new", null, _now) with { Rating = 5 }],
                }
                : RecommendationHost.Order(null, visitor, _now, ("tea-new", 5)));
            await _host.ConsumedAsync();
            await _host.Service.Services.GetRequiredService<ListUpdater>().BuildAsync([$"a:{visitor}"], default);

            var home = (await _host.QueryAsync($"placement=home&count=6&anonymousId={visitor}")).Products;
            Assert.True(home.Count(teas.Contains) >= 3, $"{visitor}: {string.Join(' ', home)}");
        }
    }

    // Customers order from ten products each, and browsers look around. The last of both are new after the cut.
    private static ReplayShop CreateShop()
    {
        var random = new Random(1);
        string[] ids = [.. Enumerable.Range(10, 40).Select(number => $"p{number}")];
        var orders =
            from daysAgo in new[] { 30, 19, 9, 8, 3, 0 }
            from customer in Enumerable.Range(0, daysAgo == 0 ? 32 : 30)
            from item in Enumerable.Range(0, 4).Select(_ => Choose(customer)).Distinct()
            select new TimedInteraction(FirstCustomer + customer, item, _now.AddDays(0.05 - daysAgo), 5, Purchase);

        // Each page is viewed twice, so the history is the same whether or not the newest view has arrived.
        var views =
            from minute in new[] { -3_000, -1_500, 0, 2 }
            from browser in Enumerable.Range(0, minute < 0 ? 8 : 12)
            let item = Choose(browser)
            from again in Enumerable.Range(0, 2)
            select new TimedInteraction(browser, item, _now.AddMinutes(minute + again));
        return new ReplayShop
        {
            Events = [.. orders.Concat(views).OrderBy(one => one.At)],
            ProductIds = ids,
            Kinds = ["view", "purchase"],
            FirstCustomer = FirstCustomer,
            Catalogue = Array.ConvertAll(ids, id => new CatalogueProduct
            {
                ProductId = id,
                Version = 1,
                Name = $"Product {id}",
                Category = $"Shelf {id[^1] % 3}",
                Active = true,
            }),
        };

        int Choose(int visitor) => (visitor % 4 * 10) + random.Next(10);
    }

    private async Task SendAsync(ReplayShop shop, IEnumerable<TimedInteraction> events)
    {
        foreach (var step in events.GroupBy(one => (User: $"{one.User}", one.At, one.Kind)))
        {
            var ((user, at, kind), ids) = (step.Key, step.Select(one => shop.ProductIds[one.Item]).ToArray());
            await _host.PublishAsync(kind == Purchase
                ? RecommendationHost.Order(user, null, at, [.. ids.Select(id => (id, 5L))])
                : CreateViews(user, ids[0], at, times: 1));
        }

        await _host.ConsumedAsync();
    }

    private Task SendCatalogueAsync(params string[] ids) => _host.SendCatalogueAsync(
        [.. ids.Select(id => RecommendationHost.Product(id, category: id.Split('-')[0], stock: null))]);

    private Task OrderAsync(string customer, int daysAgo, params string[] ids) => _host.PublishAsync(
        RecommendationHost.Order(customer, null, _now.AddDays(-daysAgo), [.. ids.Select(id => (id, 5L))]));

    private async Task ViewAsync(string visitor, string product, DateTimeOffset at, int times = 1)
    {
        await _host.PublishAsync(CreateViews(visitor, product, at, times));
        await _host.ConsumedAsync();
    }

    private static InteractionsRecorded CreateViews(string visitor, string id, DateTimeOffset at, int times) => new()
    {
        Interactions =
        [
            .. Enumerable.Range(0, times)
                .Select(_ => RecommendationHost.Act(InteractionKind.ProductViewed, visitor, id, null, at)),
        ],
    };

    private async Task CountOrdersAsync()
    {
        await CountDemandAsync();
        await JobCycle.RunAsync<CoPurchaseJob>(_host.Service);
        await JobCycle.RunAsync<CoPurchaseLoader>(_host.Service);
        await JobCycle.RunAsync<ContentUpdater>(_host.Service);
        await JobCycle.RunAsync<RepurchaseLoader>(_host.Service);
    }

    private async Task CountDemandAsync()
    {
        await _host.ConsumedAsync();
        await JobCycle.RunAsync<PopularJob>(_host.Service);
        await JobCycle.RunAsync<PopularLoader>(_host.Service);
        await JobCycle.RunAsync<PopularProducts>(_host.Service);
    }
}
