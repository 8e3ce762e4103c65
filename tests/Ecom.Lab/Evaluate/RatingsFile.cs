using System.Globalization;
using Ecom.Algorithms.Recommendation;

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
    /// <exception cref="SetupException">
    /// A field is missing or not a number. The message names the file and line.
    /// </exception>
    public static RatingsFile Read(string path)
    {
        var (userIndex, itemIndex) = (new IdIndex(), new IdIndex());
        var (users, items, values) = (new List<int>(), new List<int>(), new List<float>());
        var isFirst = true;
        foreach (var (number, fields) in FieldRows.Read(path))
        {
            if (fields.Length < 3 || fields[0].Length == 0 || fields[1].Length == 0)
            {
                throw new SetupException(
                    $"{path} line {number}: a line is 'user item rating', this is '{string.Join(' ', fields)}'.");
            }

            var isHeader = isFirst && fields[2].Contains("rating", StringComparison.OrdinalIgnoreCase);
            isFirst = false;
            if (isHeader)
            {
                continue;
            }

            users.Add(userIndex.Add(fields[0]));
            items.Add(itemIndex.Add(fields[1]));
            values.Add(Value(fields[2], path, number));
        }

        return values.Count > 0
            ? new RatingsFile([.. users], [.. items], [.. values], userIndex.Count, itemIndex.Count)
            : throw new SetupException($"{path}: no ratings in it.");
    }

    // Ratings are never in the thousands, so a point or a comma is the decimal sign.
    private static float Value(string field, string path, int number) =>
        float.TryParse(field.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
        && float.IsFinite(value)
            ? value
            : throw new SetupException($"{path} line {number}: the rating '{field}' is not a finite number.");
}
