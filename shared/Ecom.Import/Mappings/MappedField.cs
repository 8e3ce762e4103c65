using System.Text.RegularExpressions;
using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>Locates the values of one field in a table and translates them.</summary>
/// <param name="choices">The indexes of its columns in order of preference. Those of one choice are joined.</param>
internal sealed class MappedField(string target, int[][] choices, Mapping mapping)
{
    private readonly Regex? _extract = CreateRegex(mapping.Extract, target);
    private readonly Regex? _capitals = CreateRegex(mapping.Capitals, target);

    public string Target { get; } = target;

    public bool IsNumber { get; } = Targets.IsNumber(target);

    public bool IsMoney { get; } = Targets.IsMoney(target);

    public bool IsTime { get; } = Targets.IsTime(target);

    public bool IsId { get; } = Targets.IsId(target);

    public bool IsOptional { get; } = OptionalFields.All.Contains(target);

    /// <summary>Whether a row is imported without this field if its letters are damaged.</summary>
    public bool IsDispensable =>
        IsOptional || Target is "description" or "buyerName" or "firstName" or "street" or "postcode";

    public FieldWords Words { get; } = new(mapping, target);

    /// <summary>The default for rows without a value; null if there is none.</summary>
    public string? Always { get; } = mapping.Always.GetValueOrDefault(target);

    /// <summary>Returns the fields of a mapping that a table has.</summary>
    /// <param name="mapping">The mapping.</param>
    /// <param name="columns">The column indexes by normalised name.</param>
    /// <param name="unpacked">The indexes of the placeholders in the packed line format, by field.</param>
    public static IEnumerable<MappedField> CreateAll(
        Mapping mapping, IReadOnlyDictionary<string, int> columns, IReadOnlyDictionary<string, int> unpacked)
    {
        // Amounts may contain a currency even if there is no currency column.
        foreach (var target in mapping.Fields.Keys.Union(mapping.Always.Keys)
            .Union(unpacked.Keys.Where(Targets.IsKnown)).Union([Targets.Currency, Targets.Product]))
        {
            var choices = GetChoices(target).ToList();
            if (target == Targets.Product && mapping.Holds == RecordKind.Orders)
            {
                // A product without a code is identified by its name.
                choices.AddRange(GetChoices(Targets.Name));
            }

            if (unpacked.TryGetValue(target, out var place))
            {
                choices.Insert(0, [place]);
            }

            if (choices.Count > 0 || mapping.Always.ContainsKey(target) || target == Targets.Currency)
            {
                yield return new MappedField(target, [.. choices], mapping);
            }
        }

        IEnumerable<int[]> GetChoices(string target) => (mapping.Fields.GetValueOrDefault(target)?.Names ?? [])
            .Select(name => name.Split(Columns.Join).Select(FindIndex).ToArray())
            // A time of day is useless without its date column.
            .Where(joined => !Targets.IsTime(target) || joined[0] >= 0)
            .Select(joined => joined.Where(at => at >= 0).ToArray()).Where(joined => joined.Length > 0);

        int FindIndex(string name) => UnpackedReader.IsPlaceholder(name)
            ? unpacked.GetValueOrDefault(name[1..^1], -1) : columns.GetValueOrDefault(ColumnName.Normalise(name), -1);
    }

    /// <summary>The indexes of the columns that the field reads, in order of preference.</summary>
    public IEnumerable<int> Sources => choices.SelectMany(columns => columns);

    /// <summary>Returns the raw value in a row; empty if there is none.</summary>
    public ReadOnlySpan<char> Read(TableReader row)
    {
        foreach (var columns in choices)
        {
            var value = columns is [var single] ? row[single] : Joined(row, columns);
            // Fixed-width exports pad their fields with NUL characters.
            value = value is [.., '\0'] ? value.TrimEnd('\0').TrimEnd() : value;
            if (_extract is not null && !value.IsEmpty)
            {
                value = _extract.Match(value.ToString()) is { Success: true } found ? found.Groups[^1].ValueSpan : [];
            }

            if (!CellValues.IsMissing(value))
            {
                return _capitals?.IsMatch(value) == true ? value.ToString().ToUpperInvariant() : value;
            }
        }

        return [];
    }

    /// <summary>
    /// Removes the leading apostrophe that spreadsheets add to text that looks like a number or a formula.
    /// </summary>
    public ReadOnlySpan<char> Unescape(ReadOnlySpan<char> value) =>
        value is ['\'', '=' or '+' or '-' or '@', ..]
        || (value is ['\'', >= '0' and <= '9', ..] && (IsId || IsNumber || IsTime)) ? value[1..] : value;

    private string Joined(TableReader row, int[] columns)
    {
        var parts = new List<string>(columns.Length);
        var hasClock = false;
        foreach (var column in columns)
        {
            // The date may already include the time that the adjacent column holds.
            var isClock = IsTime && row[column].Contains(':');
            if (!(IsMoney ? CellValues.IsMissing(row[column]) : row[column].IsEmpty) && !(isClock && hasClock))
            {
                hasClock |= isClock;
                parts.Add(row[column].ToString());
            }
        }

        // A column may also hold the currency of the amount beside it.
        var isSum = (IsMoney || (IsOptional && Targets.IsAmount(Target)))
            && parts.TrueForAll(part => part.Any(char.IsDigit));
        return string.Join(isSum ? Columns.Join : " ", parts);
    }

    private static Regex? CreateRegex(IReadOnlyDictionary<string, string> expressions, string target) =>
        expressions.TryGetValue(target, out var expression)
            ? new Regex(expression, RegexOptions.NonBacktracking | RegexOptions.CultureInvariant) : null;
}
