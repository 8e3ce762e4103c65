using Ecom.Algorithms.Recommendation;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate;

/// <summary>A file of ratings, in the order of its lines.</summary>
/// <param name="Users">User of each rating.</param>
/// <param name="Items">Item of each rating.</param>
/// <param name="Values">Value of each rating, finite.</param>
/// <param name="UserCount">Different users.</param>
/// <param name="ItemCount">Different items.</param>
internal sealed record RatingsFile(int[] Users, int[] Items, float[] Values, int UserCount, int ItemCount)
{
    /// <summary>Reads lines <c>user item rating [more]</c>.</summary>
    /// <remarks>
    /// Fields are separated by <c>::</c>, spaces or a table separator. The first line is a header if its third field
    /// contains "rating".
    /// </remarks>
    /// <param name="path">The file.</param>
    /// <param name="report">Receives the assumptions made about ambiguous formats.</param>
    /// <exception cref="SetupException">
    /// A field is missing or not a number. The message names the file and line.
    /// </exception>
    public static RatingsFile Read(string path, Action<string>? report = null)
    {
        var (userIndex, itemIndex) = (new IdIndex(), new IdIndex());
        var (users, items, values) = (new List<int>(), new List<int>(), new List<float>());
        var rows = PlainRatings.TryRead(path) ?? FieldRows.Read(TableFile.Open(path)[0]);
        var point = DetectSeparator(rows, path, report);
        var isFirst = true;
        foreach (var (number, fields) in rows)
        {
            if (fields.Length < 3 || fields[0].Length == 0 || fields[1].Length == 0)
            {
                throw new SetupException(
                    $"{path} line {number}: a line is 'user item rating', this is '{string.Join(' ', fields)}'.");
            }

            var isHeader = isFirst && IsHeader(fields);
            isFirst = false;
            if (isHeader)
            {
                continue;
            }

            users.Add(userIndex.Add(fields[0]));
            items.Add(itemIndex.Add(fields[1]));
            values.Add(Value(fields[2], point, path, number));
        }

        return values.Count > 0
            ? new RatingsFile([.. users], [.. items], [.. values], userIndex.Count, itemIndex.Count)
            : throw new SetupException($"{path}: no ratings in it.");
    }

    /// <summary>Whether the first line of a file names its columns.</summary>
    public static bool IsHeader(string[] fields) => fields[2].Contains("rating", StringComparison.OrdinalIgnoreCase);

    // Ratings are never in the thousands, so an ambiguous 1.250 is a decimal.
    private static char DetectSeparator(IEnumerable<(int Line, string[] Fields)> rows, string path, Action<string>? report)
    {
        var formats = new FormatDetector();
        foreach (var (_, fields) in rows)
        {
            formats.ObserveNumber(fields.ElementAtOrDefault(2));
        }

        return formats.AssumePoint(path, report);
    }

    private static float Value(string field, char point, string path, int number) =>
        NumberText.TryReadDouble(field, point, out var value) && float.IsFinite((float)value)
            ? (float)value
            : throw new SetupException($"{path} line {number}: the rating '{field}' is not a finite number.");
}
