using System.Text.RegularExpressions;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Cards;

/// <summary>Derives the translations of a group's name from those of a variant.</summary>
internal static partial class GroupNames
{
    /// <summary>Returns the group's own translations, or else those that can be derived.</summary>
    public static IReadOnlyDictionary<string, string> Translate(
        string? groupName, IReadOnlyDictionary<string, string>? own, CatalogueProduct? variant)
    {
        if (own is { Count: > 0 })
        {
            return own;
        }

        var names = new Dictionary<string, string>();
        if (groupName is not null && variant?.Name.StartsWith(groupName, StringComparison.OrdinalIgnoreCase) is true)
        {
            foreach (var (language, name) in ProductDetails.Read(variant).Names?.AsEnumerable() ?? [])
            {
                if (RemoveOptions(name, variant.Name[groupName.Length..]) is { Length: > 0 } derived)
                {
                    names[language] = derived;
                }
            }
        }

        return names;
    }

    /// <summary>Returns "Hemd" for "Hemd, blau, M" and ", blue, M", or null if the name is built differently.</summary>
    public static string? RemoveOptions(string translation, string options)
    {
        if (translation.EndsWith(options, StringComparison.Ordinal))
        {
            return translation[..^options.Length];
        }

        var separator = Separator().Match(options).Value;
        var parts = translation.Split(separator);
        var count = parts.Length - options.AsSpan().Count(separator);
        return separator.Length > 0 && count > 0 ? string.Join(separator, parts[..count]) : null;
    }

    [GeneratedRegex(@"^( ?[\p{P}|] | [(\[])")]
    private static partial Regex Separator();
}
