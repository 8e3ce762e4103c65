using Ecom.Import.Tables;

namespace Ecom.Forecasting.Sheets;

/// <summary>Reads numbers and dates. The other values of the file decide what 1,200 and 03/04/2027 mean.</summary>
internal sealed class PlanFormats
{
    private static readonly string[] _textColumns =
        ["id", "productId", "products", "name", "supplier", "reason", "number", "supplierSku"];

    private readonly FormatDetector _numbers = new();
    private readonly FormatDetector _dates = new();

    public void Observe(string column, string text)
    {
        if (_textColumns.Contains(column))
        {
            return;
        }

        _dates.ObserveTime(text);
        if (NumberText.TryRead(text, '.', out _) || NumberText.TryRead(text, ',', out _))
        {
            _numbers.ObserveNumber(text);
        }
    }

    /// <param name="column">The column.</param>
    /// <param name="text">The value.</param>
    /// <param name="isSmall">Whether the value is known to have no thousands separator.</param>
    public decimal ReadNumber(string column, string text, bool isSmall = false)
    {
        var hasPoint = NumberText.TryRead(text, '.', out var withPoint);
        var hasComma = NumberText.TryRead(text, ',', out var withComma);
        if (!hasPoint || !hasComma || withPoint == withComma)
        {
            return hasPoint ? withPoint
                : hasComma ? withComma
                : throw new InvalidFieldException(column, $"'{text}' is not a number.");
        }

        var fraction = decimal.MinMagnitude(withPoint, withComma);
        return isSmall || Math.Abs(fraction) is < 1 or >= 1000 ? fraction : _numbers.DecimalSeparator switch
        {
            '.' => withPoint,
            ',' => withComma,
            _ => throw new InvalidFieldException(
                column, $"'{text}' is ambiguous: write it without a thousands separator."),
        };
    }

    /// <summary>Returns the day as it is written, whatever time and zone follow it.</summary>
    public DateOnly ReadDay(string column, string text)
    {
        if (DateNumbers.TryRead(text, out var numbers, out var clock))
        {
            var order = text.AsSpan()[..^clock.Length].Contains('.') || numbers.First > 12 ? DateOrder.DayFirst
                : !numbers.IsAmbiguous ? DateOrder.MonthFirst
                : _dates.Dates ?? throw new InvalidFieldException(
                    column,
                    $"'{text}' is ambiguous: write {numbers.ToDate(DateOrder.DayFirst):yyyy-MM-dd} or "
                        + $"{numbers.ToDate(DateOrder.MonthFirst):yyyy-MM-dd}.");
            return numbers is not { BeginsWithYear: true, First: < 100 }
                && TimeText.TryRead(text, order, TimeZoneInfo.Utc, out _)
                ? DateOnly.FromDateTime(numbers.ToDate(order)!.Value)
                : throw new InvalidFieldException(column, $"'{text}' is not a valid calendar date.");
        }

        // A month's name needs a day and a year, which TimeText would otherwise guess.
        var isTime = TimeText.TryRead(text, DateOrder.DayFirst, TimeZoneInfo.Utc, out var time);
        return isTime && MonthNames.TryRead(text, out var named, out _) ? DateOnly.FromDateTime(named)
            : isTime && !text.Any(char.IsLetter) ? DateOnly.FromDateTime(time.UtcDateTime)
            : throw new InvalidFieldException(column, $"'{text}' is not a date: write it like 2027-03-31.");
    }
}
