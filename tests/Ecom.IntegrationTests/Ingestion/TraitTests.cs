using Ecom.Client;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Customer traits are stored and exported, and dropped ones are reported.</summary>
[Collection(nameof(IngestionFixture))]
public sealed class TraitTests(IngestionFixture ingestion)
{
    [Fact]
    public async Task Traits_and_consents_reach_log_and_export_and_the_response_lists_dropped_ones()
    {
        var (service, database) = await ingestion.StartIsolatedAsync(null, ("Ingestion:Traits:0", "loyalty_level"));
        await using var hosted = service;
        await using var opened = database;
        using var http = service.CreateClient("ingest");
        var at = DateTimeOffset.UtcNow.AddDays(-3);

        var verdict = await new IngestionClient(http).SendAsync(ShopEvent.Identify("ann", null, new CustomerTraits
        {
            BirthYear = 1985,
            Gender = "female",
            Country = "FR",
            City = "Brest",
            Consents = [new CustomerConsent("marketing", Granted: false, at)],
            Own = new Dictionary<string, object?> { ["loyalty_level"] = "gold", ["shoe_size"] = 38 },
        }));
        await IngestionFixture.SendAsync(service, "/v1/identify", $$"""
            {"userId":"ann","traits":{"region":"Bretagne","city":"Rennes",
             "consents":[{"purpose":"marketing","granted":true,"at":"{{at.AddDays(-1):O}}"},
                         {"purpose":"profiling","granted":true}]} }
            """);

        Assert.Equal(EventStatus.Accepted, verdict.Status);
        Assert.Equal("$.traits.shoe_size", Assert.Single(verdict.Ignored).Path);
        var export = await IngestionFixture.GetAsync(service, "/v1/customers/ann/export", "admin");
        var customer = export.GetProperty("customer");
        Assert.Equal(
            ("female", 1985, "FR", "Bretagne", "Rennes", "gold"),
            (customer.GetProperty("gender").GetString(), customer.GetProperty("birthYear").GetInt32(),
                customer.GetProperty("country").GetString(), customer.GetProperty("region").GetString(),
                customer.GetProperty("city").GetString(),
                customer.GetProperty("traits").GetProperty("loyalty_level").GetString()));
        Assert.Equal(
            [("marketing", false), ("profiling", true)],
            export.GetProperty("consents").EnumerateArray().Select(consent =>
                (consent.GetProperty("purpose").GetString()!, consent.GetProperty("granted").GetBoolean())));

        // The log ends before the oldest open transaction, even one in another database on the server.
        var log = await Eventually.ReadAsync(
            () => IngestionFixture.GetAsync(service, "/v1/log", "read"),
            log => log.GetProperty("messages").GetArrayLength() > 0);
        Assert.Equal(1985, log.GetProperty("messages")[0].GetProperty("body").GetProperty("birthYear").GetInt32());
    }
}
