using System.Text.Json;
using Ecom.Cli.Verify;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.FeatureStore.Recovery;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Messaging;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Orders;

/// <summary>In every service, a changed order has the effects of an order that was right from the start.</summary>
[Trait("Length", "Long")]
public sealed class OrderFlowTests(Backends backends, IngestionFixture ingestion)
    : IClassFixture<Backends>, IClassFixture<IngestionFixture>
{
    private static readonly string[] _changed = ["forward", "backward", "racing"];

    private static readonly (string Schema, string Sql)[] _effects =
    [
        ("feature_store", "select (kind, at, customer, product, amount, quantity)::text from shop_events "
            + "where kind not in ('CustomerIdentified', 'ProductChanged')"),
        ("profiling", "select o::text from customer_orders o"),
        ("profiling", "select r::text from customer_refunds r"),
        ("analytics", "select (order_id, min(day), customer_id, sum(gross), sum(refunds), sum(total), sum(units))"
            + "::text from sales group by order_id, customer_id, refunds"),
        ("forecasting", "select l::text from order_lines l"),
        ("forecasting", "select order_id from cancelled_orders"),
        ("forecasting", "select (product_id, stock)::text from products"),
        ("recommendation", "select (visitor, product_id, bought)::text from visitor_products"),
        ("recommendation", "select (product_id, orders)::text from product_days where orders <> 0"),
        ("recommendation", "select products::text from baskets"),
        ("recommendation", "select (order_id, visitor, products, cancelled)::text from bought_orders"),
        ("recommendation", "select (product_id, left_over)::text from products"),
        ("recommendation", "select (product_id, sum(amount))::text from outcome_events group by product_id "
            + "having sum(amount) <> 0"),
    ];

    [Fact]
    public async Task Services_agree_in_any_order_of_delivery_and_after_a_rebuild()
    {
        await using var shop = await RunningShop.StartAsync(backends, ingestion.Service.Address);
        var right = new SampleOrder("right");
        await SendAsync(
            right.Version(null, "aaaaac", "cat"), right.Refund(7, "a"), right.Refund(8, more: new { total = 5 }));
        foreach (var order in _changed.Select(id => new SampleOrder(id)))
        {
            await SendStoryAsync(order);
        }

        var log = await ReadLogAsync();
        await shop.DeliverAsync(_changed.Append(right.Id).SelectMany(id => "ab".Select(unit => Stock($"{id}-{unit}"))));
        await shop.DeliverAsync([.. log["right"], .. log["racing"], .. log["racing"]]);
        foreach (var (first, last) in log["forward"].Zip(log["backward"].Reverse()))
        {
            await shop.DeliverAsync([first, last]);
        }

        var expected = await ReadEffectsAsync(shop, right.Id);
        Assert.Contains("forecasting (-a,95)", expected);
        Assert.Contains("feature_store cat customer_spend_30d 6000", expected);
        Assert.Contains("fraud cat customer_refund_amount_365d 1500", expected);
        await AssertEffectsAsync(shop, expected);
        await AssertProfileAsync(shop, "forward-ann", 0, 0);
        await AssertProfileAsync(shop, "forward-cat", 6000, 1500);
        AssertRecount(log["forward"], "forward");
        AssertRecount(log["backward"].Reverse(), "backward");

        await shop.QueryAsync("feature_store", "truncate shop_events, changed_orders, inbox; select ''");
        await Task.WhenAll(
            RebuildAsync(shop.GetHost("feature_store"), "/v1/log-fills"),
            RebuildAsync(shop.GetHost("fraud"), "/v1/generations"));

        // A rebuild may have read an order just before it changed.
        var features = shop.GetHost("feature_store").Services;
        var old = log["forward"].Select(one => one.Message).OfType<OrderPlaced>().Single();
        await features.GetRequiredService<GenerationWriter>().FillAsync(
            features.GetRequiredService<OnlineFeatures>().Active, [new(old.EventId, ShopEvents.From(old))], default);
        await AssertEffectsAsync(shop, expected);
    }

    // The order is edited, cancelled, reinstated for another customer who is then merged, and cancelled in part.
    private async Task SendStoryAsync(SampleOrder order)
    {
        await SendAsync(
            order.ProviderRefund(8, 15), order.Version(null, "aab"), order.Version(1, "abb"), order.Cancel(2),
            order.Version(3, "aaaaaac", "bob"), $$"""{"type":"identify","userId":"{{order.Id}}-cat"}""");
        var merged = await ingestion.SendAsync(
            $"/v1/customers/{order.Id}-cat/merge", $$"""{"sourceId":"{{order.Id}}-bob","reason":"Same"}""", "privacy");
        Assert.InRange(merged.Status, 200, 202);
        await SendAsync(
            order.Version(4, "aaaaaac", "bob", new { payment_id = $"{order.Id}-pi" }), order.Cancel(5, "a"),
            order.Refund(7, "a"));
    }

    private async Task SendAsync(params string[] events)
    {
        foreach (var json in events)
        {
            Assert.Equal(
                "accepted", (await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(json))).GetStatus(0));
        }
    }

    private async Task<ILookup<string, (Guid Id, object Message)>> ReadLogAsync()
    {
        using var client = ingestion.Service.CreateClient("read");
        var page = await Eventually.ReadAsync(
            () => new MessageLog(client).ReadAsync(null, default), one => one.CaughtUp);
        return page.Messages.ToLookup(
            one => one.Body.GetProperty("partitionKey").GetString()!.Split('-')[0],
            one => (one.MessageId, Outbox.Deserialize(
                JsonSerializer.SerializeToUtf8Bytes(one.Body), typeof(OrderPlaced).Assembly.GetType(one.Type)!)));
    }

    private static (Guid, object) Stock(string product)
    {
        var changed = new ProductChanged
        {
            EventId = Guid.NewGuid(),
            ProductId = product,
            Name = product,
            Version = 1,
            Stock = 100,
            ChangedAt = SampleOrder.At(-60),
            ReceivedAt = SampleOrder.At(-60),
            PartitionKey = product,
        };
        return (changed.EventId, changed);
    }

    private static async Task AssertEffectsAsync(RunningShop shop, string[] expected)
    {
        foreach (var id in _changed)
        {
            var actual = await ReadEffectsAsync(shop, id);
            Assert.True(expected.SequenceEqual(actual), $"{id}: {string.Join('\n', [.. actual, "not", .. expected])}");
        }
    }

    private static async Task<string[]> ReadEffectsAsync(RunningShop shop, string id)
    {
        var effects = new List<string>();
        foreach (var (schema, sql) in _effects)
        {
            effects.AddRange((await shop.QueryAsync(schema, sql))
                .Where(row => row.Contains(id, StringComparison.Ordinal))
                .Select(row => $"{schema} {row.Replace(id, "", StringComparison.Ordinal)}"));
        }

        // Fraud remembers when it first saw a customer.
        foreach (var schema in new[] { "feature_store", "fraud" })
        {
            var online = shop.GetHost(schema).Services.GetRequiredService<OnlineFeatures>();
            foreach (var name in "ann bob cat payer a b c".Split(' '))
            {
                var entity = new EntityKey(name.Length == 1 ? EntityKind.Product : EntityKind.Customer, $"{id}-{name}");
                effects.AddRange((await online.Active.ReadStoredAsync(entity, default)).Read(SampleOrder.At(360))
                    .Where(value => value.Number is not (null or 0)
                        && (schema != "fraud" || !value.Name.Contains("first", StringComparison.Ordinal)))
                    .Select(value => $"{schema} {name} {value.Name} {value.Number}"));
            }
        }

        return [.. effects.Order(StringComparer.Ordinal)];
    }

    private static async Task AssertProfileAsync(RunningShop shop, string customer, long spent, long refunded)
    {
        using var client = shop.GetHost("profiling").CreateClient("read");
        var one = await client.GetFromJsonAsync<JsonElement>($"/v1/customers/{customer}/profile");
        Assert.Equal((spent, refunded), (one.GetProperty("spent").GetInt64(), one.GetProperty("refunded").GetInt64()));
    }

    private static void AssertRecount(IEnumerable<(Guid Id, object Message)> messages, string id)
    {
        var truth = new ShopTruth();
        foreach (var (_, message) in messages)
        {
            typeof(ShopTruth).GetMethod(nameof(ShopTruth.Add), [message.GetType()])!.Invoke(truth, [message]);
        }

        Assert.Equal(
            [$"{id}-cat Order 6000", $"{id}-cat Refund 1000", $"{id}-cat Refund 500"],
            truth.Customers.SelectMany(customer => truth.GetEvents(customer).Where(truth.IsNotCancelled)
                .Select(one => $"{customer} {one.Kind} {one.Amount}")));
        Assert.Equal(6, truth.Products.Values.SelectMany(product => product.Sales).Sum(sale => sale.Units));
    }

    private static async Task RebuildAsync(ServiceHost service, string path)
    {
        Assert.Equal(202, (await IngestionFixture.SendAsync(service, path, "", "ops")).Status);
        await Eventually.BeTrueAsync(() => service.Services.GetRequiredService<OnlineFeatures>().Active.Generation > 1);
    }
}
