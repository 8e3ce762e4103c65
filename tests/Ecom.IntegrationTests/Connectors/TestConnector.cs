using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Connectors;

/// <summary>A connector between a mock and an ingestion service, used through the API.</summary>
/// <param name="admin">A client of ingestion with an admin key.</param>
/// <param name="mock">The vendor.</param>
/// <param name="id">The connector's id.</param>
public sealed class TestConnector(HttpClient admin, VendorMock mock, string id)
{
    /// <summary>The setting that ingestion needs to reach a mock.</summary>
    public const string AllowLoopback = "Ingestion:Connectors:Network:AllowLoopback";

    private static readonly HttpClient _withoutKey = new();

    public string Id => id;

    public string Path => $"/v1/connectors/{id}";

    /// <summary>Creates a connector that only receives webhooks until <see cref="PullAsync"/> is called.</summary>
    public static async Task<TestConnector> CreateAsync(HttpClient admin, VendorMock mock)
    {
        var connectorId = $"{mock.Vendor}-{Guid.NewGuid().ToString("N")[..8]}";
        await ReadAsync(admin.PostAsJsonAsync("/v1/connectors", new { connectorId, mock.Vendor, mock.WebhookSecret }));
        return new TestConnector(admin, mock, connectorId);
    }

    public Task<JsonNode> GetAsync(string path = "") => ReadAsync(admin.GetAsync(Path + path));

    public Task<JsonNode> PostAsync(string path, object? body = null) =>
        ReadAsync(admin.PostAsJsonAsync(Path + path, body ?? new { }));

    public Task<JsonNode> ChangeAsync(object change) => ReadAsync(admin.PatchAsJsonAsync(Path, change));

    /// <summary>Sends a webhook, which must be acknowledged.</summary>
    public async Task SendAsync(string topic, JsonNode item) =>
        Assert.Equal(HttpStatusCode.OK, (await SendAsync(mock.CreateWebhook(topic, item))).Status);

    public async Task<(HttpStatusCode Status, string Body)> SendAsync(SignedWebhook webhook)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(admin.BaseAddress!, $"{Path}/webhook"));
        request.Content = new StringContent(webhook.Body, Encoding.UTF8, "application/json");
        foreach (var (name, value) in webhook.Headers)
        {
            request.Headers.Add(name, value);
        }

        using var response = await _withoutKey.SendAsync(request);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    /// <summary>Enters the mock's credentials, which starts a pull. The first pull loads all history.</summary>
    /// <returns>The connector after everything has been processed.</returns>
    public async Task<JsonNode> PullAsync()
    {
        await ChangeAsync(new { mock.Url, mock.ApiKey, mock.ApiSecret });
        var connector = await WaitAsync();
        Assert.Null((string?)connector["pull"]!["error"]);
        return connector;
    }

    /// <summary>Waits until no pull is running and no delivery is pending, and returns the connector.</summary>
    public Task<JsonNode> WaitAsync() => Eventually.ReadAsync(
        () => GetAsync(), one => (int)one["pending"]! == 0 && (bool?)one["pull"]?["running"] != true, 180);

    private static async Task<JsonNode> ReadAsync(Task<HttpResponseMessage> request)
    {
        using var response = await request;
        var body = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, body);
        return JsonNode.Parse(body)!;
    }
}
