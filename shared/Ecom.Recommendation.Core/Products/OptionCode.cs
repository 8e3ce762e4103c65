using System.Buffers;

namespace Ecom.Recommendation.Products;

/// <summary>Hashes an option or attribute of the form "name:value". The lowest bit marks a size.</summary>
internal static class OptionCode
{
    private const int MaxCodes = 64;

    private static readonly SearchValues<string> _sizeNames = SearchValues.Create(
        ["size", "größe", "grösse", "groesse", "taille", "pointure", "talla", "taglia", "maat", "tamanho", "storlek",
            "størrelse", "rozmiar", "waist", "beden", "размер", "尺码", "尺碼", "尺寸", "码数", "碼數", "鞋码", "鞋碼",
            "号型", "大小", "腰围", "腰圍", "身高", "サイズ", "사이즈", "ขนาด", "ไซส์", "ไซซ์"],
        StringComparison.OrdinalIgnoreCase);

    public static int From(string option) =>
        (option.GetHashCode(StringComparison.OrdinalIgnoreCase) << 1)
        | (IsSizeName(option.AsSpan(0, option.IndexOf(':') + 1)) ? 1 : 0);

    /// <summary>Returns a limited number of codes: sizes first, and then from the end, where the options are.</summary>
    public static int[] FromAll(string[] attributes) =>
        [.. attributes.Select(From).Reverse().OrderByDescending(IsSize).Take(MaxCodes)];

    public static bool IsSizeName(ReadOnlySpan<char> name) => name.ContainsAny(_sizeNames);

    public static bool IsSize(int code) => (code & 1) != 0;
}
