using System.Collections.Frozen;

namespace Ecom.Shops.Cleaning;

/// <summary>Tells the street from the recipient, town and county among the normalized words of an address.</summary>
/// <param name="Before">The words before the house number.</param>
/// <param name="House">The words of the house number.</param>
/// <param name="After">The words between the house number and the postcode.</param>
/// <param name="Rest">The words after the postcode.</param>
/// <param name="Breaks">The pairs of words that have a comma or line break between them.</param>
internal sealed record AddressWords(
    string[] Before, string[] House, string[] After, string[] Rest, HashSet<(string, string)> Breaks)
{
    private static readonly FrozenSet<string> _suffixes =
        ToSet("road avenue drive lane close crescent boulevard terrace way parkway highway");

    // These also occur in the names of towns and buildings.
    private static readonly FrozenSet<string> _weakSuffixes = ToSet(
        "court place square gardens grove park parade circle trail heights hill green walk row mews rise view");

    private static readonly FrozenSet<string> _prefixes = ToSet(
        "rue avenue boulevard place route chemin impasse allee quai cours faubourg square calle carretera paseo camino"
        + " via viale corso largo piazzale");

    private static readonly FrozenSet<string> _directions =
        ToSet("north south east west northeast northwest southeast southwest");

    // These tell apart the homes that share a number.
    private static readonly FrozenSet<string> _parts = ToSet(
        "flat flt apartment apt unit suite sainte room floor block building house plot lot shop tower wing basement"
        + " bsmt ground top rear front left right upstairs downstairs annex annexe penthouse first second third"
        + " wohnung whg eg og dg ug links rechts mitte hinterhaus vorderhaus appartement etage escalier rdc gauche"
        + " droite piso bajo atico escalera izquierda derecha scala piano interno hs huis boven beneden ii iii iv");

    private bool IsHouseLast => After.Length == 0 || Breaks.Contains((House[^1], After[0]));

    private bool IsHouseFirst => Before.Length == 0 || Breaks.Contains((Before[^1], House[0]));

    /// <summary>Returns the street, or null if it is unclear or other words may name a part of the building.</summary>
    /// <param name="isPostcodeExact">Whether the postcode covers only a few houses, as a British one does.</param>
    public string[]? FindStreet(bool isPostcodeExact)
    {
        var lastLine = Before[FindLineStarts(Before).LastOrDefault()..];
        var firstLine = FindLineStarts(After).FirstOrDefault(After.Length);
        var length = !isPostcodeExact && After is [var first, ..] && _prefixes.Contains(first)
            ? firstLine
            : CountToSuffix(firstLine);
        var isBefore = IsStreet(lastLine, isOnlyCandidate: length == 0);
        if (!isBefore && length == 0 && (Before.Length == 0 || (IsHouseFirst && !IsHouseLast)))
        {
            length = firstLine;
        }

        var (street, tail) = isBefore ? (lastLine, After) : (After[..length], After[length..]);
        if (street.Length == 0 || tail is [[_], ..] || Before is [.., [_]]
            || Before.Concat(tail).Concat(Rest).Any(word => _parts.Contains(word) || word.Any(char.IsDigit)))
        {
            return null;
        }

        return [.. street, .. tail.TakeWhile(word => !isPostcodeExact && _directions.Contains(word))];
    }

    private IEnumerable<int> FindLineStarts(string[] words) =>
        Enumerable.Range(0, words.Length).Where(i => i > 0 && Breaks.Contains((words[i - 1], words[i])));

    // As in "Kerkstraat 12" and "Via Dante, 3".
    private bool IsStreet(string[] line, bool isOnlyCandidate)
    {
        if (line.Length == 0)
        {
            return false;
        }

        var hasKind = _prefixes.Contains(line[0]) || (IsSuffix(line[^1]) && (!IsHouseFirst || After.Length == 0));
        return hasKind ? isOnlyCandidate || IsHouseLast : isOnlyCandidate && !IsHouseFirst && IsHouseLast;
    }

    // "Street" is also the normal form of "Saint", as in "High Road, St Albans" and "North St Louis Street".
    private int CountToSuffix(int firstLine)
    {
        int[] places = [.. Enumerable.Range(0, After.Length).Skip(1).Except(FindLineStarts(After))];
        var suffix = Array.FindLast(places, i => _suffixes.Contains(After[i])
            || (After[i] == "street" && i == firstLine - 1));
        suffix = suffix > 0 ? suffix : Array.Find(places, i => After[i] == "street");
        suffix = suffix > 0 ? suffix : Array.FindLast(places, i => i < firstLine && IsSuffix(After[i]));
        return suffix > 0 ? suffix + 1 : 0;
    }

    private static bool IsSuffix(string word) =>
        word == "street" || _suffixes.Contains(word) || _weakSuffixes.Contains(word);

    private static FrozenSet<string> ToSet(string words) => words.Split(' ').ToFrozenSet();
}
