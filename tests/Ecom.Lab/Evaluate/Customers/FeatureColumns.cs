using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>
/// Converts a column to features: one numeric feature, or one indicator for each of its most frequent values.
/// </summary>
internal static class FeatureColumns
{
    // A column with less than this share of non-numeric values is treated as numeric with typos.
    private const double MaxTypoShare = 0.1;

    private static readonly string[] _missing = ["", "na", "n/a", "nan", "null", "?"];

    /// <exception cref="SetupException">A numeric column contains a few non-numeric values.</exception>
    public static IEnumerable<(string Name, float[] Values)> Expand(Table table, string name, List<string> fields)
    {
        var numeric = fields.FindAll(field => IsNumber(field, '.', out _) || IsNumber(field, ',', out _));
        if (fields.Count - numeric.Count < MaxTypoShare * fields.Count)
        {
            var formats = new NumberReadings();
            numeric.ForEach(field => formats.Observe(field));
            var point = formats.GetPoint(table);
            float[] numbers = [.. fields.Select((field, row) => IsNumber(field, point, out var number) ? number
                : throw new SetupException($"{table.Name} row {row + 1}: '{name}' is '{field}', and a "
                    + "number in nearly all other rows. Correct it, or leave the column out with --drop."))];
            return numbers.Any(float.IsFinite) ? [(name, numbers)] : [];
        }

        return fields.GroupBy(field => field, StringComparer.OrdinalIgnoreCase)
            .OrderByDescending(group => group.Count()).ThenBy(group => group.Key, StringComparer.Ordinal)
            .Take(LabelledFile.MaxCategories)
            .Select(group => (name + LabelledFile.ValueSeparator + group.Key, fields.Select(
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

        // "SKU123" is text, even though it looks like an amount with a currency code.
        value = (float)(DataFormats.ReadDouble(field, point) ?? double.NaN);
        return float.IsFinite(value) && !NumberText.FindUnit(field).ContainsAnyInRange('A', 'z');
    }
}
