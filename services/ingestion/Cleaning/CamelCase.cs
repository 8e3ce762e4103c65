using System.Collections.Concurrent;
using System.Globalization;

namespace Ecom.Ingestion.Cleaning;

/// <summary>Converts field names from snake case to camel case, such as "order_id" to "orderId".</summary>
internal static class CamelCase
{
    // The cache is bounded, because only names that the service itself looks up are converted.
    private static readonly ConcurrentDictionary<string, string> _known = new(StringComparer.Ordinal);

    public static string From(string name) => _known.GetOrAdd(name, static name =>
    {
        var words = name.Split('_', StringSplitOptions.RemoveEmptyEntries);
        return words[0] + string.Concat(
            words.Skip(1).Select(word => char.ToUpper(word[0], CultureInfo.InvariantCulture) + word[1..]));
    });
}
