using System.Text.Json;
using Ecom.Cli.Services;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Shop settings take effect without a restart.</summary>
public sealed class ShopTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>, IDisposable
{
    private const string Tea =
        """{"name":"Tea & Co","country":"DE","timeZone":"Europe/Berlin","baseCurrency":"EUR","languages":["de"]""";

    private readonly string _file = Path.Combine(Path.GetTempPath(), $"ecom-{Guid.NewGuid():N}.json");

    public void Dispose() => File.Delete(_file);

    [Fact]
    public async Task A_running_service_applies_currency_and_rates_but_keeps_the_currency_of_stored_amounts()
    {
        var (service, database) = await ingestion.StartIsolatedAsync(null, ("Shop:Path", _file));
        await using var hosted = service;
        await using var opened = database;

        await SetShopAsync(service, Tea + """
            ,"rates":[{"currency":"USD","rate":0.5},{"currency":"USD","from":"2026-02-01","rate":0.9}]}
            """);
        await Eventually.BeTrueAsync(async () =>
        {
            var shop = await IngestionFixture.GetAsync(service, "/v1/shop", "read");
            return shop.GetProperty("baseCurrency").GetString() == "EUR";
        });
        var order = await IngestionFixture.SendAsync(service, "/v1/track", """
            {"event":"Order Completed","userId":"ann","timestamp":"2026-01-15T10:00:00Z","properties":
             {"order_id":"1","currency":"USD","products":[{"product_id":"p","price":10}]} }
            """);
        Assert.True(order.Status == 202, JsonSerializer.Serialize(order.Body));
        var log = await Eventually.ReadAsync(
            () => IngestionFixture.GetAsync(service, "/v1/log", "read"),
            log => log.GetProperty("messages").GetArrayLength() > 0);
        var total = log.GetProperty("messages")[0].GetProperty("body").GetProperty("total");

        Assert.Equal(
            ("EUR", 500L), (total.GetProperty("baseCurrency").GetString(), total.GetProperty("baseAmount").GetInt64()));
        var rejected = await PutAsync(service, Tea.Replace("EUR", "CHF", StringComparison.Ordinal) + "}");
        Assert.Equal(409, rejected.Status);
        Assert.Contains("amounts in EUR", rejected.Body.GetProperty("detail").GetString());
        await SetShopAsync(service, Tea.Replace("Berlin", "Vienna", StringComparison.Ordinal) + "}");
    }

    [Fact]
    public async Task A_start_with_a_different_currency_warns_until_it_is_set_back()
    {
        var database = await ingestion.CreateDatabaseAsync();

        Assert.Null(await SellInAsync("EUR"));
        Assert.Null(await SellInAsync("EUR"));
        Assert.StartsWith("The base currency is GBP, but earlier amounts are in EUR", await SellInAsync("GBP"));
        Assert.Null(await SellInAsync("EUR"));

        async Task<string?> SellInAsync(string currency)
        {
            await using var service = await ingestion.StartOnAsync(database, null, ("Shop:BaseCurrency", currency));
            var sent = await IngestionFixture.SendAsync(service, "/v1/batch", IngestionFixture.Batch(
                """{"type":"track","event":"Rate Looked Up","userId":"ann","properties":{"baseCurrency":"CHF"}}""",
                $$"""
                {"type":"track","event":"Order Completed","userId":"ann",
                 "properties":{"order_id":"{{Guid.NewGuid()}}","products":[{"product_id":"p","price":10}]} }
                """));
            Assert.Equal(("accepted", "accepted"), (sent.GetStatus(0), sent.GetStatus(1)));
            using var client = service.CreateClient("read");
            return HealthNotes.Parse(await client.GetStringAsync("/health/ready?brief=true")).Warning;
        }
    }

    [Fact]
    public async Task An_environment_setting_that_would_override_a_value_is_reported()
    {
        var (service, database) = await ingestion.StartIsolatedAsync(
            null, ("Shop:Path", _file), ("Shop:TimeZone", "Europe/Paris"));
        await using var hosted = service;
        await using var opened = database;

        var rejected = await PutAsync(service, Tea + "}");

        Assert.Equal(409, rejected.Status);
        Assert.Contains("Shop__TimeZone", rejected.Body.GetProperty("detail").GetString());
        await SetShopAsync(service, Tea.Replace("Berlin", "Paris", StringComparison.Ordinal) + "}");
    }

    [Theory]
    [InlineData("country", "\"Germany\"", "DE")]
    [InlineData("timeZone", "\"Berlin\"", "Europe/Berlin")]
    [InlineData("baseCurrency", "\"euro\"", "EUR")]
    [InlineData("languages", "[\"German\"]", "de-AT")]
    [InlineData("rates", "[{\"currency\":\"USD\",\"rate\":-1}]", "ISO 4217")]
    [InlineData("name", "\"a\\nb\"", "one line")]
    public async Task An_invalid_value_is_rejected_with_a_hint(string field, string value, string hint)
    {
        var rejected = await PutAsync(ingestion.Service, $$"""{"{{field}}":{{value}}}""");

        Assert.Equal(400, rejected.Status);
        Assert.Contains(hint, rejected.Body.GetProperty("errors").GetProperty(field)[0].GetString());
    }

    private static async Task SetShopAsync(ServiceHost service, string shop)
    {
        var response = await PutAsync(service, shop);
        Assert.True(response.Status == 200, JsonSerializer.Serialize(response.Body));
    }

    private static Task<Reply> PutAsync(ServiceHost service, string shop) =>
        IngestionFixture.SendAsync(service, "/v1/shop", shop, "admin", HttpMethod.Put);
}
