using System.Globalization;

namespace Ecom.Shops.Tables;

/// <summary>How the readers of a language and region write numbers, money and dates.</summary>
/// <remarks>Services run with invariant globalization, so .NET itself knows no locales.</remarks>
public sealed class Locale
{
    private const string Space = "\u00a0";

    private static readonly Dictionary<string, Locale> _known = EmbeddedTable
        .Lines(typeof(Locale).Assembly, "locales.txt")
        .Select(line => new Locale(line.Replace("_", Space, StringComparison.Ordinal).Split('|')))
        .ToDictionary(locale => locale.Name, StringComparer.OrdinalIgnoreCase);

    private static readonly AsyncLocal<Locale> _current = new();

    private readonly string _money;
    private readonly string _percent;

    private Locale(string[] row)
    {
        (Name, _money, _percent) = (row[0], row[4], row[5]);
        (DayPattern, DayAndMonthPattern, MonthPattern) = (row[6], row[7], row[8]);
        Numbers = NumberFormatInfo.ReadOnly(new()
        {
            NumberGroupSeparator = row[1],
            NumberDecimalSeparator = row[2],
            NumberGroupSizes = [.. row[3].Select(size => size - '0')],
        });
    }

    /// <summary>British English. Use it for text that is stored, because its readers are not known.</summary>
    public static Locale Default => _known["en"];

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
        _known.GetValueOrDefault(tag) ?? _known.GetValueOrDefault(tag.Split('-')[0], Default);

    public string Number(double value, int digits = 0) => value.ToString($"N{digits}", Numbers);

    public string Percent(double share, string format = "0.#") =>
        _percent.Replace("#", (100 * share).ToString(format, Numbers), StringComparison.Ordinal);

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
        var codeTouchesNumber = symbol == currency && _money == "¤#";
        return (codeTouchesNumber ? $"¤{Space}#" : _money)
            .Replace("#", number, StringComparison.Ordinal)
            .Replace("¤", symbol, StringComparison.Ordinal);
    }
}
