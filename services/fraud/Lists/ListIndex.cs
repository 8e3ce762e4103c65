using System.Collections.Frozen;
using Ecom.Fraud.Decisions;
using Ecom.Shops.Cleaning;

namespace Ecom.Fraud.Lists;

/// <summary>An immutable in-memory index of the lists that contain each value.</summary>
internal sealed class ListIndex
{
    private const int MinBinDigits = 6;

    private readonly FrozenDictionary<string, Listing[]> _byValue;

    private ListIndex(FrozenDictionary<string, Listing[]> byValue) => _byValue = byValue;

    public static ListIndex Create(IEnumerable<ListedValue> values) => new(values
        .GroupBy(value => value.Normalized, StringComparer.Ordinal)
        .ToFrozenDictionary(
            group => group.Key,
            group => group.Select(value => new Listing(value.List, value.ExpiresAt))
                .OrderBy(listing => listing.List, StringComparer.Ordinal).ToArray(),
            StringComparer.Ordinal));

    /// <summary>
    /// Returns the unexpired list entries that match a payment's text features, ordered by list name.
    /// </summary>
    public IReadOnlyList<ListHit> FindHits(IReadOnlyDictionary<string, string> texts, DateTimeOffset now)
    {
        if (_byValue.Count == 0)
        {
            return [];
        }

        var hits = new List<ListHit>();
        foreach (var (name, text) in texts)
        {
            foreach (var listing in FindAll(name, text))
            {
                var hit = new ListHit(listing.List, text);
                if ((listing.ExpiresAt is null || listing.ExpiresAt > now) && !hits.Contains(hit))
                {
                    hits.Add(hit);
                }
            }
        }

        return
        [
            .. hits.OrderBy(hit => hit.List, StringComparer.Ordinal)
                .ThenBy(hit => hit.Value, StringComparer.Ordinal),
        ];
    }

    // A listed BIN matches by prefix: six digits also match a card of which more digits are known.
    private IEnumerable<Listing> FindAll(string name, string text) => name != "card_bin"
        ? _byValue.GetValueOrDefault(text, [])
        : Enumerable.Range(MinBinDigits, Math.Max(0, text.Length - MinBinDigits + 1))
            .SelectMany(digits => _byValue.GetValueOrDefault(text[..digits], []));

    private readonly record struct Listing(string List, DateTimeOffset? ExpiresAt);
}

/// <summary>The parts of a list entry that are needed to evaluate rules.</summary>
internal sealed record ListedValue
{
    public required string List { get; init; }

    /// <summary>The kind of value on the list.</summary>
    public required string Entity { get; init; }

    public required string Value { get; init; }

    public required DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>
    /// The value in the form that payments use. Entries from older releases are stored without normalization.
    /// </summary>
    public string Normalized =>
        CleanText.Clean(Value) is { } clean && ListedText.Normalize(Entity, clean) is { } plain ? plain : Value;
}
