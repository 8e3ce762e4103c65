using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Ecom.Webhooks;

/// <summary>Signs and sends a delivery.</summary>
internal sealed class WebhookSender(WebhookOptions options, WebhookSecrets keys, TimeProvider clock) : IDisposable
{
    private readonly WebhookClient _client = new(options, clock);

    public async Task<Attempt> SendAsync(DueDelivery delivery, CancellationToken cancellation)
    {
        try
        {
            using var request = CreateRequest(delivery);
            return await _client.SendAsync(request, null, cancellation);
        }
        catch (CryptographicException)
        {
            return new Attempt(
                false, null, "Its secret cannot be read: Privacy:HashKey has changed. Rotate the webhook's secret.");
        }
    }

    public void Dispose() => _client.Dispose();

    private HttpRequestMessage CreateRequest(DueDelivery delivery)
    {
        var now = clock.GetUtcNow();
        var body = JsonSerializer.Serialize(
            new
            {
                id = delivery.EventId,
                position = delivery.Position,
                kind = delivery.Kind,
                version = delivery.Version,
                at = delivery.At,
                data = JsonNode.Parse(delivery.Body),
            },
            JsonSerializerOptions.Web);
        List<string> secrets = [keys.Decrypt(delivery.Secret)];
        if (delivery.PreviousSecret is { } previous && delivery.PreviousUntil > now)
        {
            secrets.Add(keys.Decrypt(previous));
        }

        var request = new HttpRequestMessage(HttpMethod.Post, delivery.Url)
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
        };
        WebhookSignature.Sign(request, secrets, delivery.DeliveryId, delivery.Kind, now, body);
        return request;
    }
}
