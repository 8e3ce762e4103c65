using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Inference;

/// <summary>The name and the first values of a column.</summary>
internal sealed class SampledColumn
{
    private const double MinShare = 0.8;
    private const double UniqueShare = 0.9;
    private const int MaxExamples = 3;
    private const int MaxExampleLength = 40;
    private const int MaxTested = 200;

    private bool? _isNumber;
    private bool? _isFlag;
    private bool? _mayBeTime;

    public SampledColumn(int index, string name, string?[] values)
    {
        (Index, Name, Values) = (index, name, values);
        (Key, Terms) = (ColumnName.Normalise(ColumnName.Split(name).Name), NameTerms.Parse(name));
        Filled = [.. values.OfType<string>()];
        Distinct = [.. Filled];
    }

    public int Index { get; }

    public string Name { get; }

    /// <summary>The normalised name.</summary>
    public string Key { get; }

    public HashSet<string> Terms { get; }

    /// <summary>The values by row; null where missing.</summary>
    public string?[] Values { get; }

    public string[] Filled { get; }

    public HashSet<string> Distinct { get; }

    /// <summary>The values as numbers, by row.</summary>
    public double?[] Numbers => field ??= ParseNumbers(Values);

    public IReadOnlyList<string> Examples =>
        [.. Filled.Distinct().Take(MaxExamples).Select(value => value[..Math.Min(value.Length, MaxExampleLength)])];

    /// <summary>Whether the name has a word whose meaning is unknown.</summary>
    public bool IsUnknown => Terms.Contains(NameTerms.Unknown) && !Terms.Overlaps(["other", "entity"]);

    public bool IsUnique => Filled.Length > 0 && Distinct.Count >= Values.Length * UniqueShare;

    public bool IsSparse => Filled.Length * 3 < Values.Length;

    public bool IsNumber => _isNumber ??= Filled.Any(value => value.AsSpan().ContainsAnyInRange('0', '9'))
        && Numbers.Count(one => one is not null) >= Filled.Length * MinShare;

    public bool IsInteger => IsNumber && Numbers.Count(one => one % 1 == 0) >= Filled.Length * UniqueShare;

    /// <summary>Whether the values are small whole numbers, and the name is not that of something else.</summary>
    public bool MayBeCount => IsInteger && Numbers.Average() is >= 1 and < 100
        && Numbers.Count(one => one > 0) >= Values.Length * MinShare
        && (Terms.Contains("quantity") || !Terms.Overlaps(["customer", "paid", "price", "discount", "tax", "fee"]));

    /// <summary>Whether the name is that of an id, a time, a place or a contact, which is never an amount.</summary>
    public bool IsLabel => !Terms.Overlaps(["price", "amount", "total", "subtotal", "discount"])
        && Terms.Overlaps(["id", "sku", "phone", "date", "time", "created", "status", "type", "flag"]);

    public bool IsFlag => _isFlag ??= Mostly(value => RecordValues.ParseFlag(value) is not null);

    public bool IsClock => Mostly(value => value.Contains(':') && ClockText.TryRead(value, out _, out _));

    /// <summary>Whether the values can be read as times. Many ids can.</summary>
    public bool MayBeTime => _mayBeTime ??= Mostly(value => Enum.GetValues<DateOrder>().Any(
        order => TimeText.TryRead(value, order, TimeZoneInfo.Utc, out var time) && time.Year is > 1900 and < 2100));

    /// <summary>Whether the values look like times, whatever the name is.</summary>
    public bool IsTime => MayBeTime && Mostly(value => value.Length > "45000".Length);

    /// <summary>The columns that this one joins; empty for a column of the file.</summary>
    public SampledColumn[] Parts { get; private init; } = [];

    /// <summary>Creates a column such as "Store + Receipt".</summary>
    public static SampledColumn Join(SampledColumn[] parts)
    {
        var values = parts[0].Values.Select((_, row) => string.Join(' ', parts.Select(one => one.Values[row])).Trim())
            .Select(value => value.Length > 0 ? value : null);
        return new(parts[^1].Index, string.Join(Columns.Join, parts.Select(one => one.Name)), [.. values])
        {
            Parts = parts,
        };
    }

    public static double?[] ParseNumbers(IReadOnlyCollection<string?> values)
    {
        var formats = new FormatDetector();
        foreach (var value in values)
        {
            formats.ObserveNumber(value);
        }

        var point = formats.DecimalSeparator ?? '.';
        return [.. values.Select(value =>
            NumberText.TryReadDouble(value.AsSpan().TrimEnd('%'), point, out var number) ? number : (double?)null)];
    }

    /// <summary>Returns whether the name consists of exactly these terms.</summary>
    public bool Is(params string[] terms) => Terms.SetEquals(terms);

    public bool Mostly(Func<string, bool> test) =>
        Filled.Length > 0 && Filled.Take(MaxTested).Count(test) >= Math.Min(Filled.Length, MaxTested) * MinShare;
}
