using System.Text.Json.Nodes;
using Dapper;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.Recommendation.Lists.Content;
using Ecom.Recommendation.Products;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Lists follow the products' attributes, descriptions, ratings and history, without a model.</summary>
public sealed class ProductContentTests : IAsyncLifetime
{
    private readonly DateTimeOffset _now = DateTimeOffset.UtcNow;
    private RecommendationHost _host = null!;

    public async Task InitializeAsync() => _host = await StartAsync();

    public async Task DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task Shared_attributes_and_descriptions_count_even_if_they_are_huge()
    {
        var many = string.Join(", ", Enumerable.Range(0, 12_000).Select(at => $"word{at}"));
        await SendProductsAsync(
        [
            .. "abcd".Select(id => Wine($"{id}", "grape=Riesling;taste=sweet;margin=generous")),
            .. "ef".Select(id => Wine($"{id}", "grape=Riesling;taste=sweet") with { Description = "From slate soil" }),
            Wine("y", "grape=Malbec;taste=dry"),
            Wine("z", $"awards={many};grape=Malbec;taste=dry") with { Description = many, Group = "big" },
        ]);

        Assert.Equal("z", (await _host.QueryAsync("placement=product&productId=y")).Products[0]);
        Assert.Equal("y", (await _host.QueryAsync("placement=product&productId=z")).Products[0]);
        Assert.Equal("f", (await _host.QueryAsync("placement=product&productId=e")).Products[0]);
        Assert.Equal("y z", await SearchAsync("generous", "malbec"));
        Assert.Equal("e f", await SearchAsync("slate"));
    }

    [Fact]
    public async Task A_Chinese_shop_gets_matching_words_sizes_and_reasons()
    {
        await SendProductsAsync(
        [
            Product("milk", category: "母婴") with { Name = "一段羊奶粉" },
            Product("jacket", category: "外套") with { Name = "牛仔外套" },
            .. from name in "印花连衣裙 雪纺连衣裙".Split(' ')
               from colour in "白色 红色".Split(' ')
               from size in "LM"
               where name[0] == '印' || (colour, size) is ("白色", 'M') or ("红色", 'L')
               select Product($"{name[0]}{colour[0]}{size}", category: "女装") with
               {
                   Name = $"{name} {colour} {size}",
                   Group = name,
                   GroupName = name,
                   Options = Parse($"颜色={colour};尺码={size}"),
               },
        ]);

        Assert.Equal("印红L 雪红L", await SearchAsync("我想买一个红色的连衣裙"));
        Assert.Equal("milk", await SearchAsync("牛肉", "火花塞", "奶粉"));
        var item = (await _host.QueryAsync("placement=product&productId=印红M&language=zh-CN")).Items[0];
        Assert.Equal("雪白M", item.ProductId);
        Assert.Matches("^与印花连衣裙.*相似$", item.Reason.Text);
    }

    [Fact]
    public async Task A_substitute_has_the_code_goes_with_and_a_product_that_only_shares_the_brand_does_not()
    {
        await SendProductsAsync(
            Product("a", "Acme", "Phones"), Product("b", "Acme", "Phones"), Product("c", "Acme", "Tea"));
        await _host.PlaceAsync("own", JsonNode.Parse("""
            {"sources": ["similar", "popular"],
             "reasonTexts": {"de": {"goes_with": "Dazu"}, "sv": {"goes_with": "Passar", "similar_to": "Liknar"}}}
            """)!);

        Assert.Equal(["goes_with|true|Similar to Product a", "catalogue||From our range"], await GetAsync("en"));
        Assert.Equal("goes_with|true|Dazu", (await GetAsync("de")).First());
        Assert.Equal("goes_with|true|Liknar", (await GetAsync("sv")).First());

        async Task<IEnumerable<string>> GetAsync(string language) => (await _host.Read.GetFromJsonAsync<JsonNode>(
                $"/v1/recommendations?placement=own&productId=a&language={language}"))!["items"]!.AsArray()
            .Select(item => item!["reason"]!).Select(one => $"{one["code"]}|{one["substitute"]}|{one["text"]}");
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(true, 30)]
    [InlineData(false, 30)]
    public async Task Arrivals_do_not_depend_on_the_order_of_loading(bool productsFirst, int minutesSinceTrial)
    {
        object[] products =
        [
            Sent("trial", minutesSinceTrial), Sent("classic", 0), Sent("revived", 0), Sent("fresh", 0),
            .. Enumerable.Range(0, 20).Select(at => Sent($"unsold-{at}", 0)),
        ];
        object[] orders =
            [Sold("classic", 3), Sold("classic", 90), Sold("revived", 500), Sold("revived", 4), Sold("fresh", 10)];

        await SendAsync(productsFirst ? products : orders);
        await SendAsync(productsFirst ? orders : products);

        await _host.QueryAsync("placement=new-arrivals", list => list.Products is ["fresh"]);
    }

    [Fact]
    public async Task An_upgraded_shop_gets_its_descriptions_and_first_days()
    {
        var lamp = Sent("lamp", 0) with { Description = "Made of brass" };
        await SendAsync(lamp, Sent("fresh", 0), Sold("lamp", 90), Sold("fresh", 10));
        await using var connection = await _host.ConnectAsync();
        await connection.ExecuteAsync($"""
            alter table products drop description_terms, add listing_version bigint not null default 1;
            create table installation as select false as lacks_product_details;
            drop table first_days;
            {ReadMigration("066_descriptions")}
            {ReadMigration("067_first_days")}
            {ReadMigration("073_pending_fills")}
            """);

        await Resolve<CatalogueStore>().FillAsync([lamp], default);

        Assert.Equal(2, (await Resolve<CatalogueStore>().ReadAsync(["lamp"], default))[0].DescriptionTerms?.Length);
        await using var replica = await _host.StartReplicaAsync();
        await Eventually.BeTrueAsync(() =>
            replica.Services.GetRequiredService<ContentLists>().NewArrivals is [{ Product.Id: "fresh" }]);
    }

    [Fact]
    public async Task Poor_ratings_of_many_visitors_lower_a_product_and_filters_read_them()
    {
        await SendProductsAsync(
        [
            .. "123".Select(size => Product($"best-{size}", category: "Pans") with { Group = "best" }),
            Product("good", category: "Pans"), Product("unrated", category: "Pans"),
        ]);
        await SendAsync([.. Enumerable.Range(0, 12).Select(at => Sold(at < 9 ? "best-1" : "good", 0))]);
        await _host.QueryAsync("placement=home", list => list.Products is ["best-1", "good", "unrated"]);

        await SendAsync([.. Enumerable.Range(0, 40).Select(at => Rated("angry", $"best-{1 + (at % 3)}", 1))]);
        Assert.StartsWith("best", await ListAsync("placement=home"), StringComparison.Ordinal);
        Assert.StartsWith("best", await ListAsync("filter=rating_count == 1"), StringComparison.Ordinal);

        await SendAsync([.. Enumerable.Range(0, 40).Select(at => Rated($"v{at}", "best-1", 1))]);
        await SendAsync(Rated("ann", "good", 4), Rated("bob", "good", 5));
        Assert.Equal("good unrated best-1", await ListAsync("placement=home"));
        Assert.Equal("unrated best-1", await ListAsync("placement=product&productId=good"));
        Assert.Equal("good", await ListAsync("filter=rating == 4.5 and rating_count >= 2"));
        Assert.Equal("good", await ListAsync("productId=best-2&filter=rating > page_rating"));
        Assert.Equal("good unrated", await ListAsync("filter=rating >= 3 or rating_count == 0"));
        using var ranking = await _host.Read.PostAsJsonAsync(
            "/v1/recommendations/rank", new { productIds = new JsonArray("best", "unrated"), weight = 1 });
        Assert.Equal("unrated", $"{(await ranking.Content.ReadFromJsonAsync<JsonNode>())!["items"]![0]!["productId"]}");
        var why = await _host.Ops.GetFromJsonAsync<JsonNode>("/v1/recommendations/explain?productId=best");
        Assert.Equal(1, (double?)why!["ranking"]!["ratingPenalty"]);
    }

    private static string ReadMigration(string name)
    {
        using var reader = new StreamReader(
            typeof(CatalogueStore).Assembly.GetManifestResourceStream($"Ecom.Recommendation.Migrations.{name}.sql")!);
        return reader.ReadToEnd();
    }

    private static Dictionary<string, string> Parse(string pairs) =>
        pairs.Split(';').Select(pair => pair.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]);

    private static ProductChanged Wine(string id, string attributes) =>
        Product(id, category: "Wine", price: 12) with { Attributes = Parse(attributes) };

    private ProductChanged Sent(string id, int minutesAgo) =>
        Product(id) with { ChangedAt = _now.AddMinutes(-minutesAgo), ReceivedAt = _now.AddMinutes(-minutesAgo) };

    private OrderPlaced Sold(string id, int daysAgo) =>
        Order($"{Guid.NewGuid()}", null, _now.AddDays(-daysAgo), (id, 10));

    private InteractionsRecorded Rated(string visitor, string id, int stars) => new()
    {
        Interactions = [Act(InteractionKind.ProductReviewed, visitor, id, null, _now) with { Rating = stars }],
    };

    private T Resolve<T>()
        where T : notnull => _host.Service.Services.GetRequiredService<T>();

    private async Task<string> ListAsync(string query) => string.Join(' ', (await _host.QueryAsync(query)).Products);

    private async Task SendAsync(params object[] messages)
    {
        await Task.WhenAll(messages.Select(_host.PublishAsync));
        await _host.ConsumedAsync();
        await JobCycle.RunAsync<CatalogueLoader>(_host.Service);
        await JobCycle.RunAsync<ProductHistoryLoader>(_host.Service);
    }

    private async Task SendProductsAsync(params ProductChanged[] products)
    {
        await SendAsync([.. products]);

        // Once the index has a later product, it has all of these.
        await SendAsync(Product("marker", stock: 0));
        var content = Resolve<ContentLists>();
        await Eventually.BeTrueAsync(() => content.HasTerm(content.Find("marker")!, Terms.FromQuery("marker")[0]));
    }

    // Returns the matches of one visitor's searches, which are recorded together.
    private async Task<string> SearchAsync(params string[] queries)
    {
        var visitor = $"{Guid.NewGuid()}";
        var searches = queries.Select(query =>
            Act(InteractionKind.Searched, visitor, null!, null, _now) with { Query = query });
        await _host.PublishAsync(new InteractionsRecorded { Interactions = [.. searches] });
        var list = await _host.QueryAsync(
            $"placement=search-empty&anonymousId={visitor}", found => found.Items.Exists(IsMatch));
        return string.Join(' ', list.Items.Where(IsMatch).Select(item => item.ProductId).Order());

        static bool IsMatch(ResponseItem item) => item.Reason.Code == "because_you_searched";
    }
}
