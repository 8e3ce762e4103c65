using Dapper;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Profiling;
using Ecom.Profiling.Events;
using Ecom.Profiling.Predictions;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.Contracts.Behaviour.InteractionKind;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>An event is stored once, and counts once before and after an upgrade and its expiry.</summary>
public sealed class EventTotalTests(Backends backends) : EventConditionFixture(backends)
{
    private const int Day = 24 * 60;

    private static readonly string[] _totals = ["custom_events", "active_hours", "touched_products", "browser_visits"];

    [Fact]
    public async Task Counts_interests_and_visits_outlive_the_events_until_an_erasure()
    {
        await Eventually.BeTrueAsync(async () => await CountAsync("pending_fills") == 0);
        Assert.Equal(1, await CountAsync("products where url = 'https://shop.example/tea'"));
        await SendAsync(Consenting("ann", "b-1"));
        await SaveAsync("""events_90d("Product Viewed") == 7""");
        await SendAsync(Acts(
            Act("ann", ProductViewed, Ago(60 * Day), "tea") with { Source = new() { DeviceKind = "tablet" } },
            Act("b-1", ProductViewed, Ago(60 * Day), "tea"),
            Act("b-1", ProductAdded, Ago(60 * Day), "tea"),
            Act("ann", ProductReviewed, Ago(60 * Day), "tea") with { Rating = 4 },
            Act("b-1", Searched, Ago(35 * Day))));
        Assert.Equal(4, await CountTotalsAsync());
        await AssertCountsAsync();

        await Service.Services.GetRequiredService<EventStore>().PruneAsync(Ago(30 * Day), default);
        await SendAsync(Consenting("ann"));
        Assert.Equal(0, await CountAsync("events"));
        await AssertCountsAsync();

        await SendAsync(Identified("anna", "GB", Ago(0)) with { MergedId = "ann" });
        await AssertCountsAsync("anna");
        await SendAsync(Erased("anna", Ago(0), "b-1"));
        Assert.Equal(0, await CountTotalsAsync());
    }

    [Fact]
    public async Task A_stored_event_leaves_a_daily_window_without_a_new_event()
    {
        await SendAsync(Consenting("bob", "b-2"), Acts(Act("b-2", Searched, Ago(5 * Day))));
        await SaveAsync("""events_7d("search") == 1""");
        Assert.Equal(1, await CountAsync("audience_members"));
        Advance(4 * Day);
        await CatchUpAsync();
        Assert.Equal(0, await CountAsync("audience_members"));
    }

    protected override bool MapIngestion(WebApplication server)
    {
        var tea = Listed("tea", 3, "Tea") with { Url = "https://shop.example/tea" };
        server.MapGet("/v1/log/products", () => EventFillTests.Page("", caughtUp: true, tea));
        return true;
    }

    // The earlier release has counted five views with a present weight of 0.6, and still has one of them as an event.
    protected override async Task<string> CreateDatabaseAsync(Backends backends)
    {
        const string Sql = """
            insert into products (product_id, version, name) values ('tea', 1, 'Tea');
            insert into events (event_id, at, anonymous_id, name, product_id, quantity)
            values (gen_random_uuid(), @at, 'b-1', 'Product Viewed', 'tea', 1);
            insert into custom_events values ('b:b-1', 'Product Viewed', @at::date, 5, @at);
            insert into active_hours values ('b:b-1', date_trunc('hour', @at), null, 5, 0, 0, @at);
            insert into browser_visits values ('b-1', @at, 5, 0);
            insert into touched_products
            values ('b:b-1', 'tea', 0.6 * 2 ^ (date_part('epoch', now() - '2020-01-01Z') / 86400 / 60), @at);
            """;

        var database = (await backends.CreateEmptyDatabaseAsync("profiling")).ConnectionString;
        OldDatabase.MigrateTo("002", "profiling", typeof(ProfilingOptions).Assembly, database);
        OldDatabase.MigrateTo("055", "profiling", typeof(ProfilingOptions).Assembly, database);
        await using var connection = new NpgsqlConnection(database);
        await connection.ExecuteAsync(Sql, new { at = Ago(40 * Day) });
        return database;
    }

    private async Task<long> CountTotalsAsync() => (await Task.WhenAll(_totals.Select(CountAsync))).Sum();

    // The new events weigh half of 0.05 + 0.05 + 0.2 + 0.5, so all weigh as much as one order.
    private async Task AssertCountsAsync(string customer = "ann")
    {
        string[] conditions =
        [
            """events_90d("Product Viewed") == 7 and events_30d("Product Viewed") == 0""",
            """events_365d("add_to_cart") == 1""", """interest("Tea") == 0.5""", "device == \"tablet\"",
            "views == 7 and carts == 1 and days_since_visit in (34, 35)",
        ];
        foreach (var condition in conditions)
        {
            Assert.Equal((customer, condition), (await MatchAsync(condition), condition));
        }

        Assert.Equal(1, await CountAsync($"audience_members where customer_id = '{customer}'"));
        await using var connection = await Service.Services.GetRequiredService<NpgsqlDataSource>()
            .OpenConnectionAsync();
        var visits = await CustomerActivityReader.ReadVisitsAsync(connection, [customer], Ago(90 * Day), default);
        Assert.Equal(
            [(0, 0, 1), (1, 0, 0), (1, 1, 0), (5, 0, 0)],
            visits[customer].Select(visit => (visit.Views, visit.Carts, visit.Searches)).Order());
    }
}
