using Dapper;
using Ecom.Contracts;
using Ecom.Contracts.Customers;
using Ecom.Recommendation.Visitors;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class BrowserLinkTests
{
    [Fact]
    public async Task A_sign_in_reads_the_rows_of_its_browser_and_not_those_of_all_visitors()
    {
        await using var host = await RecommendationHost.StartAsync();
        await using var connection = await host.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .OpenConnectionAsync();
        await connection.ExecuteAsync("""
            insert into visitor_products (visitor, product_id, bought, wished, last_at)
            select 'a:' || i / 10, i % 10, false, false, now() from generate_series(1, 30000) as i
            """);
        await connection.ExecuteAsync("analyze visitor_products");

        var plan = await connection.QueryAsync<string>(
            $"explain {BrowserLinkStore.MoveHistory}", new { Browsers = new[] { "a:7" } });

        Assert.DoesNotContain(plan, line => line.Contains("Seq Scan on visitor_products", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_browser_and_what_it_saw_belong_to_the_newest_sign_in_whatever_the_order_of_arrival()
    {
        await using var host = await RecommendationHost.StartAsync();
        await using var connection = await host.ConnectAsync();
        (string Customer, int Minute, string Owner)[] arrivals =
        [
            ("bob", 5, "bob"), ("cy", 4, "bob"), ("bob", 1, "bob"), ("cy", 3, "bob"), ("bob", 8, "bob"),
            ("cy", 7, "bob"), ("ann", 9, "ann"), ("cy", 9, "cy"), ("bob", 9, "cy"),
        ];
        foreach (var (product, (customer, minute, owner)) in arrivals.Index())
        {
            await connection.ExecuteAsync(
                "insert into visitor_products (visitor, product_id, bought, last_at) values ('a:b', @Id, false, now())",
                new { Id = $"p{product}" });

            await SignInAsync(host, customer, minute);

            Assert.Equal(owner, await connection.QuerySingleAsync<string>("select customer_id from identities"));
            Assert.Equal($"c:{owner}", await connection.QuerySingleAsync<string>(
                "select visitor from visitor_products where product_id = @Id", new { Id = $"p{product}" }));
        }
    }

    private static async Task SignInAsync(RecommendationHost host, string customer, int minute)
    {
        await host.PublishAsync(new CustomerIdentified
        {
            EventId = Guid.NewGuid(),
            CustomerId = customer,
            AnonymousId = "b",
            Source = new Source(),
            IdentifiedAt = new DateTimeOffset(2026, 3, 1, 12, minute, 0, TimeSpan.Zero),
            ReceivedAt = DateTimeOffset.UtcNow,
            PartitionKey = customer,
        });
        await host.ConsumedAsync();
    }
}
