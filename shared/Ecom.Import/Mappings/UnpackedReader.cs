using System.Text.RegularExpressions;
using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>Splits a row that contains all lines of an order into one row per line.</summary>
/// <remarks>
/// Placeholders of the line format become extra columns with the same name, such as <c>{quantity}</c>. JSON fields are
/// named by column and path, such as <c>Items.sku</c>.
/// </remarks>
/// <param name="packed">The layout of the packed lines.</param>
/// <param name="header">The names of the table's columns.</param>
/// <param name="added">The names of the columns that are added, from <see cref="AddedColumns"/>.</param>
/// <param name="sharedColumn">The index of a count that the lines of a row share; -1 if there is none.</param>
internal sealed class UnpackedReader(PackedLines packed, string[] header, string[] added, int sharedColumn)
{
    private const string ColumnEnd = "\u001f";

    // Matches "2" and "1.250,00", and for money also "EUR 5" and "5.00 €". The value is optional.
    private const string Number = "[-+]?[0-9][0-9.,']*";
    private const string Unit = @"(?:(?-i:[A-Z]{3})|\p{Sc})?";

    private readonly int[] _columns = FindColumns(packed, header);
    private readonly Regex? _line = packed.Line is { } line ? CreateRegex(line) : null;

    // Why the current row cannot be read.
    private string? _error;

    /// <summary>Whether the table has the columns that contain the lines.</summary>
    public bool HasColumns => _columns.Length > 0 && !_columns.Contains(-1);

    /// <summary>Returns whether a name is a placeholder of the line format, such as "{sku}".</summary>
    public static bool IsPlaceholder(string name) => name is ['{', _, .., '}'];

    /// <summary>Columns that unpacking adds.</summary>
    public static string[] AddedColumns(Mapping mapping) => mapping.Packed switch
    {
        { CountsProducts: true } => ["{product}", "{quantity}"],
        { Line: { } line } => [.. Regex.Matches(line, @"\{(\w+)\}").Select(found => found.Value)],
        { Between: null, In.Names: var lists } => [.. mapping.Fields.Values.SelectMany(columns => columns.Names)
            .Where(name => name.StartsWith(lists[0] + ".", StringComparison.Ordinal)).Distinct()],
        _ => [],
    };

    /// <summary>Returns the lines of all rows, and disposes their reader.</summary>
    public IEnumerable<CellRow> Unpack(TableReader rows)
    {
        using var open = rows;
        while (rows.Read())
        {
            _error = rows.Error;
            var row = new string?[header.Length + added.Length];
            for (var column = 0; column < header.Length; column++)
            {
                row[column] = rows[column].ToString();
            }

            var lines = packed.CountsProducts ? ReadCounts(row)
                : packed.Between is not null || IsSpread(packed) ? Split(row, packed.Between ?? ColumnEnd)
                : ReadJson(row);
            foreach (var line in lines.DefaultIfEmpty(row))
            {
                yield return new(rows.Line, line, _error);
            }
        }
    }

    // Each line of an order has a column of its own, such as line_item_1 and line_item_2.
    private static bool IsSpread(PackedLines packed) => packed.In.Names is [[.., '*']];

    private static int[] FindColumns(PackedLines packed, string[] header)
    {
        var keys = Array.ConvertAll(header, ColumnName.Normalise);
        if (!IsSpread(packed))
        {
            return [.. packed.In.Names.Select(name => keys.IndexOf(ColumnName.Normalise(name)))];
        }

        var start = ColumnName.Normalise(packed.In.Names[0].TrimEnd('*'));
        return [.. Enumerable.Range(0, keys.Length).Where(at => keys[at].StartsWith(start, StringComparison.Ordinal))];
    }

    private IEnumerable<string?[]> ReadCounts(string?[] row) =>
        from column in _columns.Zip(packed.In.Names)
        where !CellValues.IsMissing(row[column.First]) && CellValues.AsCode(row[column.First]!) != "0"
        select (string?[])[.. row[..header.Length], column.Second, row[column.First]];

    private IEnumerable<string?[]> ReadJson(string?[] row)
    {
        var list = packed.In.Names[0];
        var text = row[_columns[0]] ?? "";
        if (text.Length == 0 || JsonFile.TryParse(text) is not { } json)
        {
            _error = text.Length > 0 ? $"'{list}' holds no JSON" : _error;
            return [];
        }

        return JsonCells.Flatten(json).Select(part => (string?[])
            [.. row[..header.Length], .. added.Select(name => part.GetValueOrDefault(name[(list.Length + 1)..]))]);
    }

    private List<string?[]> Split(string?[] row, string between)
    {
        if (IsSpread(packed))
        {
            row[_columns[0]] = string.Join(between, _columns.Select(column => row[column]).Where(text => text != ""));
        }

        var columns = IsSpread(packed) ? _columns[..1] : _columns;
        var unbreakable = between.Replace(' ', '\u00a0');
        var parts = Array.ConvertAll(columns, column => Rejoin(
            (between.Length == 0 ? row[column]! : row[column]!.Replace(unbreakable, between, StringComparison.Ordinal))
                .Split(between, StringSplitOptions.TrimEntries),
            between));
        var count = parts.Max(one => one[^1].Length == 0 ? one.Length - 1 : one.Length);
        if (Array.Exists(parts, one => one.Length < count))
        {
            _error = $"the columns {string.Join(" and ", packed.In.Names)} hold different numbers of parts";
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

            if (sharedColumn >= 0 && int.TryParse(CellValues.AsCode(row[sharedColumn]!), out var units)
                && units >= count)
            {
                line[sharedColumn] = $"{(units / count) + (at < units % count ? 1 : 0)}";
            }

            if (_line is not null && line[_columns[0]] is { Length: > 0 } text)
            {
                var found = _line.Match(text);
                _error = found.Success ? _error : $"'{text}' has not the form '{packed.Line}'";
                foreach (var (index, name) in added.Index())
                {
                    line[header.Length + index] = found.Groups[name.Trim('{', '}')].Value;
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
        var endsWithQuantity = packed.Line!.EndsWith("{quantity}", StringComparison.Ordinal);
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
        var parts = Regex.Split(line, @"(\{\w*\}|\s+)").Where(part => part.Length > 0).Select(part => part switch
        {
            "{}" => ".*?",
            ['{', .. var field, '}'] => $"(?<{field}>{GetPattern(field)})",
            _ => string.IsNullOrWhiteSpace(part) ? @"\s*" : Regex.Escape(part),
        });
        return new Regex($"^{string.Concat(parts)}$", RegexOptions.NonBacktracking | RegexOptions.IgnoreCase);
    }
}
