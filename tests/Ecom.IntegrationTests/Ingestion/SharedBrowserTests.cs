using System.Text.Json;
using Dapper;
using Ecom.Contracts.Customers;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing;
using MassTransit;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

public sealed class SharedBrowserTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    private static readonly DateTimeOffset _start = new(DateTime.UtcNow.Date.AddDays(-2));

    [Theory]
    [InlineData("forward")]
    [InlineData("backward")]
    [InlineData("shuffled")]
    public async Task An_anonymous_event_is_exported_and_erased_with_one_customer(string order)
    {
        var tablet = new SharedTablet(order, _start);
        var purchase = new { order_id = order, products = new[] { new { product_id = "tea", price = 300 } } };
        await SendAsync(SharedTablet.Arrange<string>(
            order,
            [
                .. tablet.SignIns.Select(one => (one.Minute, Event(tablet, one.Minute, one.Customer))),
                .. tablet.Visits.Select(one => (one.Minute, Event(tablet, one.Minute))),
                (1, Event(tablet, 1, name: "Order Completed", properties: purchase)),
                (2, Event(tablet, 2, name: "undefined")),
                (350, Event(tablet, 350, name: "Order Refunded", properties: purchase)),
                (351, Event(tablet, 351, name: "undefined")),
            ]));

        // An order that follows its refund adds a change, which gives the refund its ledger.
        var changes = await ingestion.ColumnAsync(
            $"select subject from events where kind = 'OrderChanged' and subject = '{order}'");
        int[] minutes = [0, 1, .. changes.Select(_ => 1), 100, 269, 350, 500, 509];
        Assert.Equal(minutes, await ExportAsync(tablet.Ann));
        Assert.Equal([270, 300, 400], await ExportAsync(tablet.Bob));

        var (erasure, message) = await EraseAsync(tablet.Ann);
        var late = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(
            Event(tablet, 200), Event(tablet, 401), Event(tablet, 402, name: "Order Cancelled", properties: purchase)));

        Assert.Equal(
            (minutes.Length, 1),
            (erasure.GetProperty("events").GetInt32(), erasure.GetProperty("rejections").GetInt32()));
        Assert.Equal(tablet.AnnErased.SharedBrowsers, message.SharedBrowsers);
        Assert.Empty(message.AnonymousIds);
        Assert.Equal(["erased", null, null], Enumerable.Range(0, 3).Select(late.GetReason));
        Assert.Equal([270, 300, 400, 401], await ExportAsync(tablet.Bob));
        Assert.Equal([510, 520, 900], await ExportAsync(tablet.Cy));

        await EraseAsync(tablet.Cy);
        Assert.Equal([270, 300, 400, 401], await ExportAsync(tablet.Bob));
        Assert.Equal([order], (await EraseAsync(tablet.Bob)).Message.AnonymousIds);
        Assert.Empty(await ingestion.ColumnAsync($"""
            select anonymous_id from events where anonymous_id = '{order}'
            union all select anonymous_id from sign_ins union all select anonymous_id from shared_browsers
            """));
    }

    [Fact]
    public async Task An_upgrade_publishes_the_sign_ins_of_shared_browsers()
    {
        var database = await ingestion.CreateDatabaseAsync();
        await using var connection = new NpgsqlConnection(database.ConnectionString);
        await connection.ExecuteAsync("""
            drop table if exists shared_browsers;
            alter table rejections drop column if exists occurred_at;
            delete from schema_migrations where scriptname like '%shared_browsers%';
            create table events_old partition of events for values from (minvalue) to ('2020-02-01');
            insert into identities values ('b', 'ann', now()), ('b', 'bob', now()), ('b', 'cy', '2019-12-31T12:00Z');
            insert into events (received_at, occurred_at, event_id, client, message_id, kind, backfill, bus_message_id,
                body, customer_id, anonymous_id)
            select '2020-01-09', make_timestamptz(2020, 1, i::int, 12, 0, 0), gen_random_uuid(), 'c', i, 'PageViewed',
                   false, gen_random_uuid(), '{}', customer, 'b'
            from unnest('{ann,bob,ann}'::text[]) with ordinality as visit (customer, i);
            """);

        await using var service = await ingestion.StartOnAsync(database);

        await Eventually.BeTrueAsync(
            () => connection.ExecuteScalarAsync<bool>("select count(link_body) = 3 from events"));
        Assert.Equal(
            ["cy", "ann", "bob", "ann"],
            await connection.QueryAsync<string>("select customer_id from sign_ins order by at"));
    }

    private static string Event(
        SharedTablet tablet, int minute, string? userId = null, string? name = null, object? properties = null) =>
        JsonSerializer.Serialize(new
        {
            type = name is null ? "page" : "track",
            @event = name,
            userId,
            anonymousId = tablet.Id,
            timestamp = tablet.At(minute),
            properties,
        });

    private async Task SendAsync(string[] events)
    {
        foreach (var one in events)
        {
            await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(one));
        }
    }

    private async Task<(JsonElement Response, CustomerErased Message)> EraseAsync(string customer)
    {
        var published = new TaskCompletionSource<CustomerErased>(TaskCreationOptions.RunContinuationsAsynchronously);
        var listener = Bus.Factory.CreateUsingRabbitMq(bus =>
        {
            bus.Host(ingestion.VirtualHost);
            bus.ReceiveEndpoint(customer, queue =>
                queue.Handler<CustomerErased>(context => Task.FromResult(published.TrySetResult(context.Message))));
        });
        await listener.StartAsync();
        try
        {
            var response = await ingestion.SendAsync($"/v1/customers/{customer}/erase", "", "admin");
            Assert.Equal(202, response.Status);
            return (response.Body, await published.Task.WaitAsync(TimeSpan.FromMinutes(1)));
        }
        finally
        {
            await listener.StopAsync();
        }
    }

    private async Task<IEnumerable<int>> ExportAsync(string customer) =>
        (await ingestion.GetAsync($"/v1/customers/{customer}/export", "admin")).GetProperty("events").EnumerateArray()
            .Select(one => (int)(one.GetProperty("occurredAt").GetDateTimeOffset() - _start).TotalMinutes).Order();
}
