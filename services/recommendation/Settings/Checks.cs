namespace Ecom.Recommendation.Settings;

/// <summary>Validation helpers for merchandising requests. They collect errors by JSON path.</summary>
internal static class Checks
{
    private const int LongestText = 100;

    public static void CheckText(this Dictionary<string, string[]> errors, string path, string? text)
    {
        if (text is not { Length: > 0 and <= LongestText })
        {
            errors[path] = [$"1 to {LongestText} characters."];
        }
    }

    /// <summary>Checks that a value is within a range. A missing value is valid.</summary>
    public static void CheckRange(
        this Dictionary<string, string[]> errors, string path, double? value, double least, double most)
    {
        // NaN fails both comparisons.
        if (value is { } given && !(given >= least && given <= most))
        {
            errors[path] = [FormattableString.Invariant($"Must be between {least:0.####} and {most:0.####}.")];
        }
    }
}
