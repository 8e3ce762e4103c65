using Ecom.Import.Mappings;

namespace Ecom.Import.Customers;

/// <summary>Converts dates of birth to ISO 8601. They are calendar days, so no time zone applies.</summary>
internal static class BirthDates
{
    public const string Field = "birthday";

    // A later two-digit year belongs to the last century, because the customer would otherwise be a child.
    private const int MaxShortYear = 2020;

    /// <summary>Returns any other value unchanged, so that ingestion reads a year and reports the rest.</summary>
    public static string? Read(Record? row)
    {
        if (row?[Field] is not { } text)
        {
            return null;
        }

        var format = row.Table.Birthdays is { Example: not null } own && own.TryChoose(null, out var shown) ? shown
            : row.Table.Dates;
        return !format.TryRead(text, TimeZoneInfo.Utc, out var time) ? text
            : $"{time.AddYears(time.Year > MaxShortYear && !text.Contains($"{time.Year}") ? -100 : 0):yyyy-MM-dd}";
    }
}
