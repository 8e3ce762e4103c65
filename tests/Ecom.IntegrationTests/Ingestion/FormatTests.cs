using System.Text.Json;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Events in Google's format and as CloudEvents.</summary>
[Collection(nameof(IngestionFixture))]
public sealed class FormatTests(IngestionFixture ingestion)
{
    private const string Key = "test-ingest";
    private const string Google = $"/mp/collect?measurement_id=G-1&api_secret={Key}";

    [Fact]
    public async Task A_google_purchase_is_an_order_that_counts_once()
    {
        var purchase = new SentRequest(Google, """
            {"client_id":"g-1.2","user_id":"google-ann","timestamp_micros":"1771000000000000","events":[
              {"name":"purchase","params":{
                "transaction_id":"g-order","currency":"GBP","value":21.5,"shipping":3,"tax":1,"items":[
                  {"item_id":"g-mug","item_name":"Mug","price":10,"quantity":2,"item_category":"Home"},
                  {"item_name":"Card","price":1.5}]} },
              {"name":"view_cart"}]}
            """);

        var first = await purchase.ToAsync(ingestion.Service);
        var again = await purchase.ToAsync(ingestion.Service);

        Assert.Equal((200, "accepted"), (first.Status, first.GetStatus(0)));
        Assert.Equal((200, "duplicate", "duplicate"), (again.Status, again.GetStatus(0), again.GetStatus(1)));
        var order = await BodyAsync("google-ann", "OrderPlaced");
        Assert.Equal("g-order", order.GetProperty("orderId").GetString());
        Assert.Equal("2026-02-13T16:26:40+00:00", order.GetProperty("placedAt").GetString());
        Assert.Equal(2550, order.GetProperty("total").GetProperty("amount").GetInt64());
        Assert.Equal(
            ["g-mug", "Card"],
            order.GetProperty("lines").EnumerateArray().Select(line => line.GetProperty("productId").GetString()));
    }

    [Fact]
    public async Task A_google_event_identifies_a_known_user_and_only_denied_withdraws_consent()
    {
        const string Provided = """
            "user_properties":{"city":{"value":"Cork"},"gender":"odd"},"events":[{"name":"view_cart"}],
            "consent":{"ad_user_data":"GRANTED","ad_personalization":"DENIED","other":7}
            """;

        var known = await new SentRequest(Google, $$"""{"user_id":"google-cy",{{Provided}}}""")
            .ToAsync(ingestion.Service);

        Assert.Equal((200, "accepted", "accepted"), (known.Status, known.GetStatus(0), known.GetStatus(1)));
        var identified = await BodyAsync("google-cy", "CustomerIdentified");
        Assert.Equal("Cork", identified.GetProperty("city").GetString());
        Assert.Equal(
            ["ad_user_data True", "ad_personalization False"],
            identified.GetProperty("consents").EnumerateArray()
                .Select(consent => $"{consent.GetProperty("purpose")} {consent.GetProperty("granted")}"));
    }

    [Fact]
    public async Task Each_product_of_a_google_event_gets_a_view()
    {
        var reply = await new SentRequest(Google, """
            {"client_id":"g-3","events":[
              {"name":"view_item","params":{"session_id":"s","items":[{"item_id":"a","index":0},{"item_id":"b"}]} },
              {"name":"page_view","params":{"page_location":"https://shop.example/mugs?mail=x"} },
              {"name":"search","params":{"search_term":"mug"} },
              {"name":"refund","params":{"value":5} }]}
            """) { ContentType = "text/plain" }.ToAsync(ingestion.Service);

        Assert.Equal(200, reply.Status);
        Assert.Equal(5, reply.Body.GetProperty("accepted").GetInt32());
        Assert.Equal(
            ["ProductViewed a s ", "ProductViewed b s ", "PageViewed   /mugs", "Searched   ", "OrderRefunded   "],
            await ingestion.ColumnAsync("""
                select concat_ws(' ', kind, coalesce(content->>'productId', ''),
                                 coalesce(content->'source'->>'sessionId', ''), coalesce(content->>'pagePath', ''))
                from (select *, body::jsonb as content from events where anonymous_id = 'g-3') as sent order by position
                """));
    }

    [Theory]
    [InlineData("""{"client_id":"x"}""", 400, "events")]
    [InlineData(
        """{"client_id":"x","events":[{"name":"view_item","params":{"items":[{}]}}]}""", 422, "product_id_missing")]
    [InlineData("""{"client_id":"x","timestamp_micros":"\ud83d","events":[{"name":"search"}]}""", 422, "$.timestamp")]
    [InlineData("""{"events":[{"name":"view_cart","\ud83d":1,"params":{"\ud83d":1}}]}""", 400, "name of a field")]
    [InlineData("""{"events":[{"name":"view_cart"}]}""", 422, "missing_user")]
    public async Task Input_that_google_would_drop_is_rejected_with_a_reason(string json, int status, string reason)
    {
        var reply = await new SentRequest(Google, json).ToAsync(ingestion.Service);

        Assert.Equal(status, reply.Status);
        Assert.Contains(reason, reply.Body.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_small_request_cannot_expand_into_a_large_one()
    {
        var items = string.Join(',', Enumerable.Repeat("{}", 100_000));
        var many = await new SentRequest(
            Google, $$"""{"client_id":"x","events":[{"name":"view_item","params":{"items":[{{items}}]} }]}""")
            .ToAsync(ingestion.Service);
        var wide = await new SentRequest(
            Google, $$"""{"client_id":"{{new string('x', 5_000)}}","events":[{"name":"view_cart"}]}""")
            .ToAsync(ingestion.Service);

        Assert.Equal((413, 400), (many.Status, wide.Status));
    }

    [Theory]
    [InlineData("Order Cancelled")]
    [InlineData("com.example.order.cancelled")]
    [InlineData("com.example.shop.OrderCancelled.v2")]
    [InlineData("shop/order_cancelled")]
    public async Task A_cloud_event_is_named_by_its_type(string type)
    {
        var reply = await new SentRequest("/v1/events", $$"""
            {"specversion":"1.0","type":"{{type}}","source":"/shop","id":"{{type}}","time":"2026-02-13T16:26:40Z",
             "data":{"userId":"cloud","order_id":"{{type}}"} }
            """)
        {
            ContentType = "application/cloudevents+json",
            User = Key,
        }.ToAsync(ingestion.Service);

        Assert.Equal(202, reply.Status);
        Assert.Equal($"{type}@/shop", reply.Body.GetProperty("result").GetProperty("messageId").GetString());
        Assert.Equal(1, await ingestion.ScalarAsync<int>(
            "select count(*) from events where kind = 'OrderCancelled' and body::jsonb->>'orderId' = @type",
            new { type }));
    }

    [Fact]
    public async Task A_cloud_event_can_wrap_a_native_event_in_batch_or_binary_mode()
    {
        var view = IngestionFixture.View("in-cloud", "cloud-view");
        var batch = await new SentRequest("/v1/events", $$"""
            [{"specversion":"1.0","type":"com.example.any","source":"s","id":"1","data":{{view}} },
             {"specversion":"1.0","source":"s","id":"2","data":{"userId":"u"} }, 7]
            """)
        {
            ContentType = "application/cloudevents-batch+json; charset=utf-8",
            User = Key,
        }.ToAsync(ingestion.Service);
        var binary = await new SentRequest("/v1/events", """{"userId":"cloud-header","query":"mug"}""")
        {
            User = Key,
            Headers = new Dictionary<string, string>
            {
                ["ce-specversion"] = "1.0",
                ["ce-type"] = "Products%20Searched",
                ["ce-source"] = "s",
                ["ce-id"] = "3",
            },
        }.ToAsync(ingestion.Service);

        Assert.Equal(["accepted", "rejected", "rejected"], Enumerable.Range(0, 3).Select(batch.GetStatus));
        Assert.Equal(("event_missing", "not_an_object"), (batch.GetReason(1), batch.GetReason(2)));
        Assert.Equal(202, binary.Status);
        Assert.Equal("mug", (await BodyAsync("cloud-header", "Searched")).GetProperty("query").GetString());
    }

    [Fact]
    public async Task A_body_that_is_not_a_cloud_event_is_rejected_with_the_right_address()
    {
        var reply = await new SentRequest("/v1/events", IngestionFixture.View("lost")) { User = Key }
            .ToAsync(ingestion.Service);

        Assert.Equal(400, reply.Status);
        Assert.Contains("/v1/batch", reply.Body.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    private async Task<JsonElement> BodyAsync(string customerId, string kind) =>
        JsonSerializer.Deserialize<JsonElement>(await ingestion.ScalarAsync<string>(
            "select body from events where customer_id = @customerId and kind = @kind", new { customerId, kind }));
}
