using System.Text.RegularExpressions;
using Ecom.Import.Tables;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Lookups;

namespace Ecom.Ingestion.Lookups;

/// <summary>Reads a file with one domain on each line, or a CSV file with the column domain.</summary>
internal static partial class DomainFile
{
    private const int MaxDomains = 1_000_000;
    private const int MaxDomainLength = 253;

    /// <exception cref="InvalidDataException">A line is not a domain, or there are none or too many.</exception>
    public static CompiledFile Compile(TextTable file)
    {
        var keys = new HashSet<ulong>();
        foreach (var (number, line) in ReadLines(file))
        {
            if (Clean(line) is { Length: > 0 } text && !IsHeader(text))
            {
                keys.Add(LookupKeys.ForDomain(Parse(text) ?? throw new InvalidDataException(
                    $"Line {number} is not a domain. Write one domain on each line, such as example.com.")).First);
            }

            if (keys.Count > MaxDomains)
            {
                throw new InvalidDataException($"Line {number}: a file can have {MaxDomains:N0} domains.");
            }
        }

        var table = new RangeTable.Builder();
        foreach (var key in keys.Order())
        {
            table.Add((key, key), new RangeValue());
        }

        return keys.Count > 0
            ? new CompiledFile(table.ToBytes(), keys.Count, "Domains and their subdomains")
            : throw new InvalidDataException("The file has no domains.");
    }

    /// <summary>Returns a domain in normal form, or null if the text is not a domain.</summary>
    public static string? Parse(string text) =>
        text.Length <= MaxDomainLength && Mailboxes.NormalizeDomain(text.TrimStart('*', '.', '@')) is var domain
        && Domain().IsMatch(domain)
            ? domain
            : null;

    private static IEnumerable<(int Number, string Text)> ReadLines(TextTable file) => file.Head
        .TakeWhile(row => row.All(cell => Parse(Clean(cell)) is null))
        .Select(row => Array.FindIndex(row, cell => IsHeader(Clean(cell))))
        .FirstOrDefault(index => index >= 0, -1) is >= 0 and var column
            ? ReadColumn(file, column).SkipWhile(line => !IsHeader(Clean(line.Text)))
            : file.Lines;

    private static IEnumerable<(int Number, string Text)> ReadColumn(TextTable file, int column)
    {
        using var rows = file.Open([]);
        while (rows.Read())
        {
            yield return (rows.Line, rows[column].ToString());
        }
    }

    private static string Clean(string line) =>
        CleanText.Clean(line.Split('#', 2)[0])?.Trim('"', ',', ';', ' ') ?? "";

    private static bool IsHeader(string text) => text.ToLowerInvariant() is "domain" or "domains";

    [GeneratedRegex(@"^(?:[a-z0-9_-]+\.)+[a-z][a-z0-9-]+$")]
    private static partial Regex Domain();
}
