using System.Collections.Frozen;

namespace Ecom.Fraud.Lists;

/// <summary>An immutable in-memory index of the lists that contain each value.</summary>
internal sealed class ListIndex
{
    private const int MinBinDigits = 6;

    private readonly FrozenDictionary<string, Listing[]> _byValue;

    private ListIndex(FrozenDictionary<string, Listing[]> byValue) => _byValue = byValue;

    public static ListIndex Create(IEnumerable<ListedValue> values) => new(values
        .SelectMany(value => (value.Spellings ?? []).Prepend(value.Value).Select((key, index) => (
            Key: key,
            Listing: new Listing(
                value.List,
                value.ExpiresAt,
                value.Spellings is null ? Form.Unknown : index == 0 ? Form.Normalized : Form.Exact))))
        .GroupBy(one => one.Key, one => one.Listing, StringComparer.Ordinal)
        .ToFrozenDictionary(group => group.Key, group => group.ToArray(), StringComparer.Ordinal));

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
            foreach (var listing in FindSpellings(name, texts) ?? FindAll(name, text))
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

    // If both sides have a normal form, only that counts, because "1/12" and "11/2" have the same exact hash.
    private IEnumerable<Listing>? FindSpellings(string name, IReadOnlyDictionary<string, string> texts) =>
        ListedText.GetForms(name) is { } forms && texts.TryGetValue(forms.Normalized, out var normalized)
            ? FindAll(name, normalized).Where(listing => listing.Form != Form.Exact).Concat(
                FindAll(name, texts.GetValueOrDefault(forms.Exact, "")).Where(listing => listing.Form == Form.Unknown))
            : null;

    // A listed BIN matches by prefix: six digits also match a card of which more digits are known.
    private IEnumerable<Listing> FindAll(string name, string text) => name != "card_bin"
        ? _byValue.GetValueOrDefault(text, [])
        : Enumerable.Range(MinBinDigits, Math.Max(0, text.Length - MinBinDigits + 1))
            .SelectMany(digits => _byValue.GetValueOrDefault(text[..digits], []));

    private readonly record struct Listing(string List, DateTimeOffset? ExpiresAt, Form Form);

    private enum Form
    {
        Unknown,
        Normalized,
        Exact,
    }
}

/// <summary>The parts of a list entry that are needed to evaluate rules.</summary>
internal sealed record ListedValue
{
    public required string List { get; init; }

    public required string Value { get; init; }

    /// <summary>The exact hashes of the entered spellings, or null if the value is all that is known.</summary>
    public string[]? Spellings { get; init; }

    public required DateTimeOffset? ExpiresAt { get; init; }
}
