using System.Text.Json;
using Ecom.Analytics;
using Ecom.Analytics.Replay;
using Ecom.Cli.Services;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Profiling;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>Adds analytics to a shop that already has a history.</summary>
public sealed class LogFillTests(Backends backends, IngestionFixture ingestion)
    : IClassFixture<Backends>, IClassFixture<IngestionFixture>
{
    private const string Totals = """
        select concat_ws(' ', count(*), sum(gross), sum(refunds), (select count(*) from visits),
            (select count(*) from products),
            (select sum(views) from (
                select unnest(views) as views from new_product_views
                union all select views from daily_product_views) as counted))
        from sales
        """;

    // It is already the next day in Auckland.
    private readonly DateTime _evening = DateTime.UtcNow.Date.AddDays(-3).AddHours(20);

    [Fact]
    public async Task History_and_live_messages_count_once_and_a_bad_message_is_set_aside()
    {
        await SendHistoryAsync();
        var database = await backends.CreateDatabaseAsync("analytics");
        await using var tables = NpgsqlDataSource.Create(database.ConnectionString);
        Task<string?> QueryAsync(string sql) => tables.ExecuteScalarAsync<string>(sql, null, default);
        await QueryAsync("""
            insert into leases values ('log-fill', 'another replica', 'infinity');
            alter table sales add constraint planted check (order_id <> 'bad')
            """);
        await using var profiling = await StartAsync(
            await backends.CreateDatabaseAsync("profiling"), b => b.AddProfiling(), app => app.MapProfiling());
        await using var analytics = await StartAsync(
            database, b => b.AddAnalytics(), app => app.MapAnalytics(), profiling.Address);
        using var client = analytics.CreateClient("ops");
        async Task<string?> ReadNoteAsync() => HealthNotes.Parse(await client.GetStringAsync("/health/ready")).Rebuild;

        await SendAsync(View("live"), Order("live", "live"));
        await Eventually.ReadAsync(() => QueryAsync(Totals), totals => totals == "1 1000 0 1 0 1");
        Assert.Equal("Reading existing products: 0 messages.", await ReadNoteAsync());
        Assert.False((await ReadFillAsync(analytics)).GetProperty("done").GetBoolean());

        // The fill has been held up for longer than the inbox is kept.
        await QueryAsync("update inbox set received_at = now() - interval '30 days'");
        await analytics.Services.GetRequiredService<LogFillStore>().RenewInboxAsync(default);
        await ActivatorUtilities.CreateInstance<MessageRetention>(analytics.Services).PruneAsync(default);
        await QueryAsync("delete from leases where name = 'log-fill'");

        await Eventually.ReadAsync(ReadNoteAsync, note => note is null);
        await Eventually.ReadAsync(() => QueryAsync(Totals), totals => totals == "4 3000 400 11 501 2101");
        Assert.True((await ReadFillAsync(analytics)).GetProperty("done").GetBoolean());
        Assert.Equal(
            $"{_evening.AddDays(1):yyyy-MM-dd}",
            await QueryAsync("select string_agg(distinct day::text, ' ') from sales"));

        // After a crash, pages are read again.
        await QueryAsync("alter table sales drop constraint planted; update log_fill set stage = 'products'");
        await Eventually.ReadAsync(ReadNoteAsync, note => note is null);
        Assert.Equal("5 4000 400 11 501 2101", await QueryAsync(Totals));

        // An earlier release stored no sales channel. One of the orders has moved to another since it was placed.
        const string Channels = """
            select string_agg(sales_channel, ' ' order by order_id) || ' ' || (
                select count(*) from orders where ledger like '%SalesChannel%')
            from sales
            """;
        await SendAsync(Order("last", "c3", "pos", version: 1));
        await Eventually.ReadAsync(() => QueryAsync(Channels), channels => channels == "web web web pos web 4");
        await QueryAsync("""
            update sales set sales_channel = '';
            update orders set ledger = ledger::jsonb #- '{Order,SalesChannel}';
            insert into pending_fills select 'sales-channels'
            """);
        await Eventually.ReadAsync(() => QueryAsync("select 'open' from pending_fills"), row => row is null);
        Assert.Equal("web web web pos web 4", await QueryAsync(Channels));
        Assert.Equal("5 4000 400 11 501 2101", await QueryAsync(Totals));
    }

    private static Task<JsonElement> ReadFillAsync(ServiceHost analytics) =>
        IngestionFixture.GetAsync(analytics, "/v1/log-fill", "view");

    // Products and events each take several pages. The products are older than the log.
    private async Task SendHistoryAsync()
    {
        await ingestion.SendAsync("/v1/shop", """{"timeZone":"Pacific/Auckland"}""", "admin", HttpMethod.Put);
        await ingestion.ColumnAsync("""
            insert into products (product_id, version, event_id, name, active, changed_at)
            select 'p&' || n, 1, gen_random_uuid(), 'Mug', true, now() - interval '2 years'
            from generate_series(1, 501) as n
            """);
        await SendAsync(Order("first", "c1"), Order("erased", "gone"), View("gone"));
        await ingestion.SendAsync("/v1/customers/gone/erase", "", "admin");
        await SendAsync([.. Enumerable.Range(0, 2_100).Select(number => View($"c{number % 10}"))]);
        await SendAsync(
            Order("bad", "c2"),
            Order("last", "c3"),
            Track("Order Refunded", "c1", new { order_id = "first", total = 4, currency = "GBP" }));
        await Eventually.ReadAsync(() => ingestion.ScalarAsync<long>("select count(*) from outbox"), rows => rows == 0);
    }

    private async Task SendAsync(params string[] events)
    {
        foreach (var batch in events.Chunk(100))
        {
            var reply = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(batch));
            Assert.Equal(batch.Length, reply.Body.GetProperty("accepted").GetInt32());
        }
    }

    private string View(string customer) => Track("Product Viewed", customer, new { product_id = "p&1" });

    private string Order(string id, string customer, string affiliation = "web", int version = 0)
    {
        var products = new[] { new { product_id = "p&1", price = 10 } };
        var updated_at = _evening.AddMinutes(version);
        return Track(
            "Order Completed", customer, new { order_id = id, currency = "GBP", affiliation, updated_at, products });
    }

    private string Track(string name, string userId, object properties) => JsonSerializer.Serialize(
        new { type = "track", @event = name, messageId = Guid.NewGuid(), userId, timestamp = _evening, properties });

    private async Task<ServiceHost> StartAsync(
        TestDatabase database, Action<WebApplicationBuilder> add, Action<WebApplication> map, Uri? profiling = null) =>
        await ServiceHost.StartAsync(add, map, new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = database.ConnectionString,
            ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
            ["ConnectionStrings:RabbitMq"] = ingestion.VirtualHost.ToString(),
            ["Services:Ingestion"] = ingestion.Service.Address.ToString(),
            ["Services:Profiling"] = profiling?.ToString(),
            ["Services:Training"] = AbsentService.Address,
        });
}
