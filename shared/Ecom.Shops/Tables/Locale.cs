using System.Globalization;
using System.Text.RegularExpressions;

namespace Ecom.Shops.Tables;

/// <summary>How the readers of a language and region write numbers, money and dates.</summary>
public sealed partial class Locale
{
    private const string Space = "\u00a0";

    // Browsers name any tag, so only the known cultures may be created and kept.
    private static readonly Lazy<Dictionary<string, Lazy<Locale>>> _known = new(() => CultureInfo
        .GetCultures(CultureTypes.AllCultures)
        .Where(culture => culture.Name is not ("" or "en"))
        .ToDictionary(
            culture => culture.Name,
            culture => new Lazy<Locale>(
                () => culture.NumberFormat.NumberDecimalSeparator is "." or "," ? new Locale(culture) : Default!),
            StringComparer.OrdinalIgnoreCase));

    private static readonly AsyncLocal<Locale> _current = new();

    private Locale(CultureInfo culture)
    {
        (Name, Numbers) = (culture.Name, (NumberFormatInfo)culture.NumberFormat.Clone());
        Numbers.NegativeSign = "-";

        // Months have names only in English, the language of the texts.
        DayPattern = culture.TwoLetterISOLanguageName != "en" ? culture.DateTimeFormat.ShortDatePattern
            : culture.DateTimeFormat.MonthDayPattern.StartsWith('M') ? "MMM d, yyyy"
            : "d MMM yyyy";
        (DayAndMonthPattern, MonthPattern) = (YearPart().Replace(DayPattern, ""), DayPart().Replace(DayPattern, ""));
    }

    /// <summary>British English. Use it for text that is stored, because its readers are not known.</summary>
    public static Locale Default { get; } = new(CultureInfo.GetCultureInfo("en-GB"));

    /// <summary>The locale of the person who made the current request.</summary>
    public static Locale Current
    {
        get => _current.Value ?? Default;
        set => _current.Value = value;
    }

    public string Name { get; }

    public NumberFormatInfo Numbers { get; }

    public string DayPattern { get; }

    public string DayAndMonthPattern { get; }

    public string MonthPattern { get; }

    /// <summary>Returns the locale of a tag such as "de-CH", or else of its language, or else the default.</summary>
    public static Locale Find(string tag) =>
        (_known.Value.GetValueOrDefault(tag) ?? _known.Value.GetValueOrDefault(tag.Split('-')[0]))?.Value ?? Default;

    public string Number(double value, int digits = 0) => value.ToString($"N{digits}", Numbers);

    public string Percent(double share, string format = "0.#") =>
        (Numbers.PercentPositivePattern, (100 * share).ToString(format, Numbers)) switch
        {
            (0, var number) => $"{number}{Space}%",
            (1, var number) => $"{number}%",
            (_, var number) => $"%{number}",
        };

    public string Day(DateOnly day) => day.ToString(DayPattern, CultureInfo.InvariantCulture);

    /// <summary>Formats minor units, such as "£1,200.50", "1.200,50 €" or "CHF 4.50".</summary>
    public string Money(double minor, string currency)
    {
        var digits = Currencies.MinorDigits(currency) ?? 2;
        var major = (decimal)Math.Round(Math.Abs(minor)) / (decimal)Math.Pow(10, digits);
        return (minor < 0 ? "−" : "") + AddCurrency(major.ToString($"N{digits}", Numbers), currency);
    }

    /// <summary>Puts a currency's symbol, or else its code, before or after a number.</summary>
    public string AddCurrency(string number, string currency)
    {
        var symbol = Currencies.GetSymbol(currency);
        return Numbers.CurrencyPositivePattern switch
        {
            0 when symbol != currency => symbol + number,
            0 or 2 => symbol + Space + number,
            _ => number + Space + symbol,
        };
    }

    [GeneratedRegex("[^dM]*y+[^dM]*$|y+[^dM]*")]
    private static partial Regex YearPart();

    [GeneratedRegex("[^My]*d+[^My]*$|d+[^My]*")]
    private static partial Regex DayPart();
}
