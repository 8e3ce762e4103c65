using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Ecom.Webhooks;

/// <summary>Signs deliveries so that a receiver can verify their origin and age.</summary>
internal static class WebhookSignature
{
    public const string Header = "X-Ecom-Signature";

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

    /// <summary>
    /// Computes the header <c>webhook-signature</c> of Standard Webhooks: the HMAC-SHA256 of "id.timestamp.body" with
    /// each valid secret. The key is the secret after its prefix, decoded as base64.
    /// </summary>
    public static string ComputeStandard(IEnumerable<string> secrets, string id, string timestamp, string body)
    {
        var signed = Encoding.UTF8.GetBytes($"{id}.{timestamp}.{body}");
        return string.Join(' ', secrets
            .Select(secret => Convert.FromBase64String(secret[WebhookSecrets.Prefix.Length..]))
            .Select(key => $"v1,{Convert.ToBase64String(HMACSHA256.HashData(key, signed))}"));
    }
}
