using System.Text.Json.Nodes;
using Dapper;
using Ecom.Recommendation.Products;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Lists have only what shoppers can find and buy.</summary>
public sealed class ListingTests : IAsyncLifetime
{
    private static readonly DateTimeOffset _now = new(2026, 11, 20, 12, 0, 0, TimeSpan.Zero);

    private RecommendationHost _host = null!;

    public async Task InitializeAsync() => _host = await StartAsync(new SetClock(_now));

    public async Task DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task An_unlisted_product_and_the_variants_of_one_are_in_no_list_or_reason()
    {
        await _host.SendCatalogueAsync(
            Product("coat", stock: null), Product("hat", stock: null),
            Product("cover", stock: null) with { Listed = false },
            Product("staff") with { Listed = false }, Product("staff-m", stock: null) with { Group = "staff" });
        for (var buyer = 0; buyer < 20; buyer++)
        {
            (string, long)[] lines = buyer < 10 ? [("coat", 60), ("cover", 2), ("staff-m", 9)] : [("hat", 20)];
            await _host.PublishAsync(Order($"c{buyer}", null, _now.AddHours(-1), lines));
        }

        await _host.PromoteAsync(["coat", "cover", "staff-m"], ["hat", "cover"]);

        Assert.Equal(["coat", "hat"], (await _host.QueryAsync("placement=home")).Products.Order());
        Assert.Equal(["hat"], (await _host.QueryAsync("placement=also-bought&productId=coat")).Products);
        var cart = await _host.QueryAsync("placement=cart&cart=coat,cover");
        Assert.DoesNotContain("cover", Assert.Single(cart.Items).Reason.Text, StringComparison.Ordinal);
        Assert.Null(cart.Unavailable);
        await _host.PublishAsync(Order("insured", null, _now.AddMinutes(-5), ("cover", 2)));
        await _host.SettleAsync();
        var home = await _host.QueryAsync("placement=home&customerId=insured");
        Assert.All(home.Items, one => Assert.DoesNotContain("cover", one.Reason.Text, StringComparison.Ordinal));
        var why = await _host.Ops.GetFromJsonAsync<JsonNode>("/v1/recommendations/explain?productId=cover");
        Assert.Equal("unlisted", (string?)why!["notShownBecause"]);
    }

    [Fact]
    public async Task A_product_on_backorder_is_shown_at_the_price_of_its_page()
    {
        var kettle = Product("kettle", price: 59, stock: 0) with { BackordersAllowed = true };
        await _host.SendCatalogueAsync(
            kettle with { DisplayPrice = Product("x", price: 70).Price }, Product("sold-out", stock: 0));

        var items = (await _host.Read.GetFromJsonAsync<JsonNode>("/v1/recommendations"))!["items"]!.AsArray();

        Assert.Equal(["kettle 7000"], items.Select(item => $"{item!["productId"]} {item["price"]!["amount"]}"));
    }

    [Fact]
    public async Task An_upgrade_reads_the_products_again_that_an_earlier_release_stored()
    {
        await _host.SendCatalogueAsync(Product("coat"), Product("cover"));
        await using var connection = await _host.ConnectAsync();
        await connection.ExecuteAsync($"""
            create table installation as select false as lacks_product_details, false as lacks_descriptions;
            alter table products add listing_version bigint not null default 1;
            update products set version = 2 where product_id = 'cover';
            {await ProductCardTests.ReadMigrationAsync("073_pending_fills.sql")}
            """);
        Assert.Equal(["catalogue"], await connection.QueryAsync<string>("select name from pending_fills"));

        await _host.Service.Services.GetRequiredService<CatalogueStore>().FillAsync(
            [Product("coat") with { Listed = false }, Product("cover") with { Version = 2, Listed = false }], default);

        await _host.QueryAsync("placement=home", list => list.Products is ["coat"]);
    }
}
