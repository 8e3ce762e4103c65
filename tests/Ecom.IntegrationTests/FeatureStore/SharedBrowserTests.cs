using Dapper;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.FeatureStore.TrainingSets;
using Ecom.IntegrationTests.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

[Collection(nameof(FeatureStoreFixture))]
public sealed class SharedBrowserTests(FeatureStoreFixture fixture)
{
    [Theory]
    [InlineData("forward", 2)]
    [InlineData("backward", 4)]
    public async Task An_anonymous_event_is_in_the_history_of_one_customer_and_is_erased_with_it(string order, int days)
    {
        var tablet = new SharedTablet(order, FeatureStoreFixture.Now.AddDays(-days));
        await SendAsync(tablet.Messages(order));
        await AssertHistoryAsync(tablet, tablet.Visits, [tablet.Ann, tablet.Bob]);
        Assert.Equal(0, await ReadViewsAsync(tablet.Bob));

        await SendAsync(tablet.AnnErased, tablet.View(200));

        await AssertHistoryAsync(tablet, [.. tablet.Visits.Where(one => one.Owner != tablet.Ann)], [tablet.Bob]);
        Assert.Equal(0, await ReadViewsAsync(tablet.Bob));
        await using var connection = await Get<NpgsqlDataSource>().OpenConnectionAsync();
        Assert.Equal([$"{order}-r2"], await connection.QueryAsync<string>(
            "select reference from shop_events where kind = 'OrderRefunded' and anonymous = @order", new { order }));

        await SendAsync(tablet.AnnErased with
        {
            CustomerId = tablet.Cy,
            SharedBrowsers = [new() { AnonymousId = order, From = tablet.At(490), Until = tablet.At(1_000) }],
        });
        Assert.Equal(2, await ReadViewsAsync(tablet.Bob));
    }

    private async Task AssertHistoryAsync(SharedTablet tablet, (string Owner, int Minute)[] views, string[] buyers)
    {
        var (history, end) = (Get<InteractionReader>(), tablet.At(1_000));
        var interactions = await history.InteractionsAsync(tablet.Start, end, default).ToListAsync();
        var orders = await history.OrdersAsync(tablet.Start, end, default).ToListAsync();
        var visits = await Get<VisitReader>().ReadAsync(tablet.Start, default).ToListAsync();
        Assert.Equal(
            views.Select(one => one.Owner),
            interactions.Where(row => row.Kind == "ProductViewed").Select(row => row.CustomerId));
        Assert.Equal(buyers, orders.Select(row => row.CustomerId));
        Assert.Equal(views.Select(one => one.Owner), visits.Where(row => row.At < end).Select(row => row.CustomerId));
    }

    private async Task<double?> ReadViewsAsync(string customer) =>
        (await Get<OnlineFeatures>().Active.ReadAsync([new EntityKey(EntityKind.Customer, customer)], default))[0]
            .Read(FeatureStoreFixture.Now).Single(value => value.Name == "customer_views_30d").Number;

    private async Task SendAsync(params object[] messages)
    {
        foreach (var message in messages)
        {
            await fixture.PublishAsync(Guid.NewGuid(), (dynamic)message);
            await fixture.QuiesceAsync();
        }
    }

    private T Get<T>()
        where T : notnull => fixture.First.Services.GetRequiredService<T>();
}
