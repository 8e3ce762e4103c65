using System.Globalization;
using Ecom.Cli.Infrastructure;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Makes features of a column: its numbers, or one for each of its commonest texts.</summary>
internal static class FeatureColumns
{
    // A column with fewer texts than this share is one of numbers with slips.
    private const double MostSlips = 0.1;

    private static readonly string[] _missing = ["", "na", "n/a", "nan", "null", "?"];

    /// <exception cref="SetupException">A few texts stand among numbers.</exception>
    public static IEnumerable<(string Name, float[] Values)> Expand(FileInfo file, string name, List<string> fields)
    {
        var numbers = new float[fields.Count];
        var plain = HasDecimalCommas(fields) ? fields.ConvertAll(field => field.Replace(',', '.')) : fields;
        var texts = plain.Index().Where(field => !IsNumber(field.Item, out numbers[field.Index])).ToArray();
        if (texts.Length == 0)
        {
            return numbers.Any(float.IsFinite) ? [(name, numbers)] : [];
        }

        if (texts.Length < MostSlips * fields.Count)
        {
            throw new SetupException($"{file.Name} row {texts[0].Index + 1}: '{name}' is '{texts[0].Item}', and a "
                + "number in nearly all other rows. Correct it, or leave the column out with --drop.");
        }

        return fields.GroupBy(field => field, StringComparer.OrdinalIgnoreCase)
            .OrderByDescending(group => group.Count()).ThenBy(group => group.Key, StringComparer.Ordinal)
            .Take(LabelledFile.MostTexts)
            .Select(group => (name + LabelledFile.Is + group.Key, fields.Select(
                field => field.Equals(group.Key, StringComparison.OrdinalIgnoreCase) ? 1f : 0).ToArray()));
    }

    // 1,234 alone may be either; 0,5 and 12,25 are told by the digits after the comma.
    private static bool HasDecimalCommas(List<string> fields)
    {
        var commas = fields.FindAll(field => field.Contains(',', StringComparison.Ordinal));
        return commas.Exists(field => field.Length - field.IndexOf(',', StringComparison.Ordinal) != 4)
            && commas.TrueForAll(field => field.Count(letter => letter == ',') == 1)
            && !fields.Exists(field => field.Contains('.', StringComparison.Ordinal));
    }

    private static bool IsNumber(string field, out float value)
    {
        if (bool.TryParse(field, out var isTrue))
        {
            value = isTrue ? 1 : 0;
            return true;
        }

        value = float.NaN;
        return _missing.Contains(field, StringComparer.OrdinalIgnoreCase)
            || (float.TryParse(field, NumberStyles.Float, CultureInfo.InvariantCulture, out value)
                && float.IsFinite(value));
    }
}
