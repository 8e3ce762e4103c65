using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>Finds the mapping of a table from its columns.</summary>
public static class MappingDetector
{
    private const int MaxListedColumns = 20;
    private const int MaxNameLength = 40;

    /// <summary>Returns the tables of the files with their mappings.</summary>
    /// <param name="files">
    /// The tables of each file. In a file with several tables, unrecognised ones are skipped.
    /// </param>
    /// <param name="userMappings">The user's mappings, which take precedence over the presets.</param>
    /// <exception cref="SetupException">No table in a file is recognised. The message lists its columns.</exception>
    public static IReadOnlyList<MappedTable> Detect(
        IReadOnlyList<IReadOnlyList<Table>> files, IReadOnlyList<Mapping> userMappings)
    {
        var mapped = new List<MappedTable>();
        foreach (var tables in files)
        {
            var known = tables
                .Select(table => (Table: table, Found: Find(table, userMappings)
                    ?? Find(table, [.. MappingFile.Presets.Where(mapping => !mapping.IsCommon)])
                    ?? Find(table, [.. MappingFile.Presets.Where(mapping => mapping.IsCommon)])))
                .Where(table => table.Found is not null).ToArray();
            if (known.Length == 0)
            {
                throw Unknown(tables, userMappings);
            }

            foreach (var (table, found) in known)
            {
                mapped.Add(new MappedTable(table, found!.Value.Mapping, found.Value.Row, mapped.Count));
            }
        }

        return mapped;
    }

    // The header may be below a title. The mapping that matches the most columns wins.
    private static (Mapping Mapping, int Row)? Find(Table table, IReadOnlyList<Mapping> mappings)
    {
        (Mapping Mapping, int Row)? best = null;
        var bestCount = 0;
        foreach (var (row, cells) in table.Head.Index())
        {
            var columns = ColumnName.GetIndexes(cells, mappings.All(mapping => mapping.IsCommon)).Keys.ToHashSet();
            foreach (var mapping in mappings)
            {
                if (Missing(mapping, columns).Count == 0
                    && !mapping.Unless.Any(column => columns.Contains(ColumnName.Normalise(column)))
                    && NamedColumns(mapping).Count(columns.Contains) is var named
                    && named > bestCount)
                {
                    (best, bestCount) = ((mapping, row), named);
                }
            }
        }

        return best;
    }

    private static List<string> Missing(Mapping mapping, HashSet<string> columns) =>
        mapping.KnownBy.Count > 0
            ? [.. mapping.KnownBy.Where(column => !column.Names.Any(name => columns.Contains(ColumnName.Normalise(name))))
                .Select(column => column.Names[0])]
            : [.. IdentifyingColumns(mapping)
                .Where(field => !field.Names.SelectMany(name => name.Split(Columns.Join))
                    .Any(name => HasColumn(mapping, columns, name)))
                .Select(field => field.Names[0])];

    private static IEnumerable<Columns> IdentifyingColumns(Mapping mapping) =>
        mapping.Fields.Where(field => !OptionalFields.All.Contains(field.Key)).Select(field => field.Value);

    // Columns created by unpacking are not in the file.
    private static bool HasColumn(Mapping mapping, HashSet<string> columns, string name) =>
        columns.Contains(ColumnName.Normalise(name)) || UnpackedReader.IsPlaceholder(name)
        || mapping.Packed?.In.Names.Any(column => name.StartsWith(column + ".", StringComparison.Ordinal)) == true;

    private static IEnumerable<string> NamedColumns(Mapping mapping) =>
        IdentifyingColumns(mapping).Concat(mapping.KnownBy).SelectMany(field => field.Names)
            .SelectMany(name => name.Split(Columns.Join)).Select(ColumnName.Normalise).Distinct();

    private static SetupException Unknown(IReadOnlyList<Table> tables, IReadOnlyList<Mapping> userMappings)
    {
        var table = tables[0];
        var header = table.Head.MaxBy(row => row.Count(cell => cell.Length > 0)) ?? [];
        var columns = header.Select(ColumnName.Normalise).ToHashSet();
        var nearest = userMappings.Concat(MappingFile.Presets)
            .Select(mapping => (Mapping: mapping, Missing: Missing(mapping, columns)))
            .Where(one => one.Missing.Count > 0)
            .MinBy(one => (
                (double)one.Missing.Count / Math.Max(1, Math.Max(one.Mapping.KnownBy.Count, 4)), one.Mapping.IsCommon));
        var hint = userMappings.Count > 0 || nearest.Missing.Count <= nearest.Mapping.KnownBy.Count / 2
            ? $" For {nearest.Mapping.Title ?? nearest.Mapping.Name} it lacks {string.Join(", ", nearest.Missing)}."
            : "";
        var named = string.Join(", ", header.Where(cell => cell.Length > 0).Take(MaxListedColumns)
            .Select(cell => cell[..Math.Min(cell.Length, MaxNameLength)]));
        return new SetupException(
            $"{table.Name}: its columns are those of no known export.{hint} It has: {named}. Known are "
            + $"{string.Join("; ", MappingFile.Presets.Select(mapping => mapping.Title))}. For any other file --map "
            + "says what the columns mean: see docs/connect/importing.md.");
    }
}
