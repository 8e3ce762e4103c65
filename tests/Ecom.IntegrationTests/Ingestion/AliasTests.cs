using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>An alias gives a customer the history of a browser, never that of another customer.</summary>
[Collection(nameof(IngestionFixture))]
public sealed class AliasTests(IngestionFixture ingestion)
{
    [Theory]
    [InlineData("""{"type":"identify","userId":"ID","traits":{"country":"FR"}}""")]
    [InlineData("""{"event":"Cart Viewed","userId":"ID","anonymousId":"browser-of-ID"}""")]
    [InlineData("""
        {"event":"Order Completed","userId":"ID","properties":{
         "order_id":"o-ID","products":[{"product_id":"a","price":5}]}}
        """)]
    public async Task Two_customers_are_not_merged_and_the_response_says_so(string known)
    {
        var id = $"bob-{known.Length}";
        await ingestion.SendAsync(
            "/v1/batch", IngestionFixture.Batch(known.Replace("ID", id, StringComparison.Ordinal)));

        var customer = await AliasAsync(id);
        var browser = await AliasAsync($"browser-{known.Length}");

        Assert.Equal((422, 200), (customer.Status, browser.Status));
        Assert.Equal(
            ("customers_not_merged", "$.previousId"),
            (customer.Body.GetProperty("reason").GetString(), customer.Body.GetProperty("path").GetString()));
    }

    [Theory]
    [InlineData("seen", """{"event":"Product Viewed","userId":"seen","properties":{"product_id":"a"}}""", 0)]
    [InlineData("known", """{"type":"identify","userId":"known","traits":{"country":"FR"}}""", 1)]
    public async Task Events_in_the_same_batch_count_as_if_they_had_arrived_earlier(
        string id, string before, int rejected)
    {
        var alias = $$"""{"type":"alias","userId":"ann","previousId":"{{id}}"}""";

        var together = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(before, alias));
        var later = await AliasAsync(id);

        Assert.Equal(rejected, together.Body.GetProperty("rejected").GetInt32());
        Assert.Equal(rejected == 0 ? 200 : 422, later.Status);
    }

    private Task<Reply> AliasAsync(string previousId) => ingestion.SendAsync(
        "/v1/alias", $$"""{"userId":"ann","previousId":"{{previousId}}"}""");
}
