using Dapper;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Checks the reasons given to many customers against what each of them did.</summary>
public sealed class ReasonTests
{
    private const int Customers = 300;
    private const int Products = 50;

    // The visitor action that each reason implies, for reasons about another product and about the product itself.
    private static readonly Dictionary<string, ShopAction> _actionByReason = new()
    {
        ["because_you_bought"] = ShopAction.Bought,
        ["because_you_rated"] = ShopAction.Liked,
        ["because_you_carted"] = ShopAction.Carted,
        ["because_you_wished"] = ShopAction.Wished,
        ["because_you_viewed"] = ShopAction.Viewed,
    };

    private static readonly Dictionary<string, ShopAction> _ofItself = new()
    {
        ["You bought this"] = ShopAction.Bought,
        ["You rated this"] = ShopAction.Liked,
        ["You had this in your cart"] = ShopAction.Carted,
        ["You wished for this"] = ShopAction.Wished,
        ["You looked at this"] = ShopAction.Viewed,
    };

    private enum ShopAction
    {
        Viewed,
        Wished,
        Carted,
        Liked,
        Disliked,
        Bought,
    }

    [Fact]
    public async Task Every_reason_matches_the_visitor_events_and_none_cites_the_product_itself()
    {
        await using var host = await RecommendationHost.StartAsync();
        await host.SendCatalogueAsync([.. Enumerable.Range(0, Products).Select(number => Product($"p{number}"))]);
        await host.PlaceAsync(
            "again", new { sources = new[] { "personal" }, excludeSeen = false, excludeBought = false });
        var random = new Random(7);
        var events = Enumerable.Range(0, Customers).SelectMany(customer => CreateEvents(customer, random)).ToArray();
        await SendAsync(host, events);
        await host.PromoteAsync([.. Enumerable.Range(0, 400).Select(_ => CreateBasket(random))]);

        var shopEvents = events.ToLookup(one => (one.Customer, one.Product), one => one.Deed);
        var codes = new HashSet<string>();
        for (var customer = 0; customer < Customers; customer++)
        {
            foreach (var placement in new[] { "home", "email", "again" })
            {
                var response = await host.QueryAsync($"placement={placement}&customerId=c{customer}&count=10");
                Assert.Equal(10, response.Items.Count);
                Assert.All(response.Items, item => Check(item, of => shopEvents[(customer, of)].ToArray(), placement));
                codes.UnionWith(response.Items.Select(item => item.Reason.Code));
            }
        }

        Assert.Superset(new HashSet<string>([.. _actionByReason.Keys, "seen"]), codes);
    }

    private static void Check(ResponseItem item, Func<string, ShopAction[]> actionsOn, string placement)
    {
        var (reason, own) = (item.Reason, actionsOn(item.ProductId));
        Assert.NotEqual(item.ProductId, reason.ProductId);
        Assert.DoesNotContain(ShopAction.Disliked, own);
        Assert.True(placement == "again" || own.Length == 0, $"{item.ProductId} was touched: {reason.Text}");
        if (_actionByReason.TryGetValue(reason.Code, out var expectedAction))
        {
            Assert.Contains(expectedAction, actionsOn(reason.ProductId!));
            Assert.DoesNotContain(ShopAction.Disliked, actionsOn(reason.ProductId!));
            Assert.EndsWith($" Product {reason.ProductId}", reason.Text, StringComparison.Ordinal);
        }
        else if (reason.Code is "seen" or "bought")
        {
            Assert.Contains(_ofItself[reason.Text], own);
        }
        else
        {
            Assert.Null(reason.ProductId);
        }
    }

    // Each customer has a few events, one per product, except that an order follows a view.
    private static IEnumerable<(int Customer, string Product, ShopAction Deed)> CreateEvents(
        int customer, Random random)
    {
        var products = Enumerable.Range(0, Products).ToArray();
        random.Shuffle(products);
        foreach (var product in products[..random.Next(1, 8)])
        {
            var action = (ShopAction)random.Next(6);
            yield return (customer, $"p{product}", action);
            if (action == ShopAction.Bought)
            {
                yield return (customer, $"p{product}", ShopAction.Viewed);
            }
        }
    }

    // Products with adjacent numbers are bought together.
    private static string[] CreateBasket(Random random)
    {
        var first = random.Next(Products);
        return [.. Enumerable.Range(first, 4).Select(number => $"p{number % Products}")];
    }

    // Every second customer did everything except the orders anonymously, before signing in.
    private static async Task SendAsync(
        RecommendationHost host, (int Customer, string Product, ShopAction Deed)[] events)
    {
        var now = DateTimeOffset.UtcNow.AddMinutes(-10);
        var orders = events.Where(one => one.Deed == ShopAction.Bought)
            .Select(one => Order($"c{one.Customer}", null, now, (one.Product, 5)));
        var others = events.Where(one => one.Deed != ShopAction.Bought)
            .Select(one => Act(ToKind(one.Deed), $"b{one.Customer}", one.Product, null, now) with
            {
                CustomerId = one.Customer % 2 == 0 ? $"c{one.Customer}" : null,
                Rating = one.Deed switch { ShopAction.Liked => 4, ShopAction.Disliked => 2, _ => null },
            });
        await Task.WhenAll(others.Chunk(100)
            .Select(some => host.PublishAsync(new InteractionsRecorded { Interactions = some }))
            .Concat(orders.Select(host.PublishAsync)));
        var expected = events
            .Select(one =>
                (one.Customer, one.Product, ByCustomer: one.Customer % 2 == 0 || one.Deed == ShopAction.Bought))
            .Distinct()
            .Count();
        await host.ConsumedAsync();
        Assert.Equal(expected, await CountAsync(host, "c:%", "a:%"));

        await Task.WhenAll(Enumerable.Range(0, Customers).Where(customer => customer % 2 == 1)
            .Select(customer => host.PublishAsync(new CustomerIdentified
            {
                EventId = Guid.NewGuid(),
                CustomerId = $"c{customer}",
                AnonymousId = $"b{customer}",
                Source = new Source(),
                IdentifiedAt = now,
                ReceivedAt = now,
                PartitionKey = $"c{customer}",
            })));
        await host.SettleAsync();
        Assert.Equal(0, await CountAsync(host, "a:%"));
    }

    private static InteractionKind ToKind(ShopAction action) => action switch
    {
        ShopAction.Wished => InteractionKind.ProductWished,
        ShopAction.Carted => InteractionKind.ProductAdded,
        ShopAction.Liked or ShopAction.Disliked => InteractionKind.ProductReviewed,
        _ => InteractionKind.ProductViewed,
    };

    private static async Task<int> CountAsync(RecommendationHost host, params string[] visitors)
    {
        await using var connection = await host.ConnectAsync();
        return await connection.ExecuteScalarAsync<int>(
            "select count(*) from visitor_products where visitor like any(@visitors)", new { visitors });
    }
}
