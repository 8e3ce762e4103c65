using System.Text;
using System.Text.Json.Nodes;
using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>
/// Sends the same data about one customer in each format: Segment, CloudEvents and Google Analytics 4.
/// </summary>
/// <param name="client">A client of the ingestion service.</param>
internal sealed class FieldSenders(HttpClient client)
{
    public const int Count = 3;

    private const string Visitor = """
        "userId":"ann","anonymousId":"b1",
        "context":{"ip":"203.0.113.7","device":{"id":"d-1"},"sessionId":"s-1","country":"GB"}
        """;

    private const string Traits = """
        {"country":"IE","region":"Munster","city":"Cork","birthYear":1987,"gender":"female","loyalty_level":"platinum",
         "consents":[{"purpose":"ad_personalization","granted":true}]}
        """;

    private const string GoogleTraits = """
        "user_properties":{"country":{"value":"IE"},"region":{"value":"Munster"},"city":{"value":"Cork"},
         "birth_year":{"value":1987},"gender":{"value":"female"},"loyalty_level":{"value":"platinum"}},
        "consent":{"ad_personalization":"GRANTED"}
        """;

    private const string Order = """
        {"order_id":"o-#","total":913.47,"country":"GB","coupon":"WELCOME",
         "tax":15.29,"shipping":4.93,"discount":4.93,"affiliation":"Outlet","products":[
         {"product_id":"GIFT","price":251.17,"quantity":2,"list_price":303.19,"cost":107.23,"coupon":"SPRING"},
         {"product_id":"tea","price":411.13,"discount":20.04}]}
        """;

    private const string Payment = """
        {"payment_id":"p-#","order_id":"o-#","amount":1004.68,"card_number":"4111111111111111","card_country":"GB",
         "email":"ann@example.org","billing_country":"GB","shipping_country":"FR","billing_address":"1 High St",
         "shipping_address":"2 High St","terminal_id":"t-1","succeeded":true,"card_funding":"prepaid",
         "phone":"+44 7700 900123","email_is_disposable":true,"ip_is_proxy":true,"fields":{"channel":"kiosk-7"},
         "other_ids":["ch-#"],"reported_by":"shop","provider_risk":"normal","decline_code":"none_given",
         "payment_method":"card","wallet":"apple_pay",
         "avs_result":"N","cvc_result":"M","three_ds_result":"failed","products":[
         {"product_id":"GIFT","price":251.17,"quantity":2,"gift_card":true},{"product_id":"tea","price":502.34}]}
        """;

    private const string View = """{"product_id":"tea","price":444.47}""";
    private const string Quiz = """{"product_id":"tea","answer":"green"}""";

    /// <summary>Signs an anonymous browser up for the newsletter, then identifies it as the customer's.</summary>
    public Task SignUpAsync() => PostAsync("/v1/batch", "application/json", $$$"""
        {"batch":[
         {"type":"track","event":"Newsletter Signed Up","anonymousId":"b1","properties":{"list":"spring"}},
         {"type":"identify",{{{Visitor}}},"traits":{{{Traits}}}}]}
        """);

    public async Task SendAsync()
    {
        using var product = await client.PutAsJsonAsync(
            "/v1/products/tea", new { name = "Tea", price = 455.55, cost = 133.31, stock = 7919 });
        product.EnsureSuccessStatusCode();
        await PostAsync("/v1/batch", "application/json", $$"""{"batch":[{{string.Join(',', Tracks("1"))}}]}""");
        var cloudEvents = Tracks("2").Append($$"""{"type":"identify",{{Visitor}},"traits":{{Traits}}}""").Select(
            (data, id) => $$"""{"specversion":"1.0","type":"shop","source":"/shop","id":"{{id}}","data":{{data}}}""");
        await PostAsync("/v1/events", "application/cloudevents-batch+json", $"[{string.Join(',', cloudEvents)}]");
        await PostAsync("/mp/collect", "application/json", $$$"""
            {"client_id":"b1","user_id":"ann",{{{GoogleTraits}}},"events":[
             {"name":"view_item","params":{"items":[{{{AsGoogle(View)}}}]}},
             {"name":"purchase","params":{{{AsGoogle(Order).Replace("order_id", "transaction_id")}}}},
             {"name":"payment_attempted","params":{{{AsGoogle(Payment)}}}},
             {"name":"Quiz","params":{{{Quiz}}}}]}
            """);
    }

    private static string AsGoogle(string properties) =>
        properties.Replace("#", "3").Replace("products", "items").Replace("product_id", "item_id");

    private static IEnumerable<string> Tracks(string number) =>
        new (string Name, string Properties)[]
        {
            ("Product Viewed", View), ("Order Completed", Order), ("Payment Attempted", Payment), ("Quiz", Quiz),
        }.Select(one => $$"""
            {"type":"track","event":"{{one.Name}}",{{Visitor}},"properties":{{one.Properties.Replace("#", number)}}}
            """);

    private async Task PostAsync(string path, string contentType, string json)
    {
        using var body = new StringContent(json, Encoding.UTF8, contentType);
        using var response = await client.PostAsync(path, body);
        var verdicts = (await response.Content.ReadFromJsonAsync<JsonNode>())!;
        Assert.True(response.IsSuccessStatusCode && (int)verdicts["rejected"]! == 0, verdicts.ToJsonString());
        Assert.DoesNotContain("ignored", verdicts.ToJsonString(), StringComparison.Ordinal);
    }
}
