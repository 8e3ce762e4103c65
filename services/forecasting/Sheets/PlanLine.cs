using System.Text.RegularExpressions;
using Ecom.Import.Mappings;
using Ecom.Import.Tables;
using Ecom.Uploads;

namespace Ecom.Forecasting.Sheets;

/// <summary>One line of a file, read column by column.</summary>
/// <exception cref="InvalidFieldException">Thrown by any method if the field cannot be parsed.</exception>
internal sealed partial class PlanLine(PlanSheet sheet, SheetRow row, ValueFormats formats, string baseCurrency)
{
    private const double MaxMoney = 1e15;

    private static readonly char[] _itemSeparators = [',', ';', '|'];

    private static readonly string[] _textColumns =
    [
        "id", "productId", "products", "name", "supplier", "reason", "number", "supplierSku", "category", "address",
        "competitor", "source",
    ];

    /// <summary>Line of the file, from 1.</summary>
    public int Number => row.Line;

    public PlanSheet Sheet => sheet;

    /// <summary>The reason why the line as a whole is unreadable, or null.</summary>
    public string? Error => row.Error ?? (sheet.IsText && FindStray() is { } stray
        ? $"'{stray}' has no column. Put values with a comma or semicolon in quotes."
        : null);

    /// <summary>Lets the line's numbers and dates show the formats of its sheet.</summary>
    public void ObserveFormats()
    {
        foreach (var column in sheet.Columns.Keys.Except(_textColumns))
        {
            var parts = column == "closedPeriods" ? Cell(column).Split(_itemSeparators) : [Cell(column)];
            foreach (var value in parts.SelectMany(part => RangeSign().Split(part)))
            {
                formats.Observe(value.Trim());
            }
        }
    }

    /// <summary>Returns whether the file has a column, even if it is empty.</summary>
    public bool Has(string column) => sheet.Columns.ContainsKey(column);

    /// <returns>The field as it is written, which is empty if it is missing.</returns>
    public string Cell(string column) =>
        sheet.Columns.TryGetValue(column, out var at) && at < row.Fields.Length ? row.Fields[at] : "";

    /// <returns>Null if the field is empty.</returns>
    public string? Text(string column)
    {
        // A pasted name may have a no-break space, which would make it a second company.
        var text = (column is "supplier" or "competitor" ? Cell(column).Replace('\u00a0', ' ') : Cell(column)).AsSpan();

        // Exports put an apostrophe before text that looks like a formula.
        text = text is ['\'', '=' or '+' or '-' or '@', ..] ? text[1..] : text;
        return column is "productId" or "number" && SpreadsheetId.Repair(ref text) is { } problem
            ? throw new InvalidFieldException(column, $"{char.ToUpperInvariant(problem[0])}{problem[1..]}.")
            : text.IsEmpty ? null : text.ToString();
    }

    /// <returns>Null if the field is empty or has a placeholder such as n/a.</returns>
    public string? Value(string column) => Cell(column) is "#N/A" or ['#', .., '!' or '?']
        ? throw new InvalidFieldException(column, $"'{Cell(column)}' is the error of a formula.")
        : CellValues.IsMissing(Cell(column)) ? null : Text(column);

    public string RequiredText(string column) => Text(column) ?? throw CreateMissingError(column);

    /// <summary>Returns the values of a field, split at commas, semicolons or vertical bars.</summary>
    public string[]? Items(string column) => Text(column)?.Split(
        _itemSeparators, StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns the ends of each range in a list such as "Mon to Wed; Fri".</summary>
    public IEnumerable<(string First, string Last)> Ranges(string column) =>
        from item in Value(column) is null ? [] : Items(column)!
        let ends = RangeSign().Split(item, 2)
        select (ends[0].Trim(), ends[^1].Trim());

    /// <summary>Parses a part of a field as the day that it names, whatever time and zone follow.</summary>
    public DateOnly Day(string column, string part) => formats.ReadTime(part, TimeZoneInfo.Utc) is { } time
        ? DateOnly.FromDateTime(time.DateTime)
        : throw new InvalidFieldException(column, $"'{part}' is not a calendar date: write it like 2027-03-31.");

    public DateOnly RequiredDay(string column) => Day(column) ?? throw CreateMissingError(column);

    /// <returns>Null if the field is empty.</returns>
    public DateOnly? Day(string column) => Value(column) is { } text ? Day(column, text) : null;

    /// <summary>
    /// Returns the id column, or else the name and first day, because the same name recurs every year.
    /// </summary>
    public string GetId(DateOnly firstDay) => Text("id")
        ?? (Text("name") is { } name ? $"{name} {firstDay:yyyy-MM-dd}" : null)
        ?? throw new InvalidFieldException("id", "An id or a name is needed.");

    /// <summary>A number such as 0.2, 0,2 or 20 %, or 20 below a heading with a percent sign.</summary>
    public double? Share(string column)
    {
        if (Value(column) is not { } text)
        {
            return null;
        }

        var number = ReadPlainNumber(column, text.TrimEnd('%'), isSmall: true);
        return (double)(text.EndsWith('%') || (number >= 1 && HasHeading(column, "percent")) ? number / 100 : number);
    }

    public double RequiredShare(string column) => Share(column) ?? throw CreateMissingError(column);

    /// <summary>Parses a factor such as 1.2 or 120 %, or a signed change such as +20 % or -20 %.</summary>
    public double RequiredFactor(string column) =>
        RequiredShare(column) + (RequiredText(column) is ['+' or '-' or '\u2212', .., '%'] ? 1 : 0);

    /// <summary>Parses a number that can exceed a thousand.</summary>
    public double? Amount(string column) => Value(column) is { } text ? (double)ReadNumber(column, text) : null;

    /// <summary>Parses a whole number. A column of days also accepts "12 days" and "6 weeks".</summary>
    public int? Integer(string column)
    {
        if (Value(column) is not { } text)
        {
            return null;
        }

        var unit = (column.EndsWith("Days", StringComparison.Ordinal) ? TimeUnit() : CountUnit()).Match(text);
        var value = (double)ReadPlainNumber(column, text[..^unit.Length], isSmall: false);
        var isWeeks = unit.Success ? unit.Groups["weeks"].Success : HasHeading(column, "weeks");
        value = isWeeks ? Math.Ceiling(7 * value) : value;
        return double.IsInteger(value) && Math.Abs(value) <= int.MaxValue
            ? (int)value
            : throw new InvalidFieldException(column, $"'{text}' is not a whole number.");
    }

    /// <summary>Parses an amount in major units, such as £12.99, and returns it in minor units.</summary>
    /// <param name="column">The column.</param>
    /// <param name="digits">The number of decimal places of the currency.</param>
    /// <param name="currency">The expected currency. The default is the line's, or else the shop's.</param>
    /// <returns>Null if the field is empty.</returns>
    public long? Money(string column, int digits, string? currency = null)
    {
        if (Amount(column) * Math.Pow(10, digits) is not { } minor)
        {
            return null;
        }

        var expected = CurrencySign.Code(currency ?? Text("currency") ?? baseCurrency);
        if (FindCurrency(column) is { } other && other != expected && !CurrencySign.Sharing(other).Contains(expected))
        {
            throw new InvalidFieldException(column, $"'{Text(column)}' is in {other}. Enter the amount in {expected}.");
        }

        return Math.Abs(minor - Math.Round(minor)) < 1e-4 && Math.Abs(minor) < MaxMoney
            ? (long)Math.Round(minor)
            : throw new InvalidFieldException(column, $"'{Text(column)}' is not a price with {digits} decimals.");
    }

    public long RequiredMoney(string column, int digits, string? currency = null) =>
        Money(column, digits, currency) ?? throw CreateMissingError(column);

    // A column of currencies counts even in a kind of sheet that does not store it.
    public string? FindCurrency(string column)
    {
        var at = Has("currency")
            ? -1
            : Array.FindIndex(sheet.Headings, name => name.Equals("currency", StringComparison.OrdinalIgnoreCase));
        var sign = NumberText.FindUnit(Cell(column)) is { IsEmpty: false } unit ? unit.ToString()
            : ColumnName.Split(sheet.Headings[sheet.Columns[column]]).Currency ?? row.Fields.ElementAtOrDefault(at);
        return CellValues.IsMissing(sign) ? null : CurrencySign.Code(sign!);
    }

    // An unquoted 4,80 pushes a value beyond the last heading, or its digits into a last column that is ignored.
    private string? FindStray()
    {
        var last = Array.FindLastIndex(sheet.Headings, heading => heading.Length > 0);
        var isShifted = row.Fields.Length > sheet.Headings.Length && !sheet.Columns.ContainsValue(last)
            && row.Fields[last].All(char.IsAsciiDigit);
        return row.Fields.Skip(isShifted ? last : last + 1).FirstOrDefault(field => field.Length > 0);
    }

    private decimal ReadNumber(string column, string text, bool isSmall = false) => formats.ReadNumber(text, isSmall)
        ?? throw new InvalidFieldException(column, $"'{text}' is not a number.");

    private decimal ReadPlainNumber(string column, string text, bool isSmall) => NumberText.FindUnit(text).IsEmpty
        ? ReadNumber(column, text, isSmall)
        : throw new InvalidFieldException(column, $"'{text}' is not a number without a currency or unit.");

    private bool HasHeading(string column, string word) =>
        ColumnName.Normalise(sheet.Headings[sheet.Columns[column]]).Contains(word, StringComparison.Ordinal);

    private static InvalidFieldException CreateMissingError(string column) => new(column, "This is missing.");

    [GeneratedRegex(@"(?<=\d) ?(?:d|days?|tage?|jours?|(?<weeks>w|wks?|weeks?|wochen?))$", RegexOptions.IgnoreCase)]
    private static partial Regex TimeUnit();

    [GeneratedRegex(@"(?<=\d) ?(?:pcs?|pieces?|units?|ea|stk|stück)\.?$", RegexOptions.IgnoreCase)]
    private static partial Regex CountUnit();

    [GeneratedRegex(@"\s(?:to|until|bis|-)\s|–|\.\.|(?<=\p{L})-(?=\p{L})|(?<=[./]\d{4})-", RegexOptions.IgnoreCase)]
    private static partial Regex RangeSign();
}

/// <summary>Thrown when a field of a line cannot be parsed.</summary>
internal sealed class InvalidFieldException(string column, string reason) : Exception(reason)
{
    public string Column => column;
}
