using System.Collections.Frozen;

namespace Ecom.Shops.Tables;

/// <summary>ISO 3166 countries by code or by English name.</summary>
public static class Countries
{
    private static readonly FrozenDictionary<string, string> _codes = EmbeddedTable.Lines(
        typeof(Countries).Assembly, "countries.txt")
        .SelectMany(line => line[3..].Split('|').Append(line[..2]).Select(name => (Name: name, Code: line[..2])))
        .ToFrozenDictionary(row => row.Name, row => row.Code, StringComparer.OrdinalIgnoreCase);

    /// <summary>The English name of each country, by its two-letter code.</summary>
    public static IReadOnlyDictionary<string, string> Names => field ??= EmbeddedTable
        .Lines(typeof(Countries).Assembly, "countries.txt")
        .ToDictionary(line => line[..2], line => line[3..].Split('|')[0]);

    /// <summary>Returns the two-letter code, or null if the text is not a known country.</summary>
    /// <param name="text">A clean text, in any letter case.</param>
    public static string? Code(string? text) =>
        text is not null && _codes.TryGetValue(text, out var code) ? code : null;
}
