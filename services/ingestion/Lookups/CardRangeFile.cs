using Ecom.Import.Mappings;
using Ecom.Import.Tables;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Lookups;
using Ecom.Shops.Tables;
using Ecom.Uploads;

namespace Ecom.Ingestion.Lookups;

/// <summary>Reads a CSV file that gives the country, funding type or scheme of ranges of card numbers.</summary>
internal sealed class CardRangeFile
{
    private const int MaxRows = 1_000_000;
    private const int MaxTextLength = 60;

    // The accepted names of each column, in order of preference.
    private static readonly string[] _start =
        ["prefix", "bin", "iin", "start", "from", "iinstart", "binstart", "binfrom", "rangestart", "range", "cardbin"];

    private static readonly string[] _end = ["end", "to", "iinend", "binend", "binto", "rangeend"];
    private static readonly string[] _funding = ["funding", "cardfunding", "fundingtype", "type", "cardtype"];
    private static readonly string[] _prepaid = ["prepaid", "isprepaid"];
    private static readonly string[] _category = ["category"];
    private static readonly string[] _scheme = ["scheme", "cardscheme", "network", "brand", "cardbrand"];

    private static readonly string[] _country =
        ["countrycode", "alpha2", "isocode2", "country", "cardcountry", "issuercountry", "countryname"];

    private readonly TableReader _rows;
    private readonly string[] _header;
    private readonly OrderedDictionary<string[], int> _columns = [];
    private readonly Dictionary<RangeValue, RangeValue> _values = [];
    private readonly SortedSet<string> _unknownCountries = new(StringComparer.Ordinal);

    private CardRangeFile(TableReader rows)
    {
        _rows = rows;
        do
        {
            _header = rows.Read() && rows.Line <= Table.HeadRows
                ? [.. Enumerable.Range(0, rows.Count).Select(column => Fold(rows[column].ToString()))]
                : throw new InvalidDataException(
                    "Line 1 must name the columns: prefix (or start and end), and country, funding or scheme.");
        }
        while (!IsHeader(_header));

        foreach (var names in new[] { _start, _end, _country, _funding, _prepaid, _category, _scheme })
        {
            if (names.Intersect(_header).FirstOrDefault() is { } name)
            {
                _columns[names] = _header.Count(other => other == name) == 1
                    ? Array.IndexOf(_header, name)
                    : throw Invalid($"the column {name} appears twice.");
            }
        }
    }

    /// <exception cref="InvalidDataException">A line is invalid, or there are no ranges or too many.</exception>
    public static CompiledFile Compile(TypedTable table)
    {
        table.CheckSeparator(table.Head.FirstOrDefault(row => IsHeader([.. row.Select(Fold)])));
        using var rows = table.Open([]);
        var file = new CardRangeFile(rows);
        var ranges = new List<CardRange>();
        while (rows.Read())
        {
            if (!rows[0].StartsWith("# ") && !_start.Contains(Fold(file.Get(_start) ?? "")))
            {
                ranges.Add(ranges.Count < MaxRows ? file.ParseRow() : throw file.Invalid(
                    $"a file can have {MaxRows:N0} ranges."));
            }
        }

        return ranges.Count > 0
            ? new CompiledFile(Flatten(ranges), ranges.Count, file.Describe())
            : throw new InvalidDataException("There are no rows below the header.");
    }

    private static bool IsHeader(string[] names) =>
        names.Intersect(_start).Any() && names.Intersect([.. _country, .. _funding, .. _prepaid, .. _scheme]).Any();

    // Where ranges overlap, the narrowest one applies.
    private static byte[] Flatten(List<CardRange> ranges)
    {
        ranges.Sort((a, b) => (a.First, a.Last, a.Line).CompareTo((b.First, b.Last, b.Line)));
        foreach (var (a, b) in ranges.Zip(ranges.Skip(1)))
        {
            if ((a.First, a.Last) == (b.First, b.Last) && a.Value != b.Value)
            {
                throw new InvalidDataException($"Line {b.Line}: line {a.Line} has the same range with other values.");
            }
        }

        var table = new RangeTable.Builder();
        var open = new PriorityQueue<CardRange, (ulong Width, int Line)>();
        for (var i = 0; i < ranges.Count; i++)
        {
            open.Enqueue(ranges[i], (ranges[i].Last - ranges[i].First, ranges[i].Line));
            var next = i + 1 < ranges.Count ? ranges[i + 1].First : ulong.MaxValue;
            while (next > ranges[i].First && open.TryPeek(out var narrowest, out _))
            {
                table.Add((narrowest.First, Math.Min(narrowest.Last, next - 1)), narrowest.Value);
                if (narrowest.Last >= next)
                {
                    break;
                }

                open.Dequeue();
            }
        }

        return table.ToBytes();
    }

    private CardRange ParseRow()
    {
        // An open quote would swallow the following rows.
        if (Enumerable.Range(0, _rows.Count).Any(column => _rows[column].Contains('\n')))
        {
            throw Invalid("a quotation mark is not closed on this line.");
        }

        if (_columns.Values.Max() >= _rows.Count
            || Enumerable.Range(0, _rows.Count).Skip(_header.Length).Any(column => !_rows[column].IsEmpty))
        {
            throw Invalid($"the row has {_rows.Count} of {_header.Length} fields. Check that the file is complete.");
        }

        var bounds = (Get(_start) ?? "").Split(['-', '–'], 2, StringSplitOptions.TrimEntries);
        var (first, last) = (ParsePrefix(bounds[0]).First, ParsePrefix(Get(_end) ?? bounds[^1]).Last);
        if (first > last || bounds[0].Length != bounds[^1].Length)
        {
            throw Invalid("the range must run from a lower prefix to a higher one, such as 400000-400099.");
        }

        var value = new RangeValue(ParseCountry(), ParseFunding(), ParseScheme());
        _values.TryAdd(value, value);
        return new CardRange(first, last, _values[value], _rows.Line);
    }

    private (ulong First, ulong Last) ParsePrefix(string text)
    {
        var digits = string.Concat(text.Split()).Trim('\'', '=', '"').TrimEnd('*').AsSpan();
        return SpreadsheetId.Repair(ref digits) is null && digits.Length is > 0 and <= LookupKeys.MaxCardDigits
            && !digits.ContainsAnyExceptInRange('0', '9')
                ? LookupKeys.ForCards(digits.ToString())
                : throw Invalid($"\"{text}\" is not a prefix of 1 to 19 digits. In a spreadsheet, format it as text.");
    }

    // Published lists have codes outside ISO 3166, such as XK, and former ones, such as AN.
    private string? ParseCountry()
    {
        var text = Get(_country);
        if (text is not null && Countries.Code(text) is null)
        {
            _unknownCountries.Add(text.Length == 2 && text.All(char.IsAsciiLetterUpper)
                ? text
                : throw Invalid($"\"{text}\" is not a country. Write a code such as GB."));
        }

        return Countries.Code(text);
    }

    private string? ParseFunding()
    {
        var funding = Get(_funding) is not { } text ? null
            : PaymentChecks.Funding(text.Replace(" card", "", StringComparison.OrdinalIgnoreCase))
                ?? throw Invalid($"\"{text}\" is not credit, debit or prepaid.");
        return Get(_prepaid)?.ToLowerInvariant() switch
        {
            "y" or "yes" or "true" or "1" => "prepaid",
            null when Get(_category)?.Contains("prepaid", StringComparison.OrdinalIgnoreCase) == true => "prepaid",
            null or "n" or "no" or "false" or "0" => funding,
            var other => throw Invalid($"\"{other}\" is not yes or no."),
        };
    }

    // These are the names that a card number gives.
    private string? ParseScheme() => Get(_scheme) is not { } text ? null : Fold(text) switch
    {
        "americanexpress" => "amex",
        "dinersclub" or "dinersclubinternational" => "diners",
        "unionpay" or "chinaunionpay" => "unionpay",
        "mastercard" or "mc" => "mastercard",
        _ => text.ToLowerInvariant(),
    };

    private string? Get(string[] names)
    {
        if (!_columns.TryGetValue(names, out var column))
        {
            return null;
        }

        var text = CleanText.Clean(CleanText.Truncate(_rows[column].ToString(), MaxTextLength).Trim('"'));
        return text?.ToLowerInvariant() is "unknown" or "n/a" or "null" or "-" ? null : text;
    }

    private string Describe() => $"Columns {string.Join(", ", _columns.Values.Select(column => _header[column]))}"
        + (_unknownCountries.Count > 0 ? $"; ignored country codes: {string.Join(", ", _unknownCountries)}" : "");

    private InvalidDataException Invalid(string problem) => new($"Line {_rows.Line}: {problem}");

    private static string Fold(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    private readonly record struct CardRange(ulong First, ulong Last, RangeValue Value, int Line);
}
