using System.Net;
using System.Text.Json;
using Ecom.Client;
using Ecom.Contracts.Customers;
using Ecom.IntegrationTests.Recommendation;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Tests next-product offers with the real recommendation service.</summary>
public sealed class NextProductTests(Backends backends) : ProfilingFixture(backends)
{
    private RecommendationHost? _recommendation;

    [Fact]
    public async Task Profiles_and_exported_audiences_say_what_to_offer_next()
    {
        var recommendation = _recommendation!;
        await recommendation.SendCatalogueAsync(
            RecommendationHost.Product("tea"), RecommendationHost.Product("cup"));
        await recommendation.PublishAsync(RecommendationHost.Order("ann", null, Now, ("tea", 1)));
        await recommendation.QueryAsync(
            "placement=email&customerId=ann&preview=true", response => response.Products is ["cup"]);
        await PublishAsync(ConsentChange("ann", "marketing", granted: true));
        await PublishAsync(ConsentChange("bob", "profiling", granted: false));
        await SettleAsync();
        using var client = Service.CreateClient("admin");

        // A profile omits the products if they take more than two seconds.
        var profile = await Eventually.ReadAsync(
            () => ReadAsync(client, "ann", "?nextProducts=3"),
            read => read.GetProperty("nextProducts").ValueKind != JsonValueKind.Null);
        var next = Assert.Single(profile.GetProperty("nextProducts").EnumerateArray());
        Assert.Equal("cup", next.GetProperty("productId").GetString());
        Assert.False(next.TryGetProperty("recommendationId", out _));
        var offered = await Eventually.ReadAsync(
            () => new CustomerClient(client).GetNextProductsAsync("ann"), products => products is not null);
        Assert.Equal("cup", Assert.Single(offered!).ProductId);
        Assert.False((await ReadAsync(client, "ann", "")).TryGetProperty("nextProducts", out _));
        Assert.False(await HasProductsAsync(client, "bob"));
        using var rejected = await client.GetAsync("/v1/customers/ann/profile?nextProducts=11");
        Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);

        using var saved = await client.PostAsJsonAsync(
            "/v1/audiences", new { name = "All", purpose = "marketing", condition = "orders >= 0" });
        saved.EnsureSuccessStatusCode();
        var export = $"{saved.Headers.Location}/export?nextProduct=true";
        await SettleAsync();
        Assert.Equal(1, await CountAsync("audience_members"));
        var line = (await client.GetStringAsync(export)).Split("\r\n")[1];
        Assert.Contains(",cup,Product cup,", line, StringComparison.Ordinal);

        // An export counts as a served recommendation, and a profile view does not.
        await recommendation.SettleAsync();
        var letters = await recommendation.Ops.GetFromJsonAsync<JsonElement[]>(
            "/v1/metrics/placements?placement=email");
        Assert.Equal(1, Assert.Single(letters!).GetProperty("answers").GetInt64());

        await recommendation.StopAsync();
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await client.GetAsync(export)).StatusCode);
        Assert.False(await HasProductsAsync(client, "ann"));
    }

    protected override async Task<string> StartRecommendationAsync()
    {
        _recommendation = await RecommendationHost.StartAsync();
        return _recommendation.Service.Address.ToString();
    }

    private static CustomerIdentified ConsentChange(string customer, string purpose, bool granted) =>
        Identified(customer, null, Now) with
        {
            Consents = [new Consent { Purpose = purpose, Granted = granted, At = Now }],
        };

    private static async Task<bool> HasProductsAsync(HttpClient client, string customer) =>
        (await ReadAsync(client, customer, "?nextProducts=1")).GetProperty("nextProducts").ValueKind
            != JsonValueKind.Null;

    private static Task<JsonElement> ReadAsync(HttpClient client, string customer, string query) =>
        client.GetFromJsonAsync<JsonElement>($"/v1/customers/{customer}/profile{query}");
}
