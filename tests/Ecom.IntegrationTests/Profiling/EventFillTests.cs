using System.Collections.Concurrent;
using System.Text.Json;
using Dapper;
using Ecom.Contracts.Orders;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Messaging;
using Ecom.Profiling;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.AspNetCore.Builder;
using Npgsql;
using Xunit;
using static Ecom.Contracts.Behaviour.InteractionKind;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>After an upgrade, earlier events and the details of orders and products are read from the log.</summary>
public sealed class EventFillTests(Backends backends) : EventConditionFixture(backends)
{
    private readonly ConcurrentDictionary<string, LogPage> _pages = [];

    [Fact]
    public async Task The_fill_resumes_after_a_restart_and_counts_each_event_once()
    {
        var both = Acts(Act("ann", ProductAdded, Ago(80), "tea"));
        await SendAsync(Consenting("ann"), Erased("eve", Ago(0)), both);
        await Eventually.BeTrueAsync(async () => await CountAsync("pending_fills where cursor = '1'") == 1);
        Assert.Contains("still being read", (await PreviewAsync("cart_items > 0")).ToString());

        var change = new OrderChanged
        {
            EventId = Guid.NewGuid(),
            OrderId = "o1",
            Version = 2,
            Previous = new OrderState(),
            Current = new OrderState { Order = Order("o1", "ann", Ago(900), 7) with { Coupons = ["HELLO"] } },
            ReceivedAt = Ago(800),
            PartitionKey = "ann",
        };
        var queued = Acts(Act("ann", ProductAdded, Ago(61), "tea"));
        await RestartServiceAsync(() =>
        {
            _pages.Clear();
            _pages["1"] = Page("2", true, both, change, Acts(Act("eve", ProductAdded, Ago(70), "tea")), queued);
        });
        await Eventually.BeTrueAsync(async () => await CountAsync("pending_fills") == 0);
        await SettleAsync();
        Assert.Equal("ann", await MatchAsync("""
            count_cart(category == "Gifts") == 3 and cart_value == 900 and orders == 1
            and count_events("Order Completed", group == "teas" and price == 700 and coupon == "hello") == 1
            """));

        // The earlier release has counted the other two, unless their messages were still in the queue.
        Assert.Equal("ann", await MatchAsync("""events_7d("Product Added") == 1"""));
        await SendAsync(queued);
        Assert.Equal("ann", await MatchAsync("""events_7d("Product Added") == 2"""));
        Assert.Equal((3, 1), (await CountAsync("events"), await CountAsync("products where cost = 100")));
    }

    protected override bool MapIngestion(WebApplication server)
    {
        var tea = Listed("tea", 3, "Food", "Gifts") with { Group = "teas", Cost = Pounds(1) };
        _pages[""] = Page("1", false, Order("o1", "ann", Ago(900)), Acts(Act("ann", ProductAdded, Ago(90), "tea")));
        server.MapGet("/v1/log/products", () => Page("", true, tea));
        server.MapGet("/v1/log", (string cursor = "") => _pages.GetValueOrDefault(cursor) ?? Page(cursor, false));
        return true;
    }

    protected override async Task<string> CreateDatabaseAsync(Backends backends)
    {
        const string Sql = """
            insert into customers (customer_id) values ('ann');
            insert into products (product_id, version, name) values ('tea', 1, 'Tea');
            insert into orders values ('o1', 'ann', now() - interval '900 minutes', 700, '{tea}');
            insert into changed_orders (order_id, version) values ('o1', 2);
            """;

        var database = (await backends.CreateEmptyDatabaseAsync("profiling")).ConnectionString;

        // The first step creates the shared tables, which later migrations need.
        OldDatabase.MigrateTo("002", "profiling", typeof(ProfilingOptions).Assembly, database);
        OldDatabase.MigrateTo("048", "profiling", typeof(ProfilingOptions).Assembly, database);
        await using var connection = new NpgsqlConnection(database);
        await connection.ExecuteAsync(Sql);
        return database;
    }

    internal static LogPage Page(string next, bool caughtUp, params object[] messages) => new()
    {
        Next = next,
        CaughtUp = caughtUp,
        Messages = Array.ConvertAll(messages, message => new LogMessage
        {
            MessageId = Guid.NewGuid(),
            Type = message.GetType().FullName!,
            Body = JsonSerializer.SerializeToElement(message, JsonSerializerOptions.Web),
        }),
    };
}
