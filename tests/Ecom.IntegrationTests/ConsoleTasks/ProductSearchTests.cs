using Ecom.Hosting.Keys;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Xunit;
using static Ecom.IntegrationTests.ConsoleTasks.StockedProducts;

namespace Ecom.IntegrationTests.ConsoleTasks;

[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class ProductSearchTests(DemoShop shop)
{
    private static readonly string[] _lists =
    [
        "forecasts", "stock-health", "reorder-proposals", "price-advice", "buying-plan/products", "groups",
        "purchasing/orders",
    ];

    private static readonly string[] _found =
    [
        "dunmore radio", "WEISS", "weiß", "creme", "cre\u0300me", "西湖绿茶", "radio\u3000dunmore", "ＲＡＤＩＯ", "orsted",
        "walnut", "100%", "ЧАЙ",
    ];

    private static readonly string[] _missed = ["dunmore kettle", "西湖红茶", "r_dio", "dun%radio", "\\"];

    [Fact]
    public async Task The_database_and_the_lists_in_memory_split_a_search_into_the_same_words()
    {
        foreach (var search in _found.Except(["100%"]).Concat(["ｶﾞﾗｽ", "ΟΔΟΣ", "Nguyễn O’Neil", "İstanbul 한국"]))
        {
            var patterns = await shop.ConsoleDatabase.QueryAsync<string>(
                "select unnest(console.search_patterns(@search))", new { search }, default);

            Assert.Equal(patterns, SearchWords.Split(search).Select(word => $"%{word}%"));
        }
    }

    [Fact]
    public async Task The_same_words_find_a_product_in_the_catalogue_and_in_every_planning_list()
    {
        var (products, planner) = (await CreateAsync(shop), shop.As(Roles.Planner));
        await shop.WithKey("importer").PutAsync("ingestion", products.GetPath(0), new
        {
            name = "Dunmore Rustic Radio, weiß",
            names = new { zh = "西湖龙井绿茶", ru = "чай" },
            brand = "Ørsted",
            group = products.Supplier,
            options = new { colour = "Crème" },
            attributes = new { material = "100% walnut" },
            price = 2,
            stock = 1,
        });
        var lines = new[] { new { productId = products.Ids[0], quantity = 1 } };
        await planner.PostAsync(Service, "/v1/purchasing/orders", new { lines });
        await Eventually.BeTrueAsync(async () => await CountAsync(Service, "groups", "walnut") == 1);

        foreach (var (service, list) in _lists.Select(list => (Service, list)).Prepend(("ingestion", "products")))
        {
            foreach (var words in _found.Concat(_missed))
            {
                var count = await CountAsync(service, list, words);
                Assert.True(count == (_found.Contains(words) ? 1 : 0), $"{list} has {count} rows for {words}.");
            }
        }

        async Task<int> CountAsync(string service, string list, string words) =>
            (await planner.GetAsync(service, $"/v1/{list}?search={products.Supplier}+{Uri.EscapeDataString(words)}"))
                .AsArray().Count;
    }
}
