using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>Splits a row that contains all lines of an order into one row per line.</summary>
/// <remarks>
/// Placeholders of the line format become extra columns with the same name, such as <c>{quantity}</c>. JSON fields are
/// named by column and path, such as <c>Items.sku</c>.
/// </remarks>
public sealed class UnpackedReader : CellReader
{
    private const string ColumnEnd = "\u001f";

    // Matches "2" and "1.250,00", and for money also "EUR 5" and "5.00 €". The value is optional.
    private const string Number = "[-+]?[0-9][0-9.,']*";
    private const string Unit = @"(?:(?-i:[A-Z]{3})|\p{Sc})?";

    private readonly TableReader _rows;
    private readonly PackedLines _packed;
    private readonly int[] _columns;
    private readonly Regex? _line;
    private readonly string[] _added;
    private readonly int _width;
    private readonly bool _isSpread;
    private readonly Queue<string?[]> _waiting = new();

    /// <param name="rows">The raw rows.</param>
    /// <param name="packed">The layout of the packed lines.</param>
    /// <param name="columns">The indexes of the columns that contain lines.</param>
    /// <param name="width">The number of columns in the table.</param>
    /// <param name="added">Names of the columns that are added, from <see cref="AddedColumns"/>.</param>
    public UnpackedReader(TableReader rows, PackedLines packed, int[] columns, int width, string[] added)
    {
        (_rows, _packed, _columns, _width, _added) = (rows, packed, columns, width, added);
        _line = packed.Line is { } line ? CreateRegex(line) : null;
        _isSpread = IsSpread(packed);
    }

    /// <summary>The index of a count that the lines of a row share; -1 if there is none.</summary>
    public int SharedColumn { get; init; } = -1;

    /// <summary>Whether each line of an order has a column of its own, such as line_item_1 and line_item_2.</summary>
    public static bool IsSpread(PackedLines packed) => packed.In.Names is [[.., '*']];

    /// <summary>Returns whether a name is a placeholder of the line format, such as "{sku}".</summary>
    public static bool IsPlaceholder(string name) => name is ['{', _, .., '}'];

    /// <summary>Columns that unpacking adds.</summary>
    public static string[] AddedColumns(Mapping mapping)
    {
        if (mapping.Packed is not { } packed)
        {
            return [];
        }

        return packed.CountsProducts ? ["{product}", "{quantity}"]
            : packed.Line is { } line
            ? [.. Regex.Matches(line, @"\{(\w+)\}").Select(found => found.Value)]
            : packed.Between is not null ? []
            : [.. mapping.Fields.Values.SelectMany(columns => columns.Names)
                .Where(name => name.StartsWith(packed.In.Names[0] + ".", StringComparison.Ordinal)).Distinct()];
    }

    public override bool Read()
    {
        if (_waiting.TryDequeue(out var next))
        {
            Cells = next;
            return true;
        }

        if (!_rows.Read())
        {
            return false;
        }

        (Line, Error) = (_rows.Line, _rows.Error);
        var row = new string?[_width + _added.Length];
        for (var column = 0; column < _width; column++)
        {
            row[column] = _rows[column].ToString();
        }

        foreach (var line in _packed.CountsProducts ? ReadCounts(row)
            : _packed.Between is { } between ? Split(row, between)
            : _isSpread ? Split(row, ColumnEnd) : ReadJson(row))
        {
            _waiting.Enqueue(line);
        }

        Cells = _waiting.Count > 0 ? _waiting.Dequeue() : row;
        return true;
    }

    public override void Dispose() => _rows.Dispose();

    private IEnumerable<string?[]> ReadCounts(string?[] row) =>
        from column in _columns.Zip(_packed.In.Names)
        where !CellValues.IsMissing(row[column.First]) && CellValues.AsCode(row[column.First]!) != "0"
        select (string?[])[.. row[.._width], column.Second, row[column.First]];

    private IEnumerable<string?[]> ReadJson(string?[] row)
    {
        IReadOnlyList<Dictionary<string, string>> parts;
        try
        {
            parts = row[_columns[0]] is { Length: > 0 } text ? JsonCells.Flatten(JsonElement.Parse(text)) : [];
        }
        catch (JsonException)
        {
            Error = $"'{_packed.In.Names[0]}' holds no JSON";
            return [];
        }

        return parts.Select(part =>
        {
            var line = row.ToArray();
            foreach (var (index, name) in _added.Index())
            {
                line[_width + index] = part.GetValueOrDefault(name[(_packed.In.Names[0].Length + 1)..]);
            }

            return line;
        });
    }

    private List<string?[]> Split(string?[] row, string between)
    {
        if (_isSpread)
        {
            row[_columns[0]] = string.Join(between, _columns.Select(column => row[column]).Where(text => text != ""));
        }

        var columns = _isSpread ? _columns[..1] : _columns;
        var unbreakable = between.Replace(' ', '\u00a0');
        var parts = Array.ConvertAll(columns, column => Rejoin(
            (between.Length == 0 ? row[column]! : row[column]!.Replace(unbreakable, between, StringComparison.Ordinal))
                .Split(between, StringSplitOptions.TrimEntries),
            between));
        var count = parts.Max(one => one[^1].Length == 0 ? one.Length - 1 : one.Length);
        if (Array.Exists(parts, one => one.Length < count))
        {
            Error = $"the columns {string.Join(" and ", _packed.In.Names)} hold different numbers of parts";
            return [];
        }

        var lines = new List<string?[]>(count);
        for (var at = 0; at < count; at++)
        {
            var line = row.ToArray();
            foreach (var (index, column) in columns.Index())
            {
                line[column] = parts[index][at];
            }

            if (SharedColumn >= 0 && int.TryParse(CellValues.AsCode(row[SharedColumn]!), out var units)
                && units >= count)
            {
                line[SharedColumn] = $"{(units / count) + (at < units % count ? 1 : 0)}";
            }

            if (_line is not null && line[_columns[0]] is { Length: > 0 } text)
            {
                var found = _line.Match(text);
                Error = found.Success ? Error : $"'{text}' has not the form '{_packed.Line}'";
                foreach (var (index, name) in _added.Index())
                {
                    line[_width + index] = found.Groups[name.Trim('{', '}')].Value;
                }
            }

            lines.Add(line);
        }

        return lines;
    }

    // A product name may contain the separating comma, so a part that is no line is joined to the previous one, or
    // to the next one if lines end with their quantity.
    private string[] Rejoin(string[] parts, string between)
    {
        if (_line is null || !between.StartsWith(','))
        {
            return parts;
        }

        var joined = new List<string>(parts.Length);
        var endsWithQuantity = _packed.Line!.EndsWith("{quantity}", StringComparison.Ordinal);
        foreach (var part in parts)
        {
            if (joined.Count > 0 && part.Length > 0 && !IsLine(endsWithQuantity ? joined[^1] : part))
            {
                joined[^1] += between + part;
            }
            else
            {
                joined.Add(part);
            }
        }

        return [.. joined];

        // "XL" has the form "{quantity} x {product}" too.
        bool IsLine(string text) => _line.Match(text) is { Success: true } found
            && found.Groups[Targets.Quantity] is not { Success: true, Length: 0 };
    }

    private static string GetPattern(string field) =>
        Targets.IsMoney(field) ? $@"(?:{Unit}\s?{Number}\s?{Unit})?"
            : Targets.IsNumber(field) ? $"(?:{Number})?" : ".*?";

    // In a format such as "{quantity} x {product}", placeholders match lazily, {} matches anything, and a space matches
    // any whitespace.
    private static Regex CreateRegex(string line)
    {
        var expression = new StringBuilder("^");
        foreach (var part in Regex.Split(line, @"(\{\w*\}|\s+)").Where(part => part.Length > 0))
        {
            expression.Append(part is "{}" ? ".*?"
                : IsPlaceholder(part) ? $"(?<{part[1..^1]}>{GetPattern(part[1..^1])})"
                : string.IsNullOrWhiteSpace(part) ? @"\s*"
                : Regex.Escape(part));
        }

        return new Regex(
            expression.Append('$').ToString(), RegexOptions.NonBacktracking | RegexOptions.IgnoreCase);
    }
}
