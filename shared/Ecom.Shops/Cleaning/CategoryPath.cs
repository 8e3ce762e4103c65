using System.Diagnostics.CodeAnalysis;

namespace Ecom.Shops.Cleaning;

/// <summary>Cleans and compares category paths such as "Home / Lights". Comparisons ignore case.</summary>
public static class CategoryPath
{
    private const string Separator = " / ";
    private static readonly char[] _separators = ['/', '>'];

    /// <summary>Rewrites "Home>Lights" as "Home / Lights". Returns null if the text has only separators.</summary>
    public static string? Clean(string? category)
    {
        if (category is null || category.AsSpan().IndexOfAny('/', '>') < 0)
        {
            return category;
        }

        var path = string.Join(Separator, category.Split(
            _separators, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));
        return path.Length == 0 ? null : path;
    }

    /// <summary>Cleans a category that selects products. It never becomes null, which would select them all.</summary>
    [return: NotNullIfNotNull(nameof(category))]
    public static string? CleanFilter(string? category) => Clean(category) ?? category;

    /// <summary>Returns "Home" and "Home / Lights" for "Home / Lights", and nothing for an empty path.</summary>
    public static string[] Unfold(string path)
    {
        var levels = path.Split(Separator, StringSplitOptions.RemoveEmptyEntries);
        return [.. levels.Select((_, last) => string.Join(Separator, levels[..(last + 1)]))];
    }

    /// <summary>Returns "Lights" for "Home / Lights".</summary>
    public static string GetName(string path) => path.Split(Separator)[^1];

    /// <summary>Returns whether a path is a category or lies below it: "Home / Lights" is within "home".</summary>
    public static bool IsWithin(string? path, string category) => path is not null && StartsWithLevels(path, category);

    /// <summary>Returns whether a path is within at least one of the categories.</summary>
    public static bool IsWithinAny(string? path, IReadOnlyList<string> categories)
    {
        // This runs for each candidate of a recommendation, so it allocates no enumerator.
        for (var at = 0; at < categories.Count; at++)
        {
            if (IsWithin(path, categories[at]))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Like <see cref="IsWithin"/>, but the category may omit upper levels, as "Lights" does.</summary>
    public static bool ContainsLevels(ReadOnlySpan<char> path, string category)
    {
        foreach (var level in path.Split(Separator))
        {
            if (StartsWithLevels(path[level.Start..], category))
            {
                return true;
            }
        }

        return false;
    }

    private static bool StartsWithLevels(ReadOnlySpan<char> path, string levels) =>
        path.StartsWith(levels, StringComparison.OrdinalIgnoreCase)
        && (path.Length == levels.Length || path[levels.Length..].TrimStart().StartsWith('/'));
}
