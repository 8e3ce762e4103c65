using System.Collections.Frozen;
using System.Text;
using System.Text.RegularExpressions;
using Ecom.Shops.Tables;

namespace Ecom.Shops.Cleaning;

/// <summary>Gives the spellings of a postal address one form: flat, house number, street and postcode.</summary>
/// <remarks>
/// Without a postcode, a single house number or a clear street, all words take the place of the street.
/// The parts are joined without spaces, so an address that is written out in this order equals its letters and digits,
/// which is what the exact hash covers. Hashes of this form are stored, so it must not change.
/// </remarks>
public static partial class PostalAddresses
{
    private const int MaxCountryWords = 4;

    private static readonly FrozenDictionary<string, string> _words = ReadTable("address-words.txt")
        .Select(line => line.Split(' '))
        .SelectMany(line => line, (line, word) => KeyValuePair.Create(word, line[0]))
        .ToFrozenDictionary();

    // Most other codes are also states, provinces or words, such as CA, MI and ST.
    private static readonly FrozenSet<string> _countries = ReadTable("countries.txt")
        .SelectMany(line => line[3..].Split('|')).Where(name => name.Length > 3).Select(Fold)
        .Concat("uk gb gbr us usa de deu fr fra es esp nl nld it ita at be ch ie au nz dk".Split(' '))
        .Concat(["u k", "u s", "u s a", "scotland", "wales", "northern ireland"])
        .ToFrozenSet();

    // After these words, a country is part of a name, as in "Rue de France" and "New Mexico".
    private static readonly FrozenSet<string> _beforeNames =
        "de del di du of new south via viale corso piazza calle av avda avenida plaza rue".Split(' ').ToFrozenSet();

    /// <summary>Returns the normal form of an address, which is empty if it has no letters or digits.</summary>
    public static string Normalize(string address)
    {
        address = CleanText.Truncate(address, CleanText.MaxDescriptionLength).ToLowerInvariant();
        address = FlatBeforeSlash().Replace(address, "flat ${id}, ");
        var text = RemoveCountry(Fold(address));
        var flats = new List<string>();
        text = Flat().Replace(CleanNumbers(text), flat =>
        {
            flats.Add($"flat{flat.Groups["id"].Value}");
            return "";
        }).Replace('#', ' ').Trim();

        var (postcode, postcodeAt) = ("", -1);
        if (Postcode().Matches(text) is [.., var last])
        {
            postcode = string.Concat(last.Groups["code"].Value.Where(char.IsAsciiLetterOrDigit));
            (text, postcodeAt) = (text.Remove(last.Index, last.Length), last.Index);
        }

        // With numbers in several places, as in "12 Route 66", their order matters.
        if (HouseNumber().Matches(text) is [var house])
        {
            var end = house.Index + house.Value.TrimEnd().Length;
            var words = end > postcodeAt ? null : new AddressWords(
                ToWords(text[..house.Index]),
                ToWords(house.Value),
                ToWords(text[end..postcodeAt]),
                ToWords(text[postcodeAt..]),
                FindBreaks(address));
            if (words?.FindStreet(isPostcodeExact: postcode is [>= 'a', ..]) is { } street)
            {
                return Join([.. flats, .. words.House, .. street, postcode]);
            }

            text = $"{house.Value} {text.Remove(house.Index, house.Length)}";
        }

        return Join([.. flats, .. ToWords(text), postcode]);
    }

    private static string CleanNumbers(string text) => SpaceInNumber().Replace(NumberWord().Replace(text, ""), "");

    private static string[] ToWords(string text) =>
    [
        .. StreetSuffix().Replace(text, " $0").Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(word => _words.GetValueOrDefault(word) ?? UmlautE().Replace(word, "")),
    ];

    // Returns the last word of each line with the first word of the next, as a word alone may occur twice.
    private static HashSet<(string, string)> FindBreaks(string address)
    {
        string[][] lines =
        [
            .. address.Split(',', ';', '\n').Select(line => ToWords(Flat().Replace(CleanNumbers(Fold(line)), "")))
                .Where(words => words.Length > 0),
        ];
        return [.. lines.Zip(lines.Skip(1), (line, next) => (line[^1], next[0]))];
    }

    // Returns lower-case words without accents, separated by single spaces. Numbers such as 1/12 stay one word.
    private static string Fold(string text)
    {
        text = Calle().Replace(ComposedText.RemoveAccents(text.ToLowerInvariant()), "calle ");
        text = NumberSeparator().Replace(Silent().Replace(text, ""), "/");
        return WordBreak().Replace(text, " ").Trim();
    }

    private static string RemoveCountry(string text)
    {
        var words = text.Split(' ');
        for (var count = Math.Min(MaxCountryWords, words.Length - 2); count > 0; count--)
        {
            var (before, name) = (words[^(count + 1)], string.Join(' ', words[^count..]));

            var endsDutchPostcode = name.Length == 2 && before is [>= '1' and <= '9', _, _, _];
            if (!_beforeNames.Contains(before) && !endsDutchPostcode
                && (_countries.Contains(name) || (Countries.Code(name) is not null && EndsInPostcode(name))))
            {
                return RemoveCountry(text[..^(name.Length + 1)]);
            }
        }

        return text;

        bool EndsInPostcode(string name) =>
            Postcode().Matches(text) is [.., var last] && last.Index + last.Length == text.Length - name.Length - 1;
    }

    private static string Join(string[] parts)
    {
        var joined = new StringBuilder();
        foreach (var part in parts.Where(part => part.Length > 0))
        {
            joined.Append(joined.Length > 0 && char.IsDigit(joined[^1]) && char.IsDigit(part[0]) ? "/" : "");
            joined.Append(part);
        }

        return joined.ToString();
    }

    private static IEnumerable<string> ReadTable(string name) =>
        EmbeddedTable.Lines(typeof(PostalAddresses).Assembly, name);

    [GeneratedRegex(@"(?<![\w/])c/(?!o\b)|^c\.")]
    private static partial Regex Calle();

    // Apostrophes, "nº", ordinal marks, the dot in Italian "p.zza", and the country in "D-10115".
    [GeneratedRegex(
        @"\bn\.?[º°]|['’`´º°ª]|(?<=\b[pvcl])\.(?=(?:z?za|le|so|go)\b)|\b[df]-(?=\d{5}\b)|\b(?:ch|nl)-(?=\d)")]
    private static partial Regex Silent();

    [GeneratedRegex(@"(?<=\d)(?:\p{Pd}| ?/ ?)(?=\d)")]
    private static partial Regex NumberSeparator();

    [GeneratedRegex(@"(?:[^\p{L}\p{M}\p{N}/#]|(?<!\d)/|/(?!\d))+|(?<=\p{L}{3})(?=\d)|(?<=\w)(?=#)")]
    private static partial Regex WordBreak();

    // A "#" marks the house if the address has no other number before its street.
    [GeneratedRegex(@"\b(?:no|nr|num|number|numero) ?(?=\d)|(?<=^\D+ )n (?=\d+\b)|^# ?(?=\d+[a-z]? \p{L}{2})")]
    private static partial Regex NumberWord();

    // An E before a word means East.
    [GeneratedRegex(@"(?<=\b\d{1,4}) (?=(?:[a-df-h]|bis|ter)\b|e(?: \d|$))")]
    private static partial Regex SpaceInNumber();

    [GeneratedRegex(
        @"(?:\b(?:flat|flt|apartment|apt|unit|suite|ste|wohnung|whg|appartement|appart|appt|app|apartamento|apto"
        + @"|appartamento|interno|int|bus) (?:# ?)?|# ?)(?<id>[a-z]?\d[\d/]*[a-z]?|[a-z])\b")]
    private static partial Regex Flat();

    // "2/14 High Street" is flat 2, whereas "2-14" is a range of houses and "Ringstraße 2/14" is house 2.
    [GeneratedRegex(
        @"(?<=^(?:\D*[,\n])? *)(?:(?:flat|unit|apt) )?(?<id>\d+[a-z]?) ?/ ?(?=\d+[a-z]?,? +\p{L}{2})")]
    private static partial Regex FlatBeforeSlash();

    // British, Canadian, ZIP+4, plain digits, and after a house number: Dutch, Polish, Portuguese and Swedish.
    [GeneratedRegex(
        @"(?<![^ ])(?:(?<code>[a-z]{1,2}\d[a-z\d]? ?\d[a-z]{2}|[a-z]\d[a-z] ?\d[a-z]\d)|(?<code>\d{5})[/ ]?\d{4}"
        + @"|(?=\d)(?<=\d.*)(?<code>\d{4} ?[a-z]{2}|\d\d/\d{3}|\d{4}/\d{3}|\d{3} \d\d)|(?!^)(?<code>\d{4,7}))(?![^ ])")]
    private static partial Regex Postcode();

    [GeneratedRegex(@"(?<![^ ])(?:\d[\d/]*(?:[a-z]|bis|ter)?(?: +|$))+")]
    private static partial Regex HouseNumber();

    // German and Dutch join the kind of street to its name. Köln and Lincoln are no lanes.
    [GeneratedRegex(@"(?<=\p{L}{2})(?:strasse|straat|str|platz|plein|pln|pl|laan|(?<!oe?)ln)\b")]
    private static partial Regex StreetSuffix();

    // Müller, Mueller and Muller are the same name.
    [GeneratedRegex("(?<=[ao]|(?<!q)u)e")]
    private static partial Regex UmlautE();
}
