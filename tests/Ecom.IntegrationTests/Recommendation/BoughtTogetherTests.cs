using Ecom.Client;
using Ecom.Contracts.Orders;
using Ecom.Testing;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Basket counts produce lists that give the counts as reasons.</summary>
public sealed class BoughtTogetherTests
{
    [Theory]
    [InlineData("also-bought", "a", "")]
    [InlineData("product", "a", "")]
    [InlineData("cart", "", "a")]
    public async Task The_reason_states_the_number_of_shared_baskets(string placement, string shown, string carried)
    {
        await using var host = await StartAsync();
        var client = new RecommendationClient(host.Read);
        var request = new RecommendationQuestion
        {
            Placement = placement,
            ProductId = shown,
            Cart = carried.Length == 0 ? [] : [carried],
            Count = 1,
        };

        await host.SettleAsync();
        var response = await client.GetAsync(request);
        Assert.True(response is { Source: "bought-together", Items: [{ Reason.Of: 4 }, ..] });

        var item = Assert.Single(response.Items);
        Assert.Equal("b", item.ProductId);
        Assert.Equal(("bought_together", "Bought together in 3 of 4 baskets with Product \"a\""),
            (item.Reason.Code, item.Reason.Text));
        Assert.Equal(("a", 3, 4), (item.Reason.ProductId, item.Reason.Together, item.Reason.Of));
        var why = await new RecommendationClient(host.Ops).ExplainAsync(request with { Cart = ["a"] }, "b");
        var list = why.Lists.Single(held => held.List == "bought-together");
        Assert.Equal(item.Reason, list.Reason);
    }

    [Fact]
    public async Task Baskets_are_anonymous_and_a_redelivered_order_counts_once()
    {
        await using var host = await StartAsync();
        await using var connection = await host.ConnectAsync();

        await host.PublishAsync(Order("zoe", null, DateTimeOffset.UtcNow, ("d", 1)));
        await host.ConsumedAsync();
        Assert.Equal(8, await CountAsync(connection));
        await using var columns = new NpgsqlCommand(
            "select string_agg(column_name, ',' order by column_name) from information_schema.columns "
                + "where table_name = 'baskets'",
            connection);
        Assert.Equal("day,number,products", (string?)await columns.ExecuteScalarAsync());
    }

    [Fact]
    public async Task Huge_baskets_yield_no_pairs_and_the_next_list_fills_in()
    {
        await using var host = await RecommendationHost.StartAsync(
            null, ("Recommendation:TogetherInterval", "00:00:01"));
        await host.SendCatalogueAsync(Product("a"), Product("b"), Product("c"));
        await using var connection = await host.ConnectAsync();
        (string, long)[] many = [.. Enumerable.Range(0, 199).Select(number => ($"p{number}", 1L)), ("a", 1)];
        await OrderAsync(host, connection, baskets: 1, [.. many, ("b", 1)]);
        await OrderAsync(host, connection, baskets: 2, [.. many, ("b", 1)]);

        var response = await host.QueryAsync("placement=also-bought&productId=a");
        Assert.NotEmpty(response.Items);
        Assert.DoesNotContain("bought-together", response.Items.Select(item => item.Source));

        // A basket of 200 still counts, unlike larger ones.
        await OrderAsync(host, connection, baskets: 3, many);
        await OrderAsync(host, connection, baskets: 4, ("a", 1), ("b", 1));
        await OrderAsync(host, connection, baskets: 5, ("a", 1), ("b", 1));
        await OrderAsync(host, connection, baskets: 6, ("a", 1), ("b", 1));
        await Task.WhenAll(
            "xyz".Select(id => host.PublishAsync(Order(null, $"{id}", DateTimeOffset.UtcNow, ("c", 1)))));
        await host.SettleAsync();
        var together = await new RecommendationClient(host.Read).GetAsync(
            new RecommendationQuestion { Placement = "also-bought", ProductId = "a" });
        Assert.True(together is { Source: "bought-together", Items: [{ Reason.Of: 4 }, ..] });
        Assert.Equal(("b", 3), (together.Items[0].ProductId, together.Items[0].Reason.Together!.Value));
    }

    private static async Task OrderAsync(
        RecommendationHost host, NpgsqlConnection connection, int baskets, params (string Product, long Pounds)[] lines)
    {
        await host.PublishAsync(Order(null, "v", DateTimeOffset.UtcNow, lines));
        await CountedAsync(connection, baskets);
    }

    // Waits until the given number of baskets is stored and the stored counts cover all of them.
    private static Task CountedAsync(NpgsqlConnection connection, int baskets) => Eventually.BeTrueAsync(async () =>
    {
        await using var counted = new NpgsqlCommand(
            "select (select count(*) from baskets) = @baskets and (select max(number) from baskets) = "
                + "(select newest_basket from bought_together)",
            connection);
        counted.Parameters.AddWithValue("baskets", (long)baskets);
        return await counted.ExecuteScalarAsync() is true;
    });

    private static async Task<RecommendationHost> StartAsync()
    {
        var host = await RecommendationHost.StartAsync(null, ("Recommendation:TogetherInterval", "00:00:01"));
        await host.SendCatalogueAsync(
            Product("a") with { Name = "Product \"a\"" }, Product("b"), Product("c"), Product("d"));
        var now = DateTimeOffset.UtcNow;
        OrderPlaced[] orders =
        [
            Order("u1", null, now, ("a", 1), ("b", 1)),
            Order("u2", null, now, ("a", 1), ("b", 1)),
            Order(null, "v", now, ("a", 1), ("b", 1), ("b", 2)),
            Order("u3", null, now, ("a", 1)),
            Order("u4", null, now, ("c", 1)),
            Order("u5", null, now, ("c", 1), ("d", 1)),
            Order("u6", null, now, ("d", 1)),
        ];
        foreach (var order in orders.Append(orders[0]))
        {
            await host.PublishAsync(order);
        }

        await using var connection = await host.ConnectAsync();
        await CountedAsync(connection, orders.Length);
        return host;
    }

    private static async Task<long> CountAsync(NpgsqlConnection connection)
    {
        await using var count = new NpgsqlCommand("select count(*) from baskets", connection);
        return (long)(await count.ExecuteScalarAsync())!;
    }
}
