using System.Buffers;

namespace Ecom.Recommendation.Products;

/// <summary>Hashes an option or attribute of the form "name:value". The lowest bit marks a size.</summary>
internal static class OptionCode
{
    private static readonly SearchValues<string> _sizeNames = SearchValues.Create(
        ["size", "größe", "grösse", "groesse", "taille", "pointure", "talla", "taglia", "maat", "tamanho", "storlek",
            "størrelse", "rozmiar", "waist"],
        StringComparison.OrdinalIgnoreCase);

    public static int From(string option) =>
        (option.GetHashCode(StringComparison.OrdinalIgnoreCase) << 1)
        | (option.AsSpan(0, option.IndexOf(':') + 1).ContainsAny(_sizeNames) ? 1 : 0);

    public static bool IsSize(int code) => (code & 1) != 0;
}
