using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Ecom.Cli.Demo;

/// <summary>Creates a connector without API access, and sends it webhooks as Shopify would.</summary>
/// <param name="admin">A client with an admin key.</param>
/// <param name="ingestion">The address of ingestion.</param>
/// <param name="connectorId">The name of the connector.</param>
internal sealed class SampleShopify(HttpClient admin, Uri ingestion, string connectorId)
{
    private readonly string _secret = RandomNumberGenerator.GetHexString(40);

    public Uri Url { get; } = new(ingestion, $"v1/connectors/{connectorId}");

    /// <summary>Creates the connector, replacing one with the same name.</summary>
    public async Task CreateAsync(CancellationToken cancellation)
    {
        using var deleted = await admin.DeleteAsync(Url, cancellation);
        var connector = new { connectorId, vendor = "shopify", webhookSecret = _secret };
        using var created = await admin.PostAsJsonAsync(new Uri(ingestion, "v1/connectors"), connector, cancellation);
        created.EnsureSuccessStatusCode();
    }

    /// <summary>Returns whether the webhook was acknowledged.</summary>
    public async Task<bool> SendAsync(string topic, object item, CancellationToken cancellation)
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(item);
        var signature = Convert.ToBase64String(HMACSHA256.HashData(Encoding.UTF8.GetBytes(_secret), body));
        using var request = new HttpRequestMessage(HttpMethod.Post, $"{Url}/webhook")
        {
            Headers = { { "X-Shopify-Topic", topic }, { "X-Shopify-Hmac-Sha256", signature } },
            Content = new ByteArrayContent(body),
        };
        using var response = await admin.SendAsync(request, cancellation);
        return response.IsSuccessStatusCode;
    }

    /// <summary>Returns an order with three lines. Its note brings it to about 8 KB.</summary>
    public object CreateOrder(long number, DateTimeOffset at, string currency, bool test) => new
    {
        id = number,
        name = $"{connectorId}-{number}",
        created_at = at,
        updated_at = at,
        financial_status = "paid",
        currency,
        test,
        email = $"{connectorId}-{number % 500}@shop.example",
        total_price = "30",
        note = new string('x', 7_500),
        line_items = Enumerable.Range(1, 3)
            .Select(id => new { id, sku = $"sample-{(number + id) % 50}", quantity = 1, price = "10" }),
    };
}
