using System.Globalization;
using Ecom.Import;
using Ecom.Import.Mappings;
using Ecom.Import.Tables;
using Microsoft.AspNetCore.Http;

namespace Ecom.Uploads;

/// <summary>Reads the numbers and dates of an uploaded table in the format that its sender has chosen.</summary>
/// <remarks>Without a choice, the other values decide what 1,200 and 03/04/2027 mean, or the sender is asked.</remarks>
/// <param name="dates">The name of a <see cref="DateFormat"/>, or null.</param>
/// <param name="decimalSign">"point", "comma" or null.</param>
/// <param name="ids">"numbers", "as-written" or null.</param>
public sealed class ValueFormats(string? dates = null, string? decimalSign = null, string? ids = null)
{
    private const int FirstYear = 1000;

    private readonly NumberReadings _numbers = new();
    private readonly DateReadings _times = new();
    private readonly DateFormat? _dates = dates is null ? null : DateFormat.Parse(dates);

    private readonly char? _point = decimalSign switch
    {
        null => null,
        "point" => '.',
        "comma" => ',',
        _ => throw new SetupException("decimal must be point or comma."),
    };

    private readonly bool? _areIdsNumbers = ids switch
    {
        null => null,
        "numbers" => true,
        "as-written" => false,
        _ => throw new SetupException("ids must be numbers or as-written."),
    };

    /// <summary>Removes the thousands separators that a spreadsheet has added to a column of ids.</summary>
    /// <exception cref="BadHttpRequestException">The sender must say whether the ids are numbers.</exception>
    public void UngroupIds(IEnumerable<string[]> rows, int column)
    {
        var filled = rows.Where(row => row.ElementAtOrDefault(column)?.Length > 0).ToList();
        var written = filled.Select(row => row[column]).ToArray();
        if (SpreadsheetId.AreGrouped(written) && written.First(id => SpreadsheetId.Ungroup(id) != id) is var example
            && (_areIdsNumbers ?? throw Upload.Ask($"The id {example} may have a thousands separator.", "ids",
                ("numbers", $"A number: {SpreadsheetId.Ungroup(example)}"), ("as-written", $"As written: {example}"))))
        {
            filled.ForEach(row => row[column] = SpreadsheetId.Ungroup(row[column]));
        }
    }

    /// <summary>Notes a value of the table. Call it for all numbers and dates before reading the first.</summary>
    public void Observe(string? text)
    {
        _numbers.Observe(text);
        _times.Observe(text);
    }

    /// <summary>Returns null if the text is no number.</summary>
    /// <param name="text">The value.</param>
    /// <param name="isSmall">Whether the value is known to have no thousands separator.</param>
    /// <exception cref="BadHttpRequestException">The sender must choose the decimal sign.</exception>
    public decimal? ReadNumber(string text, bool isSmall = false)
    {
        var own = new NumberReadings();
        own.Observe(text);
        return NumberText.Read(text, _point
            ?? (own.TryChoose(default, out var point) ? point
                : isSmall ? text.Contains(',') ? ',' : '.'
                : _numbers.Example is not null && _numbers.TryChoose(default, out point) ? point
                : throw Upload.Ask($"The number {text} can be read in two ways.", "decimal",
                    ("point", $"Decimal point: {Show('.')}"), ("comma", $"Decimal comma: {Show(',')}"))));

        string Show(char sign) => NumberText.Read(text, sign)!.Value.ToString("0.###", CultureInfo.InvariantCulture);
    }

    /// <summary>Returns the time with the offset at which it is written, or null if the text is no date.</summary>
    /// <param name="text">The value.</param>
    /// <param name="zone">The time zone of a time without one.</param>
    /// <exception cref="BadHttpRequestException">The sender must choose the format of dates.</exception>
    public DateTimeOffset? ReadTime(string text, TimeZoneInfo zone)
    {
        var own = new DateReadings();
        own.Observe(text);
        var time = Read(_dates
            ?? (own.TryChoose(null, out var order) || (_times.Example is not null && _times.TryChoose(null, out order))
                ? order
                : throw Ask("can be read in two ways", [DateFormat.DayFirst, DateFormat.MonthFirst])));
        return time is null && _dates is null
            && DateFormat.Languages.Where(one => Read(one) is not null).ToArray() is [_, ..] languages
                ? throw Ask("is not in English", languages)
                : time;

        DateTimeOffset? Read(DateFormat format) =>
            format.TryRead(text, zone, out var read) && read.Year >= FirstYear ? read : null;

        BadHttpRequestException Ask(string cause, DateFormat[] formats) => Upload.Ask(
            $"The date {text} {cause}.",
            "dates",
            [.. formats.Select(one => (one.Name, string.Create(
                CultureInfo.InvariantCulture,
                $"{(one.Culture.IsNeutralCulture ? one.Culture.EnglishName : one.Name)}: {Read(one):d MMMM yyyy}")))]);
    }
}
