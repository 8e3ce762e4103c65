using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>Finds the mapping of a table from its columns.</summary>
public static class MappingDetector
{
    // The columns that no other export is likely to have, by which one is known although it lacks others.
    private const int MinOwnColumns = 3;

    /// <summary>Returns the mapping that recognises a table, and its header row; null if none does.</summary>
    /// <param name="table">The table.</param>
    /// <param name="userMappings">The user's mappings, which take precedence over the presets.</param>
    /// <param name="isCommonName">Whether a column's name says nothing about the program that wrote it.</param>
    public static (Mapping Mapping, int Row)? Find(
        Table table, IReadOnlyList<Mapping> userMappings, Func<string, bool> isCommonName)
    {
        var first = Math.Min(0, TableHeader.Find(table));
        var rows = Enumerable.Range(first, table.Head.Count - first).Select(row => new Header(table, row)).ToArray();
        var presets = MappingFile.Presets.Where(mapping => !mapping.IsCommon).ToArray();
        return FindBest(userMappings.Where(mapping => mapping.File is not null), IsComplete)
            ?? FindBest(userMappings, IsComplete) ?? FindBest(presets, IsComplete) ?? FindBest(presets, IsMostlyThere);

        // The header may be below a title. The mapping that matches the most columns wins.
        (Mapping, int)? FindBest(IEnumerable<Mapping> mappings, Func<Mapping, Header, bool> fits) => (
            from mapping in mappings
            where table.Name.Contains(mapping.File ?? "", StringComparison.OrdinalIgnoreCase)
            let names = GetNames(mapping)
            from row in rows
            where mapping.Header is { } header ? TableHeader.AreSame(header, row.Cells)
                : row.Keys.Overlaps(names) && !mapping.Unless.Any(row.Has) && fits(mapping, row)
            orderby names.Count(row.Keys.Contains) descending, row.Row
            select ((Mapping, int)?)(mapping, row.Row)).FirstOrDefault();

        bool IsComplete(Mapping mapping, Header row) => FindMissing(mapping, row.Has).Length == 0;

        bool IsMostlyThere(Mapping mapping, Header row) =>
            FindMissing(mapping, row.Has).Length * 2 <= mapping.KnownBy.Count
            && GetNames(mapping).Where(row.Keys.Contains).ToArray() is var found
            && found.Length * 2 >= Math.Min(row.Keys.Count, GetFields(mapping).Count())
            && found.Count(name => !isCommonName(name)) >= MinOwnColumns;
    }

    /// <summary>Says what a header lacks for a mapping of which it has most columns; null if there is none.</summary>
    public static string? DescribeNearMiss(IReadOnlyList<string> header, IEnumerable<Mapping> mappings) => (
        from mapping in mappings
        let missing = FindMissing(mapping, header)
        where mapping.Header is null && missing.Length > 0 && missing.Length * 2 <= FindMissing(mapping, []).Length
        select $"For {mapping.Title ?? mapping.Name} it lacks {string.Join(", ", missing)}.").FirstOrDefault();

    /// <summary>Returns the columns by which a mapping is known, and which a header lacks.</summary>
    public static string[] FindMissing(Mapping mapping, IReadOnlyList<string> header) => FindMissing(
        mapping, name => ColumnName.GetIndexes(header, isCommon: false).ContainsKey(ColumnName.Normalise(name)));

    // Columns created by unpacking are not in the file.
    private static string[] FindMissing(Mapping mapping, Func<string, bool> has) =>
    [
        .. from columns in mapping.KnownBy.Count > 0 ? mapping.KnownBy : GetFields(mapping)
           where !columns.Names.SelectMany(name => name.Split(Columns.Join)).Any(name => has(name)
               || UnpackedReader.IsPlaceholder(name)
               || mapping.Packed?.In.Names.Any(list => name.StartsWith(list + ".", StringComparison.Ordinal)) == true)
           select columns.Names[0],
    ];

    private static IEnumerable<Columns> GetFields(Mapping mapping) =>
        mapping.Fields.Where(field => !OptionalFields.All.Contains(field.Key)).Select(field => field.Value);

    private static string[] GetNames(Mapping mapping) =>
    [
        .. GetFields(mapping).Concat(mapping.KnownBy).SelectMany(field => field.Names)
            .SelectMany(name => name.Split(Columns.Join)).Select(ColumnName.Normalise).Distinct(),
    ];

    private sealed record Header(Table Table, int Row)
    {
        public string[] Cells { get; } = TableHeader.GetNames(Table, Row);

        public HashSet<string> Keys => field ??= [.. ColumnName.GetIndexes(Cells, isCommon: false).Keys];

        public bool Has(string name) => Keys.Contains(ColumnName.Normalise(name));
    }
}
