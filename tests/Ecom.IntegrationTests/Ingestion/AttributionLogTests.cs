using System.Text.Json;
using Ecom.Client;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Campaigns, order details and search result counts are stored in the event log.</summary>
[Collection(nameof(IngestionFixture))]
public sealed class AttributionLogTests(IngestionFixture ingestion)
{
    [Fact]
    public async Task The_log_has_what_the_client_sends()
    {
        using var http = ingestion.Service.CreateClient("ingest");
        var context = new EventContext
        {
            Campaign = new EventCampaign { Name = "winter" },
            Page = new EventPage { Url = "/?utm_source=news&key=secret", Referrer = "https://mail.example/secret" },
        };
        var order = ShopEvent.OrderCompleted("o1", [new OrderedProduct("p", 20)], null, 4, 3, "market");

        await new IngestionClient(http).SendBatchAsync(
        [
            order with { UserId = "buyer", Context = context },
            ShopEvent.ProductsSearched("lamp", 0) with { UserId = "seeker" },
        ]);

        Assert.Equal(
            "winter news mail.example market 400 300 2700",
            await ReadAsync("buyer", "source.campaign.name source.campaign.source source.referrerHost affiliation "
                + "tax.baseAmount shipping.baseAmount total.baseAmount"));
        Assert.DoesNotContain("secret", await ReadAsync("buyer", "source"), StringComparison.Ordinal);
        Assert.Equal("0", await ReadAsync("seeker", "resultCount"));
    }

    [Fact]
    public async Task The_log_has_the_campaign_of_a_CloudEvent()
    {
        using var http = ingestion.Service.CreateClient("ingest");
        using var body = new StringContent("""
            {"specversion":"1.0","id":"campaign-1","source":"/shop","type":"shop.page",
             "data":{"userId":"mailed","url":"https://shop.example/?utm_medium=email","referrer":"https://b.example/"}}
            """, null, "application/cloudevents+json");

        using var response = await http.PostAsync("/v1/events", body);

        Assert.Equal("email b.example", await ReadAsync("mailed", "source.campaign.medium source.referrerHost"));
    }

    private async Task<string> ReadAsync(string customer, string paths)
    {
        var body = JsonElement.Parse(await ingestion.ScalarAsync<string>(
            "select body::text from events where customer_id = @customer", new { customer }));
        return string.Join(' ', paths.Split(' ').Select(
            path => path.Split('.').Aggregate(body, (parent, name) => parent.GetProperty(name))));
    }
}
