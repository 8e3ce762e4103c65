using System.Text.RegularExpressions;

namespace Ecom.Hosting.Keys;

/// <summary>
/// The origins that may use a key: "https://shop.example", "https://*.shop.example" for all subdomains, or
/// "http://localhost:*" for any port.
/// </summary>
internal sealed partial class Origins
{
    private readonly Regex _allowed;

    /// <param name="allowed">The origins as written in the key file.</param>
    /// <param name="onInvalid">Called for each invalid origin. An invalid origin matches nothing.</param>
    public Origins(IEnumerable<string> allowed, Action<string> onInvalid)
    {
        var patterns = new List<string>();
        foreach (var entry in allowed)
        {
            var origin = entry.Trim().TrimEnd('/');
            if (OriginPattern().IsMatch(origin))
            {
                patterns.Add(Regex.Escape(origin)
                    .Replace(@"://\*\.", @"://([a-z0-9-]+\.)+", StringComparison.Ordinal)
                    .Replace(@":\*", "(:[0-9]+)?", StringComparison.Ordinal));
            }
            else
            {
                onInvalid(entry);
            }
        }

        _allowed = new Regex(
            $@"^({string.Join('|', patterns.DefaultIfEmpty("(?!)"))})\z",
            RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);
    }

    /// <summary>Returns whether the origin that a browser sent may use the key.</summary>
    public bool Allow(string origin) => _allowed.IsMatch(origin);

    [GeneratedRegex(
        @"^[a-z][a-z0-9+.-]*://(\*\.)?([a-z0-9.-]+|\[[0-9a-f:]+\])(:([0-9]{1,5}|\*))?\z", RegexOptions.IgnoreCase)]
    private static partial Regex OriginPattern();
}
