using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Makes features of a column: its numbers, or one for each of its commonest texts.</summary>
internal static class FeatureColumns
{
    // A column with fewer texts than this share is one of numbers with slips.
    private const double MostSlips = 0.1;

    private static readonly string[] _missing = ["", "na", "n/a", "nan", "null", "?"];

    /// <exception cref="SetupException">A few texts stand among numbers.</exception>
    public static IEnumerable<(string Name, float[] Values)> Expand(Table table, string name, List<string> fields)
    {
        var numeric = fields.FindAll(field => IsNumber(field, '.', out _) || IsNumber(field, ',', out _));
        if (fields.Count - numeric.Count < MostSlips * fields.Count)
        {
            var spelling = new Spelling();
            numeric.ForEach(field => spelling.SeeNumber(field));
            var point = spelling.PointOf(table);
            float[] numbers = [.. fields.Select((field, row) => IsNumber(field, point, out var number) ? number
                : throw new SetupException($"{table.Name} row {row + 1}: '{name}' is '{field}', and a "
                    + "number in nearly all other rows. Correct it, or leave the column out with --drop."))];
            return numbers.Any(float.IsFinite) ? [(name, numbers)] : [];
        }

        return fields.GroupBy(field => field, StringComparer.OrdinalIgnoreCase)
            .OrderByDescending(group => group.Count()).ThenBy(group => group.Key, StringComparer.Ordinal)
            .Take(LabelledFile.MostTexts)
            .Select(group => (name + LabelledFile.Is + group.Key, fields.Select(
                field => field.Equals(group.Key, StringComparison.OrdinalIgnoreCase) ? 1f : 0).ToArray()));
    }

    private static bool IsNumber(string field, char point, out float value)
    {
        if (bool.TryParse(field, out var isTrue))
        {
            value = isTrue ? 1 : 0;
            return true;
        }

        value = float.NaN;
        if (_missing.Contains(field, StringComparer.OrdinalIgnoreCase))
        {
            return true;
        }

        // "SKU123" is a text, though an amount may be written so.
        var isNumber = NumberText.TryReadDouble(field, point, out var number)
            && !NumberText.UnitOf(field).ContainsAnyInRange('A', 'z');
        value = (float)number;
        return isNumber && float.IsFinite(value);
    }
}
