namespace Ecom.Import.Tables;

/// <summary>Reads the values of a file in two formats, to see whether they leave the owner a choice.</summary>
/// <remarks>1.250 may be 1250 or 1.25, and 05/03 may be in March or May. Another value usually fits only one.</remarks>
/// <param name="one">The usual format.</param>
/// <param name="other">The other one.</param>
public abstract class Readings<TFormat>(TFormat one, TFormat other)
    where TFormat : notnull
{
    private const int Enough = 1000;

    private int _onlyOne;
    private int _onlyOther;
    private bool _isAmbiguous;

    /// <summary>A value on which the formats disagree; null if there is none.</summary>
    public string? Example { get; private set; }

    /// <summary>Returns the format that reads all values; null if the owner must choose.</summary>
    /// <param name="stated">The format of the layout. It holds unless the other one reads more values.</param>
    public bool TryChoose(TFormat? stated, out TFormat format)
    {
        var isOther = other.Equals(stated);
        format = _onlyOther > _onlyOne || (_onlyOther == _onlyOne && isOther) ? other : one;
        return format.Equals(stated) || (_onlyOne + _onlyOther == 0 ? !_isAmbiguous : _onlyOne == 0 || _onlyOther == 0);
    }

    protected bool IsSettled => _onlyOne + _onlyOther >= Enough;

    protected void Compare<TValue>(ReadOnlySpan<char> text, TValue? asOne, TValue? asOther)
        where TValue : struct
    {
        if (!Nullable.Equals(asOne, asOther))
        {
            _onlyOne += asOther is null ? 1 : 0;
            _onlyOther += asOne is null ? 1 : 0;
            var isAmbiguous = asOne is not null && asOther is not null;
            Example = Example is null || (isAmbiguous && !_isAmbiguous) ? text.ToString() : Example;
            _isAmbiguous |= isAmbiguous;
        }
    }
}

/// <summary>Compares the decimal point with the decimal comma.</summary>
public sealed class NumberReadings() : Readings<char>('.', ',')
{
    public void Observe(ReadOnlySpan<char> text)
    {
        if (!IsSettled && text.ContainsAny('.', ','))
        {
            Compare(text, NumberText.Read(text, '.'), NumberText.Read(text, ','));
        }
    }
}

/// <summary>Compares dates that begin with the day with those that begin with the month.</summary>
public sealed class DateReadings() : Readings<DateFormat>(DateFormat.DayFirst, DateFormat.MonthFirst)
{
    public static bool MayDiffer(ReadOnlySpan<char> text) =>
        text.Length > 2 && text.IndexOfAnyExceptInRange('0', '9') is 1 or 2;

    public void Observe(ReadOnlySpan<char> text)
    {
        if (!IsSettled && MayDiffer(text))
        {
            var dayFirst = Read(text, DateFormat.DayFirst);

            // Dates with points begin with the day wherever they can.
            Compare(text, dayFirst, dayFirst is not null && text[..3].Contains('.') ? null
                : Read(text, DateFormat.MonthFirst));
        }
    }

    private static DateTimeOffset? Read(ReadOnlySpan<char> text, DateFormat format) =>
        format.TryRead(text, TimeZoneInfo.Utc, out var time) ? time : null;
}
