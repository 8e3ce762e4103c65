using System.Net;
using System.Text.Json;
using Ecom.Api.Analytics;
using Ecom.Contracts.Behaviour;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Http;
using Xunit;
using static Ecom.IntegrationTests.Analytics.ShopMessages;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>Order stories and timelines. <c>OrderTests</c> checks them with the real other services.</summary>
public sealed class TimelineTests(AnalyticsFixture analytics) : AnalyticsTest(analytics)
{
    [Fact]
    public async Task A_guests_story_has_the_visits_and_recommendations_that_led_to_the_order()
    {
        const string Id = "gid://shop/a%2Fb#1";
        var at = Now.AddDays(-40);
        await Analytics.PublishAsync(
            Product("mug", at) with { Name = "Blue Mug" },
            Event(InteractionKind.PageViewed, "b1", at.AddDays(-8)),
            Event(InteractionKind.Searched, "b1", at.AddDays(-1)) with { Query = "cup", ResultCount = 0 },
            Click("before", at.AddMinutes(-5)),
            Order(Id, null, at, Line("mug", 1250, 2)) with { AnonymousId = "b1" },
            Click("after", at.AddMinutes(1)),
            Event(InteractionKind.PageViewed, "b1", at.AddDays(1)),
            Refund("r1", Id, at.AddDays(2), 1250, Line("mug", 1250)));
        Analytics.Responses["/v1/recommendations/served/before"] = _ =>
            Results.Json(new { servedAt = at.AddMinutes(-6), placement = "home", modelVersion = 3, expired = true });
        Analytics.Responses["/v1/recommendations/served/after"] = _ =>
            Results.Json(new { servedAt = at.AddSeconds(1), placement = "thanks" });

        var story = await GetAsync<OrderStory>($"/v1/orders/{Uri.EscapeDataString(Id)}");

        Assert.Equal(["visit", "visit", "recommendation", "order", "refund"], story.Steps.Select(step => step.Kind));
        Assert.Equal(["They searched for “cup” and found nothing."], story.Steps[0].Details);
        Assert.Equal(
            ["The list came from model version 3.", "The record of which product they clicked has expired."],
            story.Steps[2].Details);
        Assert.Equal($"Order {Id} was placed for £25.00.", story.Steps[3].Text);
        Assert.Equal(["The refund covered 1 × Blue Mug."], story.Steps[4].Details);
        Assert.Equal(1250, story.Steps[4].Sale!.Total);
    }

    [Fact]
    public async Task A_refund_after_a_cancellation_has_a_step()
    {
        var at = Now.AddDays(-3);
        await Analytics.PublishAsync(
            Order("1", "ann", at, Line("mug", 1000)),
            Cancellation("1", at.AddHours(1)),
            Refund("r1", "1", at.AddHours(2), 1000));

        var story = await GetAsync<OrderStory>("/v1/orders/1");
        var timeline = await GetAsync<CustomerTimeline>("/v1/customers/ann/timeline?limit=1");

        Assert.Equal(["order", "cancellation", "refund"], story.Steps.Select(step => step.Kind));
        Assert.Equal("£10.00 was refunded.", Assert.Single(timeline.Steps).Text);
    }

    [Fact]
    public async Task Pages_have_each_step_once_even_if_times_are_equal_and_new_orders_arrive()
    {
        var at = Now.AddDays(-3);
        await Analytics.PublishAsync(
        [
            .. Enumerable.Range(0, 7).Select(n => Order($"o{n}", n < 3 ? "old/#1" : "ann", at, Line("mug", 100))),
            Cancellation("o1", at), Refund("r1", "o2", at, 50), Identified("ann", at, "b1"),
            Click("a", at), Click("b", at), Click("c", at.AddDays(-1)),
        ]);
        await Analytics.PublishAsync(Identified("ann", at) with { MergedId = "old/#1" });
        var all = await GetAsync<CustomerTimeline>("/v1/customers/ann/timeline");

        using var client = Analytics.Service.CreateClient(Scopes.Customers);
        var steps = new List<TimelineStep>();
        for (var path = "/v1/customers/old%2F%231/timeline?limit=2"; path is not null && steps.Count < 20;)
        {
            using var response = await client.GetAsync(path);
            steps.AddRange((await response.Content.ReadFromJsonAsync<CustomerTimeline>())!.Steps);
            path = response.Headers.TryGetValues("Link", out var links) ? links.Single().Split('<', '>')[1] : null;
            await Analytics.PublishAsync(steps.Count == 2 ? [Order("new", "ann", Now, Line("mug", 100))] : []);
        }

        Assert.Equal((14, null), (all.Steps.Count, all.Next));
        Assert.Equal(JsonSerializer.Serialize(all.Steps), JsonSerializer.Serialize(steps));
    }

    [Fact]
    public async Task A_service_that_fails_is_named_and_is_not_taken_for_an_unknown_order()
    {
        await Analytics.PublishAsync(
            Click("a", Now), Order("1", "ann", Now, Line("mug", 1)) with { AnonymousId = "b1" });
        foreach (var path in new[] { "/v1/orders/1", "/v1/payment-events", "/v1/recommendations/served/a" })
        {
            Analytics.Responses[path] = _ => Results.StatusCode(StatusCodes.Status403Forbidden);
        }

        var story = await GetAsync<OrderStory>("/v1/orders/1");

        Assert.Equal(["visit", "recommendation", "order"], story.Steps.Select(step => step.Kind));
        Assert.Equal(["fraud", "ingestion", "recommendation"], story.Unavailable);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await GetStatusAsync("/v1/orders/2"));
    }

    [Theory]
    [InlineData("/v1/orders/unknown", HttpStatusCode.NotFound)]
    [InlineData("/v1/orders/%20", HttpStatusCode.NotFound)]
    [InlineData("/v1/customers/nobody/timeline", HttpStatusCode.OK)]
    [InlineData("/v1/customers/ann/timeline?limit=101", HttpStatusCode.BadRequest)]
    [InlineData("/v1/customers/ann/timeline?cursor=20", HttpStatusCode.BadRequest)]
    [InlineData("/v1/customers/ann/timeline?cursor=9000000000000000000.1", HttpStatusCode.BadRequest)]
    public async Task Unknown_ids_and_invalid_pages_get_their_status(string path, HttpStatusCode status) =>
        Assert.Equal(status, await GetStatusAsync(path));

    private static Interaction Click(string list, DateTimeOffset at) =>
        Event(InteractionKind.RecommendationClicked, "b1", at, "mug") with { RecommendationId = list };

    private async Task<T> GetAsync<T>(string path) =>
        (await Analytics.GetAsync(path)).Deserialize<T>(JsonSerializerOptions.Web)!;

    private async Task<HttpStatusCode> GetStatusAsync(string path)
    {
        using var client = Analytics.Service.CreateClient(Scopes.Admin);
        using var response = await client.GetAsync(path);
        return response.StatusCode;
    }
}
