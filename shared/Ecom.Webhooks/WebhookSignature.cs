using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using StandardWebhooks;

namespace Ecom.Webhooks;

/// <summary>Signs deliveries so that a receiver can verify their origin and age.</summary>
public static class WebhookSignature
{
    internal const string Header = "X-Ecom-Signature";

    /// <summary>Generates a signing secret.</summary>
    public static string GenerateSecret() => WebhookSecrets.Generate();

    /// <summary>Adds the headers that identify and sign a delivery with the given body.</summary>
    public static void Sign(
        HttpRequestMessage request, IReadOnlyList<string> secrets, Guid id, string kind, DateTimeOffset at, string body)
    {
        var timestamp = at.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        request.Headers.Add("webhook-id", $"{id}");
        request.Headers.Add("webhook-timestamp", timestamp);
        request.Headers.Add(
            "webhook-signature",
            string.Join(' ', secrets.Select(secret => new StandardWebhook(secret).Sign($"{id}", at, body))));
        request.Headers.Add(Header, Compute(secrets, at, body));
        request.Headers.Add("X-Ecom-Delivery", $"{id}");
        request.Headers.Add("X-Ecom-Event", kind);
    }

    /// <summary>Computes the HMAC-SHA256 of "timestamp.body" with each valid secret: <c>t=…,v1=…[,v1=…]</c>.</summary>
    /// <param name="secrets">
    /// The secrets as returned to the client. The UTF-8 bytes of the entire text are the key.
    /// </param>
    /// <param name="at">The time of sending, which lets the receiver reject old deliveries.</param>
    /// <param name="body">The exact request body.</param>
    public static string Compute(IEnumerable<string> secrets, DateTimeOffset at, string body)
    {
        var seconds = at.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        var signed = Encoding.UTF8.GetBytes($"{seconds}.{body}");
        var signatures = secrets.Select(secret =>
            $",v1={Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), signed))}");
        return $"t={seconds}{string.Concat(signatures)}";
    }
}
