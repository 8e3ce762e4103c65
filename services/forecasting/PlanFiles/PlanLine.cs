using System.Globalization;
using System.Text.RegularExpressions;

namespace Ecom.Forecasting.PlanFiles;

/// <summary>One line of a file, read column by column.</summary>
/// <exception cref="WrongFieldException">Thrown by any method if the field cannot be parsed.</exception>
internal sealed partial class PlanLine(int number, string[] columns, string[] fields, DayFormat days)
{
    private const double MostMoney = 1e15;

    private static readonly char[] _betweenItems = [',', ';', '|'];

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

    public string NeededText(string column) =>
        Text(column) ?? throw new WrongFieldException(column, "This is missing.");

    /// <summary>Returns the values of a field, split at commas, semicolons or vertical bars.</summary>
    public string[]? Items(string column) => Text(column)?.Split(
        _betweenItems, StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public DateOnly NeededDay(string column)
    {
        var (day, problem) = days.Read(NeededText(column));
        return problem is null ? day : throw new WrongFieldException(column, problem);
    }

    /// <returns>Null if the field is empty.</returns>
    public DateOnly? Day(string column) => Text(column) is null ? null : NeededDay(column);

    /// <summary>
    /// Returns the id column, or else the name and first day, because the same name recurs every year.
    /// </summary>
    public string IdFor(DateOnly firstDay) => Text("id")
        ?? (Text("name") is { } name ? $"{name} {firstDay:yyyy-MM-dd}" : null)
        ?? throw new WrongFieldException("id", "An id or a name is needed.");

    /// <summary>A number such as 0.2, 0,2 or 20 %.</summary>
    public double? Share(string column) => Text(column) is not { } text ? null
        : text.EndsWith('%') ? Decimal(column, text[..^1]) / 100
        : Decimal(column, text);

    public double NeededShare(string column) => Share(column) ?? throw new WrongFieldException(
        column, "This is missing.");

    /// <summary>Parses a factor such as 1.2 or 120 %, or a signed change such as +20 % or -20 %.</summary>
    public double NeededFactor(string column) =>
        NeededText(column) is ['+' or '-' or '\u2212', .., '%'] text
            ? 1 + ((text[0] == '+' ? 1 : -1) * Decimal(column, text[1..^1]) / 100)
            : NeededShare(column);

    /// <summary>Parses a number that can exceed a thousand. An ambiguous value such as 1.000 is rejected.</summary>
    public double? Amount(string column) => Text(column) is not { } text ? null
        : TwoNumbers().IsMatch(text) ? throw new WrongFieldException(
            column, $"'{text}' is ambiguous: write it without a thousands separator.")
        : Decimal(column, text);

    public int? Whole(string column) => Amount(column) is not { } value ? null
        : value == Math.Truncate(value) && Math.Abs(value) <= int.MaxValue ? (int)value
        : throw new WrongFieldException(column, $"'{Text(column)}' is not a whole number.");

    /// <summary>Parses an amount in major units, such as 12.99, and returns it in minor units.</summary>
    /// <param name="column">The column.</param>
    /// <param name="digits">The number of decimal places of the currency.</param>
    public long NeededMoney(string column, int digits)
    {
        NeededText(column);
        var minor = Amount(column)!.Value * Math.Pow(10, digits);
        return Math.Abs(minor - Math.Round(minor)) < 1e-4 && Math.Abs(minor) < MostMoney
            ? (long)Math.Round(minor)
            : throw new WrongFieldException(column, $"'{Text(column)}' is not a price with {digits} decimals.");
    }

    /// <returns>Null if the field is empty.</returns>
    public long? Money(string column, int digits) => Text(column) is null ? null : NeededMoney(column, digits);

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
            : throw new WrongFieldException(column, $"'{text}' is not a number.");
    }

    [GeneratedRegex(@"^[-+]?[1-9][0-9]{0,2}[.,][0-9]{3}$")]
    private static partial Regex TwoNumbers();

    [GeneratedRegex(@"[\s'’]")]
    private static partial Regex Spaces();
}

/// <summary>Thrown when a field of a line cannot be parsed.</summary>
internal sealed class WrongFieldException(string column, string reason) : Exception(reason)
{
    public string Column => column;
}
