using System.Text.RegularExpressions;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Lookups;
using Ecom.Uploads;

namespace Ecom.Ingestion.Lookups;

/// <summary>Reads a file with one domain on each line, or a CSV file with the column domain.</summary>
internal static partial class DomainFile
{
    private const int MaxDomains = 1_000_000;
    private const int MaxDomainLength = 253;

    /// <exception cref="InvalidDataException">A line is not a domain, or there are none or too many.</exception>
    public static CompiledFile Compile(TypedTable file)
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

    private static IEnumerable<(int Number, string Text)> ReadLines(TypedTable file)
    {
        var above = file.Head.TakeWhile(row => row.All(cell => Parse(Clean(cell)) is null)).ToArray();
        var column = above.Select(row => Array.FindIndex(row, cell => IsHeader(Clean(cell))))
            .FirstOrDefault(index => index >= 0, -1);
        if (column < 0 && above.Any(row => Clean(row[0]).Length > 0))
        {
            file.CheckSeparator(null);
        }

        return column < 0
            ? file.ReadRows().Select(row => (row.Line, string.Join(',', row.Fields)))
            : file.ReadRows().Select(row => (row.Line, Text: row.Fields.ElementAtOrDefault(column) ?? ""))
                .SkipWhile(line => !IsHeader(Clean(line.Text)));
    }

    private static string Clean(string line) =>
        CleanText.Clean(line.Split('#', 2)[0])?.Trim('"', ',', ';', ' ') ?? "";

    private static bool IsHeader(string text) => text.ToLowerInvariant() is "domain" or "domains";

    [GeneratedRegex(@"^(?:[a-z0-9_-]+\.)+[a-z][a-z0-9-]+$")]
    private static partial Regex Domain();
}
