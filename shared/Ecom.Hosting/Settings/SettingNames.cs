using System.Collections;
using F23.StringSimilarity;

namespace Ecom;

/// <summary>Finds the setting that a name was probably meant to be.</summary>
/// <remarks>The command compiles this file too, so it must not depend on any other.</remarks>
internal static class SettingNames
{
    /// <summary>Returns the path among the properties of an options class that is nearest to a given one.</summary>
    public static IEnumerable<string> FindNearest(Type type, string[] path)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        var rest = path is [] ? [] : path[1..];
        if (type != typeof(string) && type.IsAssignableTo(typeof(IEnumerable)))
        {
            // Lists are indexed by position, and dictionaries by any key.
            var item = type.GetElementType() ?? type.GetGenericArguments()[^1];
            return [path.FirstOrDefault("0"), .. FindNearest(item, rest)];
        }

        if (type.Namespace?.StartsWith("Ecom", StringComparison.Ordinal) != true || type.IsEnum)
        {
            return [];
        }

        var nearest = type.GetProperties().Where(property => property.CanWrite)
            .MinBy(property => GetDistance(property.Name, path.FirstOrDefault("")))!;
        return [nearest.Name, .. FindNearest(nearest.PropertyType, rest)];
    }

    /// <summary>Returns the number of letters by which two names differ, whatever their case.</summary>
    public static double GetDistance(string one, string other) =>
        new Levenshtein().Distance(one.ToUpperInvariant(), other.ToUpperInvariant());
}
