using Dapper;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Visitors;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>An imported history updates the state without triggering work for each event.</summary>
public sealed class ImportTests
{
    private static readonly string[][] _baskets = [["a", "b", "c"], ["a", "b"], ["c", "d"], ["d", "e"], ["e", "f"]];

    [Fact]
    public async Task Imported_visitors_get_the_same_responses_as_with_the_same_live_history()
    {
        await using var host = await StartAsync();
        await host.PromoteAsync(_baskets);
        await SendHistoryAsync(host, "live", isImported: false);
        await SendHistoryAsync(host, "imported", isImported: true);
        await host.ConsumedAsync();

        await Eventually.ReadAsync(() => KnownAsync(host, "c:imported"), known => IsBuiltWith("d", known));
        await Eventually.ReadAsync(() => KnownAsync(host, "a:imported-guest"), known => IsBuiltWith("c", known));

        foreach (var query in new[] { "customerId={0}", "anonymousId={0}-guest", "anonymousId={0}-browser" })
        {
            await Eventually.ReadAsync(
                async () => (
                    Live: await QueryAsync(host, query, "live"),
                    Imported: await QueryAsync(host, query, "imported")),
                responses => responses.Live == responses.Imported);
        }

        var response = await host.QueryAsync("customerId=imported");
        Assert.Equal("personal", response.Items[0].Source);
        Assert.DoesNotContain("a", response.Products);
        Assert.DoesNotContain("d", response.Products);
    }

    [Fact]
    public async Task What_is_bought_together_is_counted_when_an_import_ends()
    {
        await using var host = await RecommendationHost.StartAsync(
            null, ("Recommendation:TogetherInterval", "01:00:00"));
        await host.SendCatalogueAsync(Product("a"), Product("b"), Product("c"));
        var at = DateTimeOffset.UtcNow;
        foreach (var buyer in "uvw")
        {
            await host.PublishAsync(Order($"{buyer}", null, at, ("a", 1), ("b", 1)) with { Backfill = true });
            await host.PublishAsync(Order($"other-{buyer}", null, at, ("c", 1)) with { Backfill = true });
        }

        await Eventually.ReadAsync(
            () => host.QueryAsync("placement=also-bought&productId=a"),
            response => response.Items is [{ Source: "bought-together" }, ..]);
    }

    [Fact]
    public async Task During_an_import_only_lists_of_live_visitors_are_built()
    {
        await using var host = await StartAsync();
        await host.PublishAsync(HistoryMarks.Begin());
        await host.ConsumedAsync();
        var now = DateTimeOffset.UtcNow;
        await host.PublishAsync(Order("buyer", null, now, ("a", 1)) with { Backfill = true });
        await host.PublishAsync(Link("member", "browser", now) with { Backfill = true });
        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions =
            [
                Act(InteractionKind.ProductAdded, "imported", "a", null, now) with { Backfill = true },
                Act(InteractionKind.ProductAdded, "live", "b", null, now),
            ],
        });

        await Eventually.ReadAsync(() => KnownAsync(host, "a:live"), known => known.State is not null);
        var redis = host.Service.Services.GetRequiredService<IConnectionMultiplexer>().GetDatabase();
        await Eventually.ReadAsync(
            () => redis.SortedSetLengthAsync("recommendation:{imported}:waiting"), count => count == 4);
        foreach (var visitor in new[] { "c:buyer", "c:member", "a:browser", "a:imported" })
        {
            Assert.Null((await KnownAsync(host, visitor)).State);
        }

        await host.PublishAsync(HistoryMarks.End());
        await Eventually.ReadAsync(() => KnownAsync(host, "c:buyer"), known => known.State is not null);
    }

    [Fact]
    public async Task Imported_views_that_arrive_after_their_sign_in_belong_to_the_customer()
    {
        await using var host = await StartAsync();
        await host.PromoteAsync(_baskets);
        var at = DateTimeOffset.UtcNow.AddDays(-3);
        await host.PublishAsync(Link("late", "phone", at) with { Backfill = true });
        await host.PublishAsync(Link("late", "laptop", at) with { Backfill = true });
        await Eventually.ReadAsync(() => KnownAsync(host, "a:phone"), known => known.State is not null);
        await Eventually.ReadAsync(() => KnownAsync(host, "a:laptop"), known => known.State is not null);

        await host.PublishAsync(
            new InteractionsRecorded { Interactions = [View("phone", "c"), View("laptop", "c"), View("laptop", "d")] });

        await Eventually.ReadAsync(
            () => KnownAsync(host, "c:late"), known => IsBuiltWith("c", known) && IsBuiltWith("d", known));
        Assert.False(await HasHistoryAsync(host, "a:phone"));
        Assert.False(await HasHistoryAsync(host, "a:laptop"));

        Interaction View(string browser, string product) =>
            Act(InteractionKind.ProductViewed, browser, product, null, at.AddMinutes(-1)) with { Backfill = true };
    }

    private static async Task<string> QueryAsync(RecommendationHost host, string query, string name) =>
        string.Join('\n', (await host.QueryAsync(string.Format(null, query, name))).Items);

    private static async Task<RecommendationHost> StartAsync()
    {
        var host = await RecommendationHost.StartAsync();
        await host.SendCatalogueAsync([.. "abcdef".Select(id => Product(id.ToString()))]);
        return host;
    }

    // Sends a customer with an order, a cart and earlier anonymous activity, and a guest who only viewed products.
    private static async Task SendHistoryAsync(RecommendationHost host, string name, bool isImported)
    {
        var now = DateTimeOffset.UtcNow.AddMinutes(-1);
        await host.PublishAsync(Order(name, null, now, ("a", 1)) with { Backfill = isImported });
        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions =
            [
                Act(InteractionKind.ProductViewed, $"{name}-guest", "c", null, now) with { Backfill = isImported },
                Act(InteractionKind.ProductAdded, $"{name}-browser", "d", null, now) with { Backfill = isImported },
            ],
        });
        await Eventually.BeTrueAsync(() => HasHistoryAsync(host, $"a:{name}-browser"));
        await host.PublishAsync(Link(name, $"{name}-browser", now) with { Backfill = isImported });
    }

    private static async Task<bool> HasHistoryAsync(RecommendationHost host, string visitor)
    {
        await using var connection = await host.ConnectAsync();
        return await connection.ExecuteScalarAsync<bool>(
            "select exists (select from visitor_products where visitor = @visitor)", new { visitor });
    }

    private static CustomerIdentified Link(string customer, string browser, DateTimeOffset at) => new()
    {
        EventId = Guid.NewGuid(),
        CustomerId = customer,
        AnonymousId = browser,
        Source = new Source(),
        IdentifiedAt = at,
        ReceivedAt = at,
        PartitionKey = customer,
    };

    private static bool IsBuiltWith(string product, VisitorValues known)
    {
        var state = new VisitorState(known.State);
        return state.GetInterest(new Product(product, 0)) is not null
            && new CompactList(known.List).Sequence == state.Sequence;
    }

    // Reads Redis directly, because a request would trigger a build of the visitor's list.
    private static Task<VisitorValues> KnownAsync(RecommendationHost host, string visitor)
    {
        var services = host.Service.Services;
        return services.GetRequiredService<ListStore>()
            .ReadAsync(services.GetRequiredService<CurrentModel>().Served, visitor, []).AsTask();
    }
}
