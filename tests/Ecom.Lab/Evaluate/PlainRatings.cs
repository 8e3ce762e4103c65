using System.Globalization;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate;

/// <summary>Reads machine-written ratings, which have no quotation marks and use a decimal point.</summary>
/// <remarks>
/// The separator is detected from the first line only, so that neither an id such as <c>{7}</c> nor a list of genres
/// after the rating changes the detected format.
/// </remarks>
internal static class PlainRatings
{
    private static readonly string[] _separators = ["::", "\t", ","];

    /// <summary>Returns the fields of each line; null if the file has a different format.</summary>
    public static IEnumerable<(int Line, string[] Fields)>? TryRead(string path)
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
            // A workbook or an archive is not text. Other errors are reported when the file is read as a table.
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
