using Ecom.Shops.Cleaning;

namespace Ecom.Hosting.Http;

/// <summary>Parses comma-separated ids, which may themselves contain commas.</summary>
public static class IdList
{
    // No route accepts a longer list, so longer lists are not searched for known ids.
    private const int MaxParts = 500;

    /// <summary>Splits at every comma that is not part of a known id. The longest known id wins.</summary>
    public static IEnumerable<string> Split(string list, Func<string, bool>? isKnown)
    {
        var parts = list.Split(',');
        for (var next = 0; next < parts.Length;)
        {
            var id = parts[next++];
            var joined = id;
            for (var last = next; last < parts.Length && parts.Length <= MaxParts; last++)
            {
                joined += $",{parts[last]}";
                if (joined.Length > CleanText.MaxIdLength)
                {
                    break;
                }

                if (isKnown?.Invoke(joined.Trim()) == true)
                {
                    (id, next) = (joined, last + 1);
                }
            }

            if (CleanText.Clean(id) is { } clean)
            {
                yield return clean;
            }
        }
    }
}
