using System.Security.Cryptography;
using System.Text;
using Ecom.Hosting;
using Ecom.Shops.Privacy;
using Microsoft.Extensions.Options;

namespace Ecom.Webhooks;

/// <summary>
/// Generates secrets and encrypts them for storage with AES-256-GCM, using a key derived from <c>Privacy:HashKey</c>. A
/// copy of the database is therefore not enough to sign deliveries.
/// </summary>
internal sealed class WebhookSecrets(IOptions<PrivacyOptions> privacy, ServiceIdentity service)
{
    public const string Prefix = "whsec_";

    private const int Bytes = 32;

    private readonly DataCipher _cipher = new(privacy.Value, $"ecom {service.Name} webhook secrets");

    // The 64 digits are also valid base64, as Standard Webhooks requires.
    public static string Generate() => Prefix + Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(Bytes));

    public byte[] Encrypt(string secret) => _cipher.Encrypt(Encoding.UTF8.GetBytes(secret));

    /// <exception cref="CryptographicException">The data was modified or encrypted with another key.</exception>
    public string Decrypt(byte[] stored) => Encoding.UTF8.GetString(_cipher.Decrypt(stored));
}
