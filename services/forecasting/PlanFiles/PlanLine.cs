using System.Globalization;
using System.Text.RegularExpressions;

namespace Ecom.Forecasting.PlanFiles;

/// <summary>One line of a file, read column by column.</summary>
/// <exception cref="InvalidFieldException">Thrown by any method if the field cannot be parsed.</exception>
internal sealed partial class PlanLine(int number, string[] columns, string[] fields, DayFormat days)
{
    private const double MaxMoney = 1e15;

    private static readonly char[] _itemSeparators = [',', ';', '|'];

    /// <summary>Line of the file, from 1.</summary>
    public int Number => number;

    /// <summary>The first value that has no column in the header, or null.</summary>
    public string? Stray => fields.Where((text, at) =>
        text.Length > 0 && (at >= columns.Length || columns[at].Length == 0)).FirstOrDefault();

    /// <summary>Returns whether the file has a column, even if it is empty.</summary>
    public bool Has(string column) => columns.Contains(column);

    /// <returns>Null if the field is empty.</returns>
    public string? Text(string column)
    {
        var at = Array.IndexOf(columns, column);
        return at >= 0 && at < fields.Length && fields[at].Length > 0 ? fields[at] : null;
    }

    public string RequiredText(string column) =>
        Text(column) ?? throw new InvalidFieldException(column, "This is missing.");

    /// <summary>Returns the values of a field, split at commas, semicolons or vertical bars.</summary>
    public string[]? Items(string column) => Text(column)?.Split(
        _itemSeparators, StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public DateOnly RequiredDay(string column)
    {
        var (day, problem) = days.Read(RequiredText(column));
        return problem is null ? day : throw new InvalidFieldException(column, problem);
    }

    /// <returns>Null if the field is empty.</returns>
    public DateOnly? Day(string column) => Text(column) is null ? null : RequiredDay(column);

    /// <summary>
    /// Returns the id column, or else the name and first day, because the same name recurs every year.
    /// </summary>
    public string GetId(DateOnly firstDay) => Text("id")
        ?? (Text("name") is { } name ? $"{name} {firstDay:yyyy-MM-dd}" : null)
        ?? throw new InvalidFieldException("id", "An id or a name is needed.");

    /// <summary>A number such as 0.2, 0,2 or 20 %.</summary>
    public double? Share(string column) => Text(column) is not { } text ? null
        : text.EndsWith('%') ? Decimal(column, text[..^1]) / 100
        : Decimal(column, text);

    public double RequiredShare(string column) => Share(column) ?? throw new InvalidFieldException(
        column, "This is missing.");

    /// <summary>Parses a factor such as 1.2 or 120 %, or a signed change such as +20 % or -20 %.</summary>
    public double RequiredFactor(string column) =>
        RequiredText(column) is ['+' or '-' or '\u2212', .., '%'] text
            ? 1 + ((text[0] == '+' ? 1 : -1) * Decimal(column, text[1..^1]) / 100)
            : RequiredShare(column);

    /// <summary>Parses a number that can exceed a thousand. An ambiguous value such as 1.000 is rejected.</summary>
    public double? Amount(string column) => Text(column) is not { } text ? null
        : AmbiguousNumber().IsMatch(text) ? throw new InvalidFieldException(
            column, $"'{text}' is ambiguous: write it without a thousands separator.")
        : Decimal(column, text);

    public int? Integer(string column) => Amount(column) is not { } value ? null
        : value == Math.Truncate(value) && Math.Abs(value) <= int.MaxValue ? (int)value
        : throw new InvalidFieldException(column, $"'{Text(column)}' is not a whole number.");

    /// <summary>Parses an amount in major units, such as 12.99, and returns it in minor units.</summary>
    /// <param name="column">The column.</param>
    /// <param name="digits">The number of decimal places of the currency.</param>
    public long RequiredMoney(string column, int digits)
    {
        RequiredText(column);
        var minor = Amount(column)!.Value * Math.Pow(10, digits);
        return Math.Abs(minor - Math.Round(minor)) < 1e-4 && Math.Abs(minor) < MaxMoney
            ? (long)Math.Round(minor)
            : throw new InvalidFieldException(column, $"'{Text(column)}' is not a price with {digits} decimals.");
    }

    /// <returns>Null if the field is empty.</returns>
    public long? Money(string column, int digits) => Text(column) is null ? null : RequiredMoney(column, digits);

    // If there is both a comma and a point, the last one is the decimal separator.
    private static double Decimal(string column, string text)
    {
        var digits = Spaces().Replace(text, "");
        var (comma, point) = (digits.LastIndexOf(','), digits.LastIndexOf('.'));
        digits = comma > point
            ? digits.Replace(".", "", StringComparison.Ordinal).Replace(',', '.')
            : digits.Replace(",", "", StringComparison.Ordinal);
        return double.TryParse(digits, NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
            && double.IsFinite(value)
            ? value
            : throw new InvalidFieldException(column, $"'{text}' is not a number.");
    }

    [GeneratedRegex(@"^[-+]?[1-9][0-9]{0,2}[.,][0-9]{3}$")]
    private static partial Regex AmbiguousNumber();

    [GeneratedRegex(@"[\s'’]")]
    private static partial Regex Spaces();
}

/// <summary>Thrown when a field of a line cannot be parsed.</summary>
internal sealed class InvalidFieldException(string column, string reason) : Exception(reason)
{
    public string Column => column;
}
