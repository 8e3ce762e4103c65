using System.Text.Json.Nodes;
using Ecom.Hosting.Keys;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Gives each test its own placement of five products, and removes it with its rules afterwards.</summary>
public abstract class MerchandisingTest(DemoShop shop) : IAsyncLifetime
{
    protected const string Service = "recommendation";

    protected DemoShop Shop => shop;

    protected ShopApi Api => shop.As(Roles.Merchandiser);

    protected string Placement { get; } = DemoShop.NewId("shelf");

    public Task InitializeAsync() =>
        Api.PutAsync(Service, $"/v1/placements/{Placement}", new { sources = new[] { "popular" }, count = 5 });

    public async Task DisposeAsync()
    {
        var active = (await Api.GetAsync(Service, "/v1/rules")).AsArray().Where(rule =>
            (string?)rule!["state"] == "active"
            && rule["plan"]!["placements"]!.AsArray().GetValues<string>().Contains(Placement));
        foreach (var rule in active)
        {
            await Api.PostAsync(Service, $"/v1/rules/{rule!["number"]}/retire");
        }

        (await Api.SendAsync(HttpMethod.Delete, Service, $"/v1/placements/{Placement}")).Dispose();
    }

    /// <summary>Returns the placement's products. Afterwards, the service serves every change made so far.</summary>
    protected async Task<JsonArray> PreviewAsync()
    {
        var preview = await Api.PostAsync(Service, $"/v1/recommendations/preview?placement={Placement}", new { });
        return preview["items"]!.AsArray();
    }

    protected Task<JsonNode> ServeAsync(string query = "") =>
        shop.WithKey("storefront").GetAsync(Service, $"/v1/recommendations?placement={Placement}&{query}");
}
