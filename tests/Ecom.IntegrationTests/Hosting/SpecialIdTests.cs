using System.Net;
using System.Text;
using System.Text.Json;
using Ecom.Client;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Console;
using Ecom.IntegrationTests.Forecasting;
using Ecom.IntegrationTests.Ingestion;
using Ecom.IntegrationTests.Profiling;
using Ecom.IntegrationTests.Recommendation;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Hosting;

/// <summary>Tests ids that contain reserved URL characters, from storage to erasure.</summary>
public sealed class SpecialIdTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    [Fact]
    public async Task Each_customer_is_exported_and_erased_alone()
    {
        var views = RouteTests.Ids.Select((id, n) => IngestionFixture.View($"m{n}", $"{JsonEncodedText.Encode(id)}"));
        await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch([.. views]));
        using var client = ingestion.Service.CreateClient(Scopes.Admin);

        foreach (var id in RouteTests.Ids)
        {
            var path = $"/v1/customers/{Uri.EscapeDataString(id)}";
            var export = await client.GetFromJsonAsync<JsonElement>($"{path}/export");
            Assert.Equal(id, export.GetProperty("customerId").GetString());
            var erasure = await ingestion.SendAsync($"{path}/erase", "", Scopes.Admin);
            Assert.Equal(1, erasure.Body.GetProperty("events").GetInt32());
            using var after = await client.GetAsync($"{path}/export");
            Assert.Equal(HttpStatusCode.NotFound, after.StatusCode);
        }
    }

    [Fact]
    public async Task A_product_with_a_comma_can_be_in_the_cart()
    {
        await using var host = await RecommendationHost.StartAsync();
        await host.SendCatalogueAsync(RecommendationHost.Product("tea, 0,5 kg"), RecommendationHost.Product("cup"));
        using var client = host.Service.CreateClient(Scopes.Read);

        var response = await client.GetFromJsonAsync<JsonElement>(
            "/v1/recommendations?placement=cart&cart=cup,tea%2C%200%2C5%20kg,unknown");

        Assert.Equal("cart=unknown", Assert.Single(response.GetProperty("ignored").EnumerateArray()).GetString());
    }

    [Fact]
    public async Task Planners_delete_promotions_and_suppliers_and_open_products()
    {
        await using var shop = await RunningForecasting.StartAsync();
        using var client = shop.Service.CreateClient(Scopes.Admin);
        foreach (var id in RouteTests.Ids)
        {
            await PutAndDeleteAsync("suppliers", id, $"supplier,name\n\"{id}\",Acme");
            await PutAndDeleteAsync(
                "promotions", id, $"id,discount,firstDay,lastDay\n\"{id}\",0.2,2026-12-01,2026-12-02");
        }

        const string Product = "th\u00E9/1%2F2 ?#";
        await shop.SellAsync(Product, days: 30, unitsOn: _ => 3);
        await shop.ForecastAsync(Uri.EscapeDataString(Product), _ => true);
        await shop.ReadAsync<JsonElement>($"/v1/products/{Uri.EscapeDataString("the\u0301/1%2F2 ?#")}/forecast");

        async Task PutAndDeleteAsync(string kind, string id, string csv)
        {
            using var file = new StringContent(csv, Encoding.UTF8, "text/csv");
            using var put = await client.PutAsync($"/v1/{kind}", file);
            using var deleted = await client.DeleteAsync($"/v1/{kind}/{Uri.EscapeDataString(id)}");
            Assert.True(deleted.IsSuccessStatusCode, $"{kind}, {id}: {await put.Content.ReadAsStringAsync()}");
        }
    }
}

public sealed class SpecialIdProfileTests(ConsoleFixture console, Backends backends)
    : ProfilingFixture(backends), IClassFixture<ConsoleFixture>
{
    [Fact]
    public async Task The_client_finds_each_customer_and_a_sign_in_returns_to_their_page()
    {
        var yesterday = TimeProvider.System.GetUtcNow().AddDays(-1);
        foreach (var (n, id) in RouteTests.Ids.Index())
        {
            await PublishAsync(ShopMessages.Order($"o{n}", id, yesterday, pounds: n + 1));
        }

        await Eventually.BeTrueAsync(async () => await CountAsync("profiles") == RouteTests.Ids.Length);
        await using var host = await console.StartAsync(
            new Dictionary<string, string?> { ["Services:Profiling"] = Service.Address.ToString() });
        using var reader = Service.CreateClient(Scopes.Read);
        using var stranger = host.CreateClient();
        foreach (var id in RouteTests.Ids)
        {
            var escaped = Uri.EscapeDataString(id);
            Assert.Equal(id, (await new CustomerClient(reader).GetProfileAsync(id)).CustomerId);

            using var login = await stranger.GetAsync($"/customers/{escaped}");
            var returnUrl = Uri.UnescapeDataString(login.RequestMessage!.RequestUri!.Query["?returnUrl=".Length..]);
            Assert.Equal(id, Uri.UnescapeDataString(returnUrl["/customers/".Length..]));
        }
    }
}
