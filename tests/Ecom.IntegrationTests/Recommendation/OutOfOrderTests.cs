using Dapper;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Testing;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Messages of different queues can arrive out of order without changing the result.</summary>
public sealed class OutOfOrderTests
{
    private static readonly DateTimeOffset _now = new(2026, 11, 20, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task A_sale_that_arrives_before_its_stock_report_is_deducted_from_that_stock()
    {
        await using var host = await StartAsync(new SetClock(_now));
        await SendAsync(host, Product("back", stock: 0) with { ChangedAt = _now.AddDays(-1) });
        await SendAsync(host, Order("ann", null, _now.AddMinutes(1), ("back", 3), ("new", 3), ("more", 3)));

        await SendAsync(host, Product("back", stock: 1) with { Version = 2, ChangedAt = _now });
        await SendAsync(host, Product("new", stock: 1) with { ChangedAt = _now });
        await SendAsync(host, Product("more", stock: 2) with { ChangedAt = _now });

        var response = await host.QueryAsync("placement=trending", found => found.Products.Contains("more"));
        Assert.Equal(["more"], response.Products);
    }

    [Fact]
    public async Task An_event_delayed_past_its_sign_in_transfers_the_history_and_a_later_one_does_not()
    {
        await using var host = await StartAsync(new SetClock(_now));
        await using var connection = await host.ConnectAsync();
        await SendAsync(host, new CustomerIdentified
        {
            EventId = Guid.NewGuid(),
            CustomerId = "ann",
            AnonymousId = "b",
            Source = new Source(),
            IdentifiedAt = _now,
            ReceivedAt = _now,
            PartitionKey = "ann",
        });

        await SendAsync(host, View("seen", _now.AddMinutes(-2)));
        Assert.Equal(["c:ann seen"], await HistoryAsync());
        await SendAsync(host, Order(null, "b", _now.AddMinutes(-1), ("bought", 3)));
        await SendAsync(host, View("later", _now.AddMinutes(1)));
        Assert.Equal(["a:b later", "c:ann bought", "c:ann seen"], await HistoryAsync());

        Task<IEnumerable<string>> HistoryAsync() =>
            connection.QueryAsync<string>("select visitor || ' ' || product_id from visitor_products order by 1");
    }

    [Fact]
    public async Task An_erasure_does_not_miss_a_concurrent_write()
    {
        const string Waiting = """
            select count(*) from pg_locks
            where not granted and database = (select oid from pg_database where datname = current_database())
            """;
        await using var host = await StartAsync(new SetClock(_now));
        await using var connection = await host.ConnectAsync();
        await using (var slow = await connection.BeginTransactionAsync())
        {
            // The writer stops here, after it has found that the browser is not erased.
            await connection.ExecuteAsync("lock table product_days in share mode");
            await host.PublishAsync(View("seen", _now));
            await Eventually.BeTrueAsync(() => connection.ExecuteScalarAsync<bool>($"{Waiting} and mode ~ 'RowExcl'"));
            await host.PublishAsync(new CustomerErased
            {
                EventId = Guid.NewGuid(),
                CustomerId = "ann",
                AnonymousIds = ["b"],
                RequestedAt = _now,
                PartitionKey = "ann",
            });
            await Eventually.BeTrueAsync(() => connection.ExecuteScalarAsync<bool>(
                $"select ({Waiting} and locktype = 'advisory') > 0 or exists (select from erased_ids)"));
        }

        await host.ConsumedAsync();
        Assert.Equal(0, await connection.ExecuteScalarAsync<long>("select count(*) from visitor_products"));
    }

    private static InteractionsRecorded View(string product, DateTimeOffset at) =>
        new() { Interactions = [Act(InteractionKind.ProductViewed, "b", product, null, at)] };

    private static async Task SendAsync(RecommendationHost host, object message)
    {
        await host.PublishAsync(message);
        await host.ConsumedAsync();
    }
}
