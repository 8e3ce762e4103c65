using Dapper;
using Ecom.Contracts.Orders;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Tests the detection of unusual demand while the shop as a whole grows or shrinks.</summary>
public sealed class TrendingTests
{
    [Theory]
    [InlineData(10)]
    [InlineData(1)]
    [InlineData(0.2)]
    public async Task A_product_trends_when_it_outgrows_the_shop(double growth)
    {
        await using var host = await RecommendationHost.StartAsync();

        // Twenty products follow the shop's trend, one of each size grows three times as much, and one loses half.
        await AddDaysAsync(host, "usual", from: 7, to: 27, products: 20, viewsOfFirst: 500);
        await AddDaysAsync(host, "usual", from: 0, to: 6, products: 20, viewsOfFirst: 500 * growth);
        await AddDaysAsync(host, "rising", from: 7, to: 27, products: 2, viewsOfFirst: 200);
        await AddDaysAsync(host, "rising", from: 0, to: 6, products: 2, viewsOfFirst: 600 * growth);
        await AddDaysAsync(host, "falling", from: 7, to: 27, products: 1, viewsOfFirst: 800);
        await AddDaysAsync(host, "falling", from: 0, to: 6, products: 1, viewsOfFirst: 400 * growth);

        var trending = await ReadTrendingAsync(host);

        Assert.Equal(["rising 1", "rising 2"], trending.Select(item => item.ProductId));
    }

    [Fact]
    public async Task A_shop_has_no_trend_baseline_in_its_first_week()
    {
        await using var host = await RecommendationHost.StartAsync();
        await AddDaysAsync(host, "new", from: 0, to: 6, products: 5, viewsOfFirst: 500);

        Assert.Empty(await ReadTrendingAsync(host));
    }

    [Fact]
    public async Task Cancelled_orders_do_not_make_a_product_popular()
    {
        await using var host = await RecommendationHost.StartAsync();
        var at = new DateTimeOffset(2026, 11, 20, 9, 0, 0, TimeSpan.Zero);
        var (kept, undone, early) = (Order("kept"), Order("undone"), Order("early"));
        await host.PublishAsync(RecommendationHost.Product("tea"));
        await host.PublishAsync(kept);
        await host.PublishAsync(undone);
        await CountsAsync(2);
        foreach (var message in new object[]
        {
            RecommendationHost.Cancellation(undone), RecommendationHost.Cancellation(undone),
            RecommendationHost.Cancellation(early),
        })
        {
            await host.PublishAsync(message);
        }

        await CountsAsync(1);
        await host.PublishAsync(early);
        await Eventually.BeTrueAsync(async () =>
        {
            await using var connection = await host.ConnectAsync();
            return await connection.ExecuteScalarAsync<long>("select sum(orders) from product_days") == 3;
        });
        await CountsAsync(1);

        OrderPlaced Order(string visitor) => RecommendationHost.Order(visitor, null, at, ("tea", 5));

        Task CountsAsync(int orders) => Eventually.BeTrueAsync(async () =>
            (await host.Service.Services.GetRequiredService<PopularityStore>().ReadPopularAsync(30, 9, default))
                .Any(item => item.ProductId == "tea" && item.Score == 20 * orders));
    }

    private static async Task<ListItem[]> ReadTrendingAsync(RecommendationHost host) =>
        (await host.Service.Services.GetRequiredService<PopularityStore>().ReadDemandAsync(28, default))
            .GetTrending(50);

    // The second product has half of the first one's views, the third a third.
    private static async Task AddDaysAsync(
        RecommendationHost host, string name, int from, int to, int products, double viewsOfFirst)
    {
        await using var connection = await host.ConnectAsync();
        await connection.ExecuteAsync(
            """
            insert into product_days (product_id, day, views)
            select @name || ' ' || number, date '2026-11-20' - age, @viewsOfFirst / number
            from generate_series(1, @products) number, generate_series(@from, @to) age
            """,
            new { name, from, to, products, viewsOfFirst });
    }
}
