using System.Globalization;
using Ecom.Algorithms.Recommendation;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate;

/// <summary>Lines <c>user item item …</c>, separated by tabs where a line has one, else by blanks or commas.</summary>
internal static class InteractionFile
{
    private const int MaxIdLength = 100;
    private const int Sampled = 1_000;
    private const int MinRatings = 20;
    private const int MaxRating = 10;

    /// <summary>The users' items in the order of the file; ids are added to the indexes.</summary>
    /// <exception cref="SetupException">An id is too long, or the file holds nothing.</exception>
    public static List<(int User, int Item)> Read(string path, IdIndex users, IdIndex items)
    {
        RejectRatings(path);
        var pairs = new List<(int, int)>();
        foreach (var (number, text) in TextLines.Read(path))
        {
            var fields = Fields(text);
            if (Array.Find(fields, field => field.Length > MaxIdLength) is not null)
            {
                throw new SetupException($"{path}, line {number}: an id of more than {MaxIdLength} characters.");
            }

            // A user without items is skipped and is not an error.
            for (var at = 1; at < fields.Length; at++)
            {
                pairs.Add((users.Add(fields[0]), items.Add(fields[at])));
            }
        }

        return pairs.Count > 0
            ? pairs
            : throw new SetupException($"{path}: no line 'user item …' in it.");
    }

    // Without this check, a ratings table would be accepted, with its ratings, times and header read as items.
    private static void RejectRatings(string path)
    {
        var lines = TextLines.Read(path).Take(Sampled)
            .Select(line => line.Text.Split((char[])[' ', ',', ';', '\t', ':'], StringSplitOptions.RemoveEmptyEntries))
            .ToArray();
        // An item may be called "decorating-kit", so a header must also have numbers below it.
        var isNamed = lines.Length > 1
            && lines[0].Any(field => field.Contains("rating", StringComparison.OrdinalIgnoreCase))
            && !lines[0].Any(IsNumber) && lines[1..].Count(fields => fields.Skip(2).Any(IsNumber)) * 2 >= lines.Length;
        var rows = isNamed ? lines[1..] : lines;
        var ratings = rows.Where(fields => fields.Length is 3 or 4).Select(fields => ParseRating(fields[2])).ToArray();
        var looksLikeRatings = rows.Length >= MinRatings && ratings.Length == rows.Length && !ratings.Contains(-1)
            && ratings.Distinct().Count() <= 2 * MaxRating
            && rows.Select(fields => fields[1]).Distinct().Count() > ratings.Distinct().Count();
        if (isNamed || looksLikeRatings)
        {
            throw new SetupException($"{path}: these are ratings, 'user item rating', not lists of items. "
                + "Use --ratings for them.");
        }
    }

    private static bool IsNumber(string field) => NumberText.Read(field.Trim('"'), '.') is not null;

    private static decimal ParseRating(string field) =>
        decimal.TryParse(field, NumberStyles.Float, CultureInfo.InvariantCulture, out var rating)
            && rating is >= 0 and <= MaxRating ? rating : -1;

    private static string[] Fields(string text)
    {
        const StringSplitOptions Clean = StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries;
        return text.Contains('\t', StringComparison.Ordinal)
            ? text.Split('\t', Clean)
            : text.Split([' ', ','], Clean);
    }
}
