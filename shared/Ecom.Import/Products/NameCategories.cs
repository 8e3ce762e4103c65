namespace Ecom.Import.Products;

/// <summary>
/// Infers categories from upper-case product names as wholesalers write them: "LUNCH BAG RED" is a bag.
/// </summary>
public static class NameCategories
{
    // The minimum number of names that a head noun needs to become a category.
    private const int MinCategorySize = 12;

    private static readonly HashSet<string> _qualifiers = new(StringComparer.Ordinal)
    {
        "Amethyst", "And", "Antique", "Assorted", "Black", "Blue", "Brown", "Christmas", "Colour", "Cream", "Crystal",
        "Design", "For", "Gold", "Green", "Ivory", "Jumbo", "Large", "Lilac", "London", "Medium", "Natural", "Orange",
        "Paisley", "Pink", "Polkadot", "Purple", "Red", "Retrospot", "Rose", "Set", "Silver", "Small", "Spot", "The",
        "Turquoise", "Vintage", "White", "With", "Yellow",
    };

    /// <returns>A function that returns the category of a name, or null if it has none.</returns>
    public static Func<string?, string?> Create(IEnumerable<string?> names)
    {
        var categories = names
            .Select(name => Nouns(name).FirstOrDefault())
            .OfType<string>()
            .CountBy(noun => noun, StringComparer.Ordinal)
            .Where(noun => noun.Value >= MinCategorySize)
            .Select(noun => noun.Key)
            .ToHashSet();
        return name => Nouns(name).FirstOrDefault(categories.Contains);
    }

    // English puts the head noun last, but such shops append colour, size and pattern.
    private static IEnumerable<string> Nouns(string? name) =>
        name is null || name.Any(char.IsLower) ? [] : name
            .Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Reverse()
            .Where(word => word.Length >= 3 && word.All(char.IsAsciiLetter))
            .Select(Singular)
            .Where(word => !_qualifiers.Contains(word));

    private static string Singular(string word)
    {
        var lower = word.ToLowerInvariant();
        var stem = lower switch
        {
            [.., 'x' or 'h', 'e', 's'] => lower[..^2],
            [.., 's', 's'] or [.., 'u', 's'] or "christmas" => lower,
            [.., 's'] => lower[..^1],
            _ => lower,
        };
        return char.ToUpperInvariant(stem[0]) + stem[1..];
    }
}
