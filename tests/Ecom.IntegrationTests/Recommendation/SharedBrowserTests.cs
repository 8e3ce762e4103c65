using Dapper;
using Ecom.IntegrationTests.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class SharedBrowserTests
{
    [Fact]
    public async Task An_anonymous_event_is_assigned_to_one_customer_and_is_erased_with_them()
    {
        await using var host = await RecommendationHost.StartAsync();
        await using var connection = await host.ConnectAsync();
        foreach (var order in new[] { "forward", "backward", "shuffled" })
        {
            var tablet = new SharedTablet(order, new DateTimeOffset(DateTime.UtcNow.Date.AddDays(-2)));
            var expected = tablet.Visits.Select(one => $"{order}-{one.Minute} c:{one.Owner}").ToArray();
            await SendAsync(
            [
                tablet.View(5, $"{order}-both"), tablet.View(305, $"{order}-both"),
                .. tablet.Messages(order).Where(message => message is not Contracts.Orders.OrderRefunded),
                Identified(tablet.Cy, null, tablet.At(901), order),
            ]);
            Assert.Equal([.. expected, $"{order}-both a:{order}"], await ReadAsync(order));
            Assert.Equal([$"c:{tablet.Ann}", $"c:{tablet.Bob}"], await connection.QueryAsync<string>(
                "select visitor from bought_orders where order_id ^@ @order order by order_id", new { order }));

            await SendAsync([tablet.AnnErased, tablet.View(200)]);

            Assert.Equal(
                expected.Where(row => !row.EndsWith(tablet.Ann, StringComparison.Ordinal)), await ReadAsync(order));
        }

        Task<IEnumerable<string>> ReadAsync(string prefix) => connection.QueryAsync<string>(
            "select product_id || ' ' || visitor from visitor_products where product_id ^@ @prefix order by 1",
            new { prefix });

        async Task SendAsync(object[] messages)
        {
            foreach (var message in messages)
            {
                await host.PublishAsync(message);
                await host.ConsumedAsync();
            }
        }
    }
}
