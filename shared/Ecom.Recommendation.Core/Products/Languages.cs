using System.Text.RegularExpressions;

namespace Ecom.Recommendation.Products;

/// <summary>Compares language tags, such as de-CH.</summary>
internal static partial class Languages
{
    /// <summary>Rewrites "de_CH" as "de-ch".</summary>
    public static string Normalise(string tag) => tag.Trim().Replace('_', '-').ToLowerInvariant();

    public static bool IsValid(string tag) => TagPattern().IsMatch(tag);

    /// <summary>Returns "de" for "de-ch", and null for "de".</summary>
    public static string? GetFallback(string tag) => tag.LastIndexOf('-') is > 0 and var end ? tag[..end] : null;

    /// <summary>Returns "de" for both "de-ch" and "de".</summary>
    public static ReadOnlySpan<char> GetPrimary(ReadOnlySpan<char> tag) =>
        tag.IndexOf('-') is > 0 and var end ? tag[..end] : tag;

    /// <summary>
    /// Returns the value for a normalised tag, its nearest fallback or another region of its language, or else null.
    /// </summary>
    public static T? Find<T>((string Tag, T Value)[] values, string? wanted)
        where T : class
    {
        (int Length, T? Value) best = default;
        foreach (var (tag, value) in values)
        {
            if (tag.Length > best.Length && wanted.AsSpan().StartsWith(tag)
                && (wanted!.Length == tag.Length || wanted[tag.Length] == '-'))
            {
                best = (tag.Length, value);
            }
            else if (best.Value is null && GetPrimary(tag).SequenceEqual(GetPrimary(wanted)))
            {
                best.Value = value;
            }
        }

        return best.Value;
    }

    [GeneratedRegex(@"^[a-zA-Z]{2,8}([-_][a-zA-Z0-9]{1,8}){0,3}\z")]
    private static partial Regex TagPattern();
}
