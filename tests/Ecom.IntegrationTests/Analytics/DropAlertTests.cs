using System.Collections.Concurrent;
using System.Text.Json;
using Ecom.Analytics.Alerts;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Sales;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using MassTransit;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Analytics.ShopMessages;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>A shop that has had 15 orders on each of the last three Friday mornings has one today.</summary>
public sealed class DropAlertTests(AnalyticsFixture analytics) : AnalyticsTest(analytics)
{
    [Fact]
    public async Task A_drop_is_published_sent_by_webhook_and_listed_once()
    {
        var (published, posted) = (new ConcurrentQueue<SalesDropDetected>(), new ConcurrentQueue<string?>());
        var sentinel = new Sentinel();
        var queue = Analytics.Get<IBus>().ConnectReceiveEndpoint(endpoint =>
        {
            sentinel.AddTo(endpoint);
            endpoint.Handler<SalesDropDetected>(context => Task.Run(() => published.Enqueue(context.Message)));
        });
        await queue.Ready;
        Analytics.Responses["/hook"] = request =>
        {
            posted.Enqueue(request.Headers["X-Ecom-Event"]);
            return Results.Ok();
        };
        using var client = Analytics.Service.CreateClient(Scopes.Admin);
        var url = $"{Analytics.Get<IConfiguration>()["Services:Console"]}/hook";
        (await client.PostAsJsonAsync("/v1/webhooks", new { url })).EnsureSuccessStatusCode();
        await SellAsync(order => order);

        var alert = Assert.Single(await CheckAsync(4));

        Assert.Equal(
            (new DateOnly(2026, 11, 20), 1, 15, 1_000, 15_000),
            (alert.Day, alert.Orders, alert.ExpectedOrders, alert.Sales, alert.ExpectedSales));
        await sentinel.WaitAsync(Analytics.Service);
        await queue.StopAsync();
        Assert.Equal([alert], published);
        await Eventually.BeTrueAsync(() => posted.Contains("sales.dropped"));
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 12)]
    public async Task Orders_that_are_always_imported_or_late_are_not_missed(bool isImported, int hoursLate)
    {
        await SellAsync(order => order with { Backfill = isImported, ReceivedAt = order.PlacedAt.AddHours(hoursLate) });

        Assert.Empty(await CheckAsync(2));
    }

    [Fact]
    public async Task One_check_or_two_that_are_hours_apart_are_not_enough()
    {
        await SellAsync(order => order);

        Assert.Empty(await CheckAsync(1));
        Assert.Empty(await CheckAsync(2, minutesApart: 360));
    }

    [Fact]
    public async Task Nothing_is_raised_while_the_log_is_being_read()
    {
        await SellAsync(order => order);

        await Analytics.ExecuteAsync("update log_fill set stage = 'products'");
        var alerts = await CheckAsync(2);
        await Analytics.ExecuteAsync("update log_fill set stage = 'done'");

        Assert.Empty(alerts);
    }

    private Task SellAsync(Func<OrderPlaced, OrderPlaced> change) => Analytics.PublishAsync(
        from back in Enumerable.Range(0, 22)
        from number in Enumerable.Range(0, back > 0 && back % 7 == 0 ? 15 : 1)
        select change(Order($"{back}-{number}", null, Now.AddDays(-back).AddHours(-2), Line("tea", 1_000))));

    private async Task<SalesDropDetected[]> CheckAsync(int times, int minutesApart = 10)
    {
        using var job = ActivatorUtilities.CreateInstance<DropJob>(Analytics.Service.Services);
        for (var check = 0; check < times; check++)
        {
            Analytics.Clock.Now = Now.AddMinutes(minutesApart * check);
            await job.CheckAsync(default);
        }

        var alerts = await Analytics.GetAsync("/v1/sales-alerts", Scopes.View);
        return alerts.Deserialize<SalesDropDetected[]>(JsonSerializerOptions.Web)!;
    }
}
