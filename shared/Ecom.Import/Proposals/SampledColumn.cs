using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Proposals;

/// <summary>The name and the first values of a column.</summary>
/// <param name="index">Its place in the table.</param>
/// <param name="name">Its name.</param>
/// <param name="values">The values by row; null where missing.</param>
internal sealed class SampledColumn(int index, string name, string?[] values)
{
    public const int MaxWords = 200;
    public const int FewWords = 20;

    private const double MinShare = 0.8;
    private const int MaxExamples = 3;
    private const int MaxExampleLength = 40;

    private bool? _hasAmountRows;

    public int Index => index;

    public string Name => name;

    /// <summary>The normalised names by which it is looked up.</summary>
    public string[] Keys { get; init; } = [];

    /// <summary>The columns that this one joins; empty for a column of the file.</summary>
    public SampledColumn[] Parts { get; private init; } = [];

    public string?[] Values => values;

    public string[] Filled { get; } = [.. values.OfType<string>()];

    /// <summary>The first different values. Once the rows are read, they come from the whole table.</summary>
    public HashSet<string> Words => field ??= [.. Filled.Distinct().Take(MaxWords)];

    /// <summary>The values as numbers, by row.</summary>
    public decimal?[] Numbers => field ??= ParseNumbers(values);

    public IReadOnlyList<string> Examples =>
        [.. Words.Take(MaxExamples).Select(value => value[..Math.Min(value.Length, MaxExampleLength)])];

    /// <summary>Whether most of the different values are numbers, or most rows have an amount.</summary>
    public bool IsNumber => Mostly(value => ReadNumber(value) is not null) || (_hasAmountRows ??=
        Filled.Length > 0 && Filled.Count(value => ReadNumber(value) is not (null or 0)) >= Filled.Length * MinShare);

    public bool IsFlag => Mostly(value => RecordValues.ParseFlag(value) is not null);

    public bool IsClock => Mostly(value => value.IndexOf(':') is 1 or 2);

    /// <summary>Whether the values are dates, rather than numbers that could be read as dates.</summary>
    public bool IsDate => !IsNumber && Mostly(DateFormat.IsDate);

    public bool IsEmail => Mostly(CellValues.IsEmail);

    /// <summary>Whether a spreadsheet has rounded the values, as in 4E+17.</summary>
    public bool IsRounded => Mostly(id => id is [>= '1' and <= '9', ..] && id.Contains("E+", StringComparison.Ordinal));

    /// <summary>Whether the values are numbers, and not all of them 0.</summary>
    public bool HasAmounts => IsNumber && Words.Any(word => word.AsSpan().ContainsAnyInRange('1', '9'));

    /// <summary>Whether the values are small whole numbers.</summary>
    public bool HasCounts =>
        HasAmounts && Numbers.All(one => one is null || (one % 1 == 0 && one is > -1000 and < 1000));

    /// <summary>Whether its name is that of something which changes no figure.</summary>
    public bool IsHarmless => IsLabel || CommonNames.EndsWith(name, "ignore");

    public bool IsLabel => CommonNames.EndsWith(name, "label");

    /// <summary>Whether its name is that of an amount, or of something harmless.</summary>
    public bool IsKnown => IsHarmless || Amounts.Names.Any(Is);

    /// <summary>Creates a column such as "Store + Receipt".</summary>
    public static SampledColumn Join(params SampledColumn[] parts) => parts is [var only] ? only : new(
        parts[0].Index,
        string.Join(Columns.Join, parts.Select(one => one.Name)),
        [.. parts[0].Values.Select((_, row) => string.Join(' ', parts.Select(one => one.Values[row])).Trim())
            .Select(value => value.Length > 0 ? value : null)])
    {
        Parts = [.. parts.SelectMany(part => part.Parts.DefaultIfEmpty(part))],
    };

    /// <summary>Returns how well its name fits a field, with the best first; null if it does not.</summary>
    public int? Rank(string field, RecordKind kind = RecordKind.Orders) =>
        Keys.Min(key => CommonNames.Rank(key, field, kind));

    public bool Is(string field) => Rank(field) is not null;

    /// <summary>Returns whether the values are of the type that a field needs.</summary>
    public bool Fits(string field) => Words.Count == 0 || field switch
    {
        Targets.Email => Words.Any(CellValues.IsEmail),
        Targets.Currency => !IsNumber && Mostly(value => value.Length <= "euro".Length),
        Targets.Country or "region" or "city" => !IsNumber,
        Targets.Cancelled => Mostly(value => RecordValues.ParseFlag(value) is not null || value.Any(char.IsAsciiDigit)),
        "active" or "marketing" => IsFlag,
        "refunded" => IsNumber && !(IsFlag && Is("isRefunded")),
        _ when Targets.IsTime(field) =>
            !IsClock && (IsNumber ? Mostly(DateFormat.IsDate) : Mostly(value => value.Count(char.IsAsciiDigit) > 2)),
        _ => !Targets.IsAmount(field) || IsNumber,
    };

    public bool Mostly(Func<string, bool> test) => Words.Count > 0 && Words.Count(test) >= Words.Count * MinShare;

    /// <summary>Returns the name with example values.</summary>
    public override string ToString() => Is("phone") ? name : $"{name} ({string.Join(", ", Examples)})";

    private static decimal? ReadNumber(string value) =>
        NumberText.Read(value.TrimEnd('%'), '.') ?? NumberText.Read(value.TrimEnd('%'), ',');

    private static decimal?[] ParseNumbers(string?[] texts)
    {
        var readings = new NumberReadings();
        Array.ForEach(texts, text => readings.Observe(text));
        readings.TryChoose(default, out var point);
        return Array.ConvertAll(texts, text => NumberText.Read(text.AsSpan().TrimEnd('%'), point) is { } number
            && Math.Abs(number) < RecordValues.MaxNumber ? number : (decimal?)null);
    }
}
