using Ecom.Analytics.Messages;
using Ecom.Analytics.Replay;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

public sealed class SegmentFillTests(AnalyticsFixture analytics) : AnalyticsTest(analytics)
{
    [Fact]
    public async Task Every_page_is_read_and_a_segment_from_a_message_wins()
    {
        string[] ids = ["a&b", "bob", "cat"];
        Analytics.Responses["/v1/segments"] =
            _ => Results.Json(new { modelVersion = 1, segments = new[] { new { name = "at risk" } } });
        Analytics.Responses["/v1/segments/at risk/customers"] = request =>
            Results.Json(ids.Where(id => string.CompareOrdinal(id, request.Query["cursor"]) > 0).Take(1));
        await Analytics.PublishAsync(ShopMessages.Segment("loyal", Now.AddYears(-10), "bob"));

        await Analytics.Get<SalesWriter>().WriteAsync(
            await Analytics.Get<SegmentClient>().ReadAsync(default).Take(5).ToListAsync(), default);

        Assert.Equal(
            ["at risk", "loyal", "at risk"],
            await Analytics.QueryAsync<string>("select segment from customers order by customer_id"));
    }

    [Fact]
    public async Task A_model_that_profiling_cannot_load_is_not_mistaken_for_a_shop_without_segments()
    {
        Analytics.Responses["/v1/segments"] = _ => Results.Problem(title: "Model not loaded", statusCode: 404);

        await Assert.ThrowsAsync<HttpRequestException>(
            async () => await Analytics.Get<SegmentClient>().ReadAsync(default).ToListAsync());
    }
}
