using System.Text.Json;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>
/// Visitor data in Google's protocol is stored as for other senders, or reported as ignored in the result.
/// </summary>
public sealed class GoogleVisitorTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    private const string Hash = "71d4f55f72fa128dfb468a1a3901507c804b74316488744d769d7f4b16696476";

    [Fact]
    public async Task Address_country_and_device_are_those_of_the_same_visit_in_segments_format()
    {
        var google = await SendAsync("""
            "user_id":"g-visit","ip_override":"203.0.113.7","user_agent":"Mozilla/5.0 (Windows NT 10.0)",
            "user_location":{"country_id":"IE","city":"Cork"},"device":{"category":"Tablet","model":"Pixel"},
            "events":[{"name":"view_cart"}]
            """);
        await ingestion.SendAsync("/v1/track", """
            {"userId":"s-visit","event":"Cart Viewed","context":{"ip":"203.0.113.7","country":"IE","userAgent":"iPad"}}
            """);

        var source = (await BodyAsync("g-visit")).GetProperty("source");
        Assert.Equal(("IE", "tablet"), (GetText(source, "ipCountry"), GetText(source, "deviceKind")));
        Assert.Equal((await BodyAsync("s-visit")).GetProperty("source").ToString(), source.ToString());
        Assert.Equal(["$.user_location property_not_kept", "$.device property_not_kept"], google);
    }

    [Fact]
    public async Task An_address_in_the_parameters_is_hashed_and_a_bot_is_detected_on_any_device()
    {
        var ignored = await SendAsync("""
            "user_id":"g-own","device":{"category":"mobile","model":""},"user_location":[],"events":[
              {"name":"quiz","params":{"ip_override":"203.0.113.8","user_agent":"Googlebot/2.1","score":3}}]
            """);

        var body = await BodyAsync("g-own");
        var source = body.GetProperty("source");
        Assert.Equal("score", Assert.Single(body.GetProperty("properties").EnumerateObject()).Name);
        Assert.Matches("^[0-9a-f]{32}$", GetText(source, "ipHash"));
        Assert.Equal(("mobile", true), (GetText(source, "deviceKind"), source.GetProperty("isBot").GetBoolean()));
        Assert.Empty(ignored);
    }

    [Theory]
    [InlineData(""" "device":{"category":"smart TV"} """, "$.context.device.category value_unknown")]
    [InlineData(""" "device":"mobile" """, "$.device property_not_kept")]
    [InlineData(""" "user_location":{"country_id":"Atlantis"} """, "$.context.country country_unknown")]
    [InlineData(""" "user_data":"ann" """, "$.traits.user_data trait_not_kept")]
    public async Task Unreadable_fields_are_reported_and_the_event_is_kept(string field, string ignored) => Assert.Equal(
        [ignored], await SendAsync($$""" "user_id":"g-odd",{{field}},"events":[{"name":"view_cart"}] """));

    [Fact]
    public async Task User_data_is_hashed_like_traits_and_googles_hashes_replace_nothing()
    {
        await ingestion.SendAsync(
            "/v1/identify", """{"userId":"s-ann","traits":{"email":"ann@example.com","phone":"+353211234567"}}""");
        var clear = await SendAsync("""
            "user_id":"g-ann","events":[],"user_data":{
              "email_address":["Ann@example.com"],"phone_number":"+353 21 1234567","address":{"city":"galway"} }
            """);
        var hashed = await SendAsync($$"""
            "user_id":"g-ann","events":[],"user_data":{"sha256_email_address":["{{Hash}}"],"address":[
              {"sha256_street":"{{Hash}}","city":"cork","region":"munster","country":"IE"},{"city":"paris"}]}
            """);

        Assert.Empty(clear);
        Assert.Equal(
            ["$.traits.sha256_email_address", "$.traits.address[1]", "$.traits.address.sha256_street"],
            hashed.Select(one => one.Split(' ')[0]));
        Assert.Equal(["IE munster cork example.com t t"], await ingestion.ColumnAsync("""
            select concat_ws(' ', g.country, g.region, g.city, g.email_domain, g.email_hash = s.email_hash,
                             g.phone_hash = s.phone_hash)
            from customers g, customers s where g.customer_id = 'g-ann' and s.customer_id = 's-ann'
            """));
    }

    [Fact]
    public async Task Google_hashes_are_not_stored_as_properties_either()
    {
        var ignored = await SendAsync($$"""
            "user_id":"g-lead","events":[{"name":"lead","params":{"user_data":{"sha256_phone_number":"{{Hash}}"} } }]
            """);

        Assert.Equal(["$.properties.user_data property_not_kept"], ignored);
        Assert.DoesNotContain(Hash, (await BodyAsync("g-lead")).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Personal_data_is_recognised_inside_other_properties_too()
    {
        var ignored = await SendAsync("""
            "user_id":"g-deep","events":[{"name":"lead","params":{
              "contact":{"phone_number":"015112345678","address":{"postal_code":"10115"},"kind":"trade"} } }]
            """);

        var kept = (await BodyAsync("g-deep")).GetProperty("properties");
        Assert.Equal(["$.properties.contact.address property_not_kept"], ignored);
        Assert.Equal(["contact.kind", "contact.phone_number"], kept.EnumerateObject().Select(one => one.Name).Order());
        Assert.Matches("^[0-9a-f]{32}$", GetText(kept, "contact.phone_number"));
    }

    [Theory]
    [InlineData("billing_address", """{"line1":"Elm Row 4"}""", "Elm Row")]
    [InlineData("shippingAddress", """[{"line1":"Elm Row 4"}]""", "Elm Row")]
    [InlineData("ip_address", "\"203.0.113.9\"", "203.0.113.9")]
    [InlineData("telephone", "\"015112345678\"", "015112345678")]
    public async Task Other_usual_names_of_personal_data_keep_no_clear_text(string name, string value, string clear)
    {
        await SendAsync($$"""
            "user_id":"g-{{name}}","events":[{"name":"lead","params":{"kind":"trade","{{name}}":{{value}} } }]
            """);

        var body = await BodyAsync($"g-{name}");
        Assert.Equal("trade", GetText(body.GetProperty("properties"), "kind"));
        Assert.DoesNotContain(clear, body.ToString(), StringComparison.Ordinal);
    }

    private static string? GetText(JsonElement parent, string name) => parent.GetProperty(name).GetString();

    // Returns the fields that the results report as ignored.
    private async Task<string[]> SendAsync(string fields)
    {
        var reply = await new SentRequest("/mp/collect?api_secret=test-ingest", $"{{{fields}}}")
            .ToAsync(ingestion.Service);
        Assert.Equal((200, 0), (reply.Status, reply.Body.GetProperty("rejected").GetInt32()));
        return [.. reply.Body.GetProperty("results").EnumerateArray()
            .Where(result => result.TryGetProperty("ignored", out _))
            .SelectMany(result => result.GetProperty("ignored").EnumerateArray())
            .Select(one => $"{GetText(one, "path")} {GetText(one, "reason")}")];
    }

    private async Task<JsonElement> BodyAsync(string customerId) => JsonSerializer.Deserialize<JsonElement>(
        await ingestion.ScalarAsync<string>(
            "select body from events where customer_id = @customerId", new { customerId }));
}
