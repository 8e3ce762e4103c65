using System.Text.Json;
using Dapper;
using Ecom.Contracts.Orders;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.FeatureStore;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Messaging;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using RabbitMQ.Client;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>The feature store sums orders, so a duplicate would be visible.</summary>
public sealed class RepeatedPageTests(FeatureStoreFixture fixture) : IClassFixture<FeatureStoreFixture>
{
    private readonly Guid _pageId = Guid.NewGuid();

    [Fact]
    public async Task A_page_redelivered_after_half_was_consumed_counts_each_message_once()
    {
        OutboxRow[] items = [.. Enumerable.Range(0, 20).Select(Item)];

        // Simulates a replica that crashed halfway. The messages of a page are not consumed in order.
        await DeliverAsync([.. items.Where((_, at) => at % 2 == 1)]);
        Assert.Equal((10, 10, 10), await CountOrdersAsync());

        await DeliverAsync(items);
        Assert.Equal((20, 20, 20), await CountOrdersAsync());
    }

    private static OutboxRow Item(int number)
    {
        var order = TeaOrder.Create($"order-{number}") with
        {
            CustomerId = "ann",
            PlacedAt = FeatureStoreFixture.Now.AddHours(-1),
        };
        return new OutboxRow(order.EventId, typeof(OrderPlaced).AssemblyQualifiedName!, Outbox.Serialize(order), null);
    }

    private async Task DeliverAsync(OutboxRow[] items)
    {
        await using var channel = await fixture.First.Services.GetRequiredService<Broker>().OpenChannelAsync(default);
        await channel.BasicPublishAsync(
            string.Empty, "feature-store-history", Envelopes.Wrap(_pageId, items, FeatureStoreFixture.Now));
        await Quiet.SettleAsync(fixture.First);
        await fixture.QuiesceAsync();
    }

    private async Task<(int Counted, int Stored, int Different)> CountOrdersAsync()
    {
        using var client = fixture.First.CreateClient(Scopes.Read);
        var read = await client.GetFromJsonAsync<JsonElement>("/v1/features/customer/ann?names=customer_orders_30d");
        await using var connection = await fixture.First.Services.GetRequiredService<NpgsqlDataSource>()
            .OpenConnectionAsync();
        var stored = (await connection.QueryAsync<string>(
            "select reference from shop_events where kind = 'OrderPlaced'")).ToArray();
        var counted = (int)read.GetProperty("features")[0].GetProperty("value").GetDouble();
        return (counted, stored.Length, stored.Distinct().Count());
    }
}
