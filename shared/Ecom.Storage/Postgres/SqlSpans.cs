using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Ecom.Storage.Postgres;

/// <summary>Names the span of an SQL statement after what it does. Npgsql calls them all "postgresql".</summary>
internal static partial class SqlSpans
{
    private const int MaxTables = 3;

    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace;

    public static void Rename(Activity span)
    {
        if (span.IsAllDataRequested && span.GetTagItem("db.query.text") is string sql)
        {
            span.DisplayName = Summarize(sql);
        }
    }

    /// <summary>Returns the tables that a statement writes, or else those that it reads, with the operation.</summary>
    public static string Summarize(string sql)
    {
        if (Write().Matches(sql) is { Count: > 0 } writes)
        {
            return string.Join(", ", writes.Select(Describe).Distinct().Take(MaxTables));
        }

        string[] tables = [.. Read().Matches(sql).Select(GetName).Except(Subquery().Matches(sql).Select(GetName))];
        return tables.Length > 0 ? $"SELECT {string.Join(", ", tables.Take(MaxTables))}" : Describe(Start().Match(sql));
    }

    private static string GetName(Match match) => match.Groups["name"].Value;

    private static string Describe(Match match) =>
        $"{match.Groups["verb"].Value.ToUpperInvariant()} {GetName(match)}".TrimEnd();

    [GeneratedRegex(
        """
        \b( (?<verb>insert|merge)\s+into | (?<verb>delete)\s+from | (?<verb>copy)
            | (?<!\b(for|do|key|then)\s+)(?<verb>update) ) \s+(?<name>\w+)
        """,
        Options)]
    private static partial Regex Write();

    [GeneratedRegex(@"\b(?<!(distinct|extract\(\w+)\s+)(from|join)\s+(?!lateral\b)(?<name>\w+)\b(?![(.])", Options)]
    private static partial Regex Read();

    [GeneratedRegex(@"\b(?<name>\w+)\s+as\s+(materialized\s+)?\(", Options)]
    private static partial Regex Subquery();

    [GeneratedRegex(@"(?<verb>\w+)(\s+(?<name>\w+)\()?", Options)]
    private static partial Regex Start();
}
