using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.FeatureStore.Events;
using Ecom.FeatureStore.TrainingSets;
using Ecom.Hosting.Keys;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

/// <summary>Tests how events are stored in history.</summary>
[Collection(nameof(FeatureStoreFixture))]
public sealed class EventRowTests(FeatureStoreFixture fixture)
{
    private static readonly DateTimeOffset _now = FeatureStoreFixture.Now;

    // No feature of the feature store reads these, so it keeps no copy of them.
    private static readonly string[] _onlyForFraud =
    [
        "Mailbox", "Phone", "NormalizedBillingAddress", "NormalizedShippingAddress", "EmailIsDisposable", "IpIsProxy",
        "IsNewBuyer", "IsFamiliar", "IsBlocked", "IsStopped", "ProviderRisk", "DeclinedAsFraud",
    ];

    [Fact]
    public async Task Every_event_property_round_trips_through_insert_and_copy()
    {
        ShopEvent[] events = [Populated(1), Populated(2), Bare(3), Bare(4)];
        var database = fixture.First.Services.GetRequiredService<NpgsqlDataSource>();
        await fixture.First.Services.GetRequiredService<PartitionStore>().EnsureAsync([_now], default);
        await using (var connection = await database.OpenConnectionAsync())
        {
            RecordedMessage One(ShopEvent shopEvent) => new(Guid.NewGuid(), [shopEvent]);
            await EventInsertQuery.RunAsync(connection, [One(events[0]), One(events[2])], default);
            await EventInsertQuery.CopyAsync(connection, [One(events[1]), One(events[3])], default);
        }

        var stored = fixture.First.Services.GetRequiredService<EventHistoryReader>()
            .EventsAsync([ShopEventKind.PaymentAttempted], _now, _now.AddSeconds(1), default);
        Assert.Equal(events, await stored.OrderBy(shopEvent => shopEvent.Line).ToArrayAsync());
    }

    [Fact]
    public async Task A_removed_wishlist_item_is_not_used_for_training()
    {
        Interaction Wish(string product) =>
            ShopMessages.Viewed(_now.AddDays(-3), "wisher", product) with { Kind = InteractionKind.ProductWished };
        await PublishAsync(Guid.NewGuid(), new InteractionsRecorded { Interactions = [Wish("kept"), Wish("undone")] });
        await PublishAsync(Guid.NewGuid(), new CustomEventsRecorded
        {
            Events =
            [
                new CustomEvent
                {
                    EventId = Guid.NewGuid(),
                    Name = "Product Removed from Wishlist",
                    CustomerId = "wisher",
                    ProductId = "undone",
                    Source = new Source(),
                    OccurredAt = _now.AddDays(-1),
                    ReceivedAt = _now,
                    PartitionKey = "wisher",
                },
            ],
        });
        await fixture.QuiesceAsync();

        var history = fixture.First.Services.GetRequiredService<InteractionReader>();
        async Task<string[]> ProductsAsync(DateTimeOffset before) => await history
            .InteractionsAsync(null, before, default)
            .Where(row => row.CustomerId == "wisher").Select(row => row.ProductId).Order().ToArrayAsync();
        Assert.Equal(["kept"], await ProductsAsync(_now));
        Assert.Equal(["kept", "undone"], await ProductsAsync(_now.AddDays(-2)));
    }

    [Fact]
    public async Task Orders_include_their_refunded_amounts()
    {
        var (first, second) = (Order(_now.AddDays(-9), 4), Order(_now.AddDays(-5), 2));
        await PublishAsync(first.EventId, first);
        await PublishAsync(second.EventId, second);
        await RefundAsync(first.OrderId, _now.AddDays(-4), 700);
        await RefundAsync(first.OrderId, _now.AddDays(-3), 100);
        await RefundAsync(null, _now.AddDays(-2), 50);
        await RefundAsync(null, _now.AddDays(-6), 20);
        await RefundAsync(first.OrderId, _now, 9);
        await fixture.QuiesceAsync();

        var (all, earlier) = (await ReadRefundedAsync(_now), await ReadRefundedAsync(_now.AddDays(-4)));
        Assert.Equal([820L, 50L], all);
        Assert.Equal([20L, 0L], earlier);
    }

    private static OrderPlaced Order(DateTimeOffset at, int units) => ShopMessages.Order(at, "returner", ("p1", units));

    private Task PublishAsync<T>(Guid id, T message)
        where T : class => fixture.PublishAsync(id, message);

    private Task RefundAsync(string? order, DateTimeOffset at, long amount)
    {
        var refund = new OrderRefunded
        {
            EventId = Guid.NewGuid(),
            RefundId = Guid.NewGuid().ToString("N"),
            OrderId = order,
            CustomerId = "returner",
            Lines = [],
            Total = ShopMessages.Pounds(amount),
            RefundedAt = at,
            ReceivedAt = at,
            PartitionKey = "returner",
        };
        return PublishAsync(refund.EventId, refund);
    }

    private async Task<long[]> ReadRefundedAsync(DateTimeOffset before)
    {
        using var client = fixture.First.CreateClient(Scopes.Ops);
        var lines = await client.GetStringAsync($"/v1/history/orders?before={Uri.EscapeDataString($"{before:O}")}");
        return
        [
            .. lines.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => JsonSerializer.Deserialize<JsonElement>(line))
                .Where(order => order.GetProperty("customerId").GetString() == "returner")
                .Select(order => order.GetProperty("refunded").GetInt64()),
        ];
    }

    private static ShopEvent Bare(int line) => new()
    {
        Kind = ShopEventKind.PaymentAttempted,
        Id = Guid.NewGuid(),
        Line = line,
        AtMs = _now.ToUnixTimeMilliseconds(),
    };

    // Gives every settable property a distinct value, including properties added later.
    private static ShopEvent Populated(int line)
    {
        var shopEvent = Bare(line);
        foreach (var property in typeof(ShopEvent).GetProperties()
            .Where(property => property.CanWrite && !_onlyForFraud.Contains(property.Name)))
        {
            object? value = property.PropertyType switch
            {
                var type when type == typeof(string) => $"{property.Name} {line}",
                var type when type == typeof(long?) => (long)property.Name.Length,
                var type when type == typeof(bool) || type == typeof(bool?) => true,
                _ => property.GetValue(shopEvent),
            };
            Assert.False(value is null, $"{property.Name} is of a type that this test does not know.");
            property.SetValue(shopEvent, value);
        }

        return shopEvent;
    }
}
