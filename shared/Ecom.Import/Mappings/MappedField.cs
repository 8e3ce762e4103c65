using System.Text.RegularExpressions;
using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>Where a table has the values of one field, and what its words mean.</summary>
public sealed class MappedField
{
    private readonly int[][] _choices;
    private readonly Regex? _extract;
    private readonly Regex? _capitals;
    private readonly FieldWords? _words;

    private MappedField(string target, int[][] choices, Mapping mapping)
    {
        Target = target;
        _choices = choices;
        _extract = ExpressionOf(mapping.Extract, target);
        _capitals = ExpressionOf(mapping.Capitals, target);
        _words = FieldWords.Of(mapping, target);
        Always = mapping.Always.GetValueOrDefault(target);
        (IsNumber, IsMoney) = (Targets.IsNumber(target), Targets.IsMoney(target));
        (IsTime, IsId) = (Targets.IsTime(target), Targets.IsId(target));
        IsOptional = OptionalFields.All.Contains(target);
    }

    public string Target { get; }

    public bool IsNumber { get; }

    public bool IsMoney { get; }

    public bool IsTime { get; }

    public bool IsId { get; }

    public bool IsOptional { get; }

    /// <summary>What a row without a value has; null if nothing.</summary>
    public string? Always { get; }

    /// <summary>The fields of a mapping that a table has.</summary>
    /// <param name="mapping">The mapping.</param>
    /// <param name="columns">Places of the columns by their plain names.</param>
    /// <param name="unpacked">Places of what the form of packed lines names, by field.</param>
    public static IEnumerable<MappedField> Of(
        Mapping mapping, IReadOnlyDictionary<string, int> columns, IReadOnlyDictionary<string, int> unpacked)
    {
        // Amounts may state a currency that no column does.
        foreach (var target in mapping.Fields.Keys.Union(mapping.Always.Keys)
            .Union(unpacked.Keys.Where(Targets.IsKnown)).Append(Targets.Currency).Distinct())
        {
            var choices = ChoicesOf(target).ToList();
            if (target == Targets.Product && mapping.Holds == RecordKind.Orders)
            {
                // What has no code goes by its name.
                choices.AddRange(ChoicesOf(Targets.Name));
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

        IEnumerable<int[]> ChoicesOf(string target) => (mapping.Fields.GetValueOrDefault(target)?.Names ?? [])
            .Select(name => name.Split(Columns.Join).Select(PlaceOf).ToArray())
            // A clock without its day is no time.
            .Where(joined => !Targets.IsTime(target) || joined[0] >= 0)
            .Select(joined => joined.Where(at => at >= 0).ToArray()).Where(joined => joined.Length > 0);

        int PlaceOf(string name) => UnpackedReader.IsPart(name)
            ? unpacked.GetValueOrDefault(name[1..^1], -1) : columns.GetValueOrDefault(ColumnName.Plain(name), -1);
    }

    /// <summary>Whether a column is one of its own.</summary>
    public bool Reads(int column) => _choices.Any(columns => columns.Contains(column));

    /// <summary>What the row states, as written; empty if nothing.</summary>
    public ReadOnlySpan<char> Read(TableReader row)
    {
        foreach (var columns in _choices)
        {
            var value = columns is [var single] ? row[single] : Joined(row, columns);
            // Exports of fixed width fill their fields with zeros.
            value = value is [.., '\0'] ? value.TrimEnd('\0').TrimEnd() : value;
            if (_extract is not null && !value.IsEmpty)
            {
                value = _extract.Match(value.ToString()) is { Success: true } found ? found.Groups[^1].ValueSpan : [];
            }

            if (!value.IsEmpty)
            {
                return _capitals?.IsMatch(value) == true ? value.ToString().ToUpperInvariant() : value;
            }
        }

        return [];
    }

    /// <summary>
    /// A value without the sign by which spreadsheets and programs mark text that looks like a number or a formula.
    /// </summary>
    public ReadOnlySpan<char> Plain(ReadOnlySpan<char> value) =>
        value is ['\'', '=' or '+' or '-' or '@', ..]
        || (value is ['\'', >= '0' and <= '9', ..] && (IsId || IsNumber || IsTime)) ? value[1..] : value;

    /// <summary>What a word means; the word itself if the mapping does not say.</summary>
    public string? MeaningOf(string? word) => _words is null || word is null ? word : _words.MeaningOf(word);

    private string Joined(TableReader row, int[] columns)
    {
        var parts = new List<string>(columns.Length);
        var hasClock = false;
        foreach (var column in columns)
        {
            // A date may have the clock already that a column next to it has too.
            var isClock = IsTime && row[column].Contains(':');
            if (!row[column].IsEmpty && !(isClock && hasClock))
            {
                hasClock |= isClock;
                parts.Add(row[column].ToString());
            }
        }

        return string.Join(' ', parts);
    }

    private static Regex? ExpressionOf(IReadOnlyDictionary<string, string> expressions, string target) =>
        expressions.TryGetValue(target, out var expression)
            ? new Regex(expression, RegexOptions.NonBacktracking | RegexOptions.CultureInvariant) : null;
}
