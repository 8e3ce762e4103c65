using System.Security.Cryptography;
using Ecom.Shops.Privacy;

namespace Ecom.Ingestion.Customers;

/// <summary>Reads stored data that may have been encrypted with another <c>Privacy:HashKey</c>.</summary>
internal static class DataCipherExtensions
{
    /// <summary>Returns the clear bytes, or null if this key cannot decrypt them.</summary>
    public static byte[]? TryDecrypt(this DataCipher cipher, byte[] stored)
    {
        try
        {
            return cipher.Decrypt(stored);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
