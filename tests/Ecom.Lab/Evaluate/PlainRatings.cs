using System.Globalization;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate;

/// <summary>Ratings as programs write them: no quotation marks, and a point before the fraction.</summary>
/// <remarks>
/// The first line alone says what separates fields, so that neither an id such as <c>{7}</c> nor a list of genres
/// behind the rating makes the file one of another kind.
/// </remarks>
internal static class PlainRatings
{
    private static readonly string[] _separators = ["::", "\t", ","];

    /// <summary>The fields of each line; null if the file is not of this form.</summary>
    public static IEnumerable<(int Line, string[] Fields)>? Of(string path)
    {
        try
        {
            var lines = TextLines.Read(path);
            var separator = Array.Find(_separators, (lines.FirstOrDefault().Text ?? "").Contains);
            var rows = lines.Select(line => (line.Number, Fields: separator is null
                ? line.Text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
                : line.Text.Split(separator, StringSplitOptions.TrimEntries)));
            return rows.Index().All(row => IsPlain(row.Item.Fields, isFirst: row.Index == 0)) ? rows : null;
        }
        catch (SetupException)
        {
            // A workbook or an archive is not text. Other faults are reported when the file is read as a table.
            return null;
        }
    }

    // "1;10;3,5;0,25" has three fields between commas too.
    private static bool IsPlain(string[] fields, bool isFirst) =>
        fields.Length >= 3 && fields[0].AsSpan().Count(';') < 2 && fields[0].AsSpan().Count('|') < 2
        && !(fields.Any(field => field.StartsWith('"')) && fields.Any(field => field.EndsWith('"')))
        && (float.TryParse(fields[2], NumberStyles.Float, CultureInfo.InvariantCulture, out _)
            || (isFirst && RatingsFile.IsHeader(fields) && !fields[2].Contains("\":", StringComparison.Ordinal)));
}
