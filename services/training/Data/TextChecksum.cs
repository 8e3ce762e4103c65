using System.Security.Cryptography;
using System.Text;

namespace Ecom.Training.Data;

/// <summary>Computes the SHA-256 checksum of rows that are written as text.</summary>
internal static class TextChecksum
{
    public static string Compute<T>(IEnumerable<T> rows, Func<T, FormattableString> format)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var row in rows)
        {
            hash.AppendData(Encoding.UTF8.GetBytes(FormattableString.Invariant(format(row))));
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
