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
    private const string Prefix = "whsec_";
    private const int Bytes = 32;

    private readonly byte[] _key = HKDF.DeriveKey(
        HashAlgorithmName.SHA256,
        Convert.FromBase64String(privacy.Value.HashKey),
        Bytes,
        info: Encoding.UTF8.GetBytes($"ecom {service.Name} webhook secrets"));

    public static string Generate() => Prefix + Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(Bytes));

    public byte[] Encrypt(string secret)
    {
        var clear = Encoding.UTF8.GetBytes(secret);
        var nonce = RandomNumberGenerator.GetBytes(AesGcm.NonceByteSizes.MaxSize);
        var cipher = new byte[clear.Length];
        var tag = new byte[AesGcm.TagByteSizes.MaxSize];
        using var aes = new AesGcm(_key, tag.Length);
        aes.Encrypt(nonce, clear, cipher, tag);
        return [.. nonce, .. tag, .. cipher];
    }

    /// <exception cref="CryptographicException">The data was modified or encrypted with another key.</exception>
    public string Decrypt(byte[] stored)
    {
        var (nonce, tag) = (AesGcm.NonceByteSizes.MaxSize, AesGcm.TagByteSizes.MaxSize);
        var clear = new byte[stored.Length - nonce - tag];
        using var aes = new AesGcm(_key, tag);
        aes.Decrypt(stored.AsSpan(0, nonce), stored.AsSpan(nonce + tag), stored.AsSpan(nonce, tag), clear);
        return Encoding.UTF8.GetString(clear);
    }
}
