using System.Globalization;
using System.Text.RegularExpressions;

namespace Ecom.Ingestion.Cleaning;

/// <summary>
/// Parses numbers in text, both plain ("1234.50") and in unambiguous local formats ("1,234.50", "12,5").
/// </summary>
internal static partial class WrittenNumber
{
    public static bool TryRead(string? text, out decimal number)
    {
        if (decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out number))
        {
            return true;
        }

        // A form such as 1,250 is rejected, because the comma could be a thousands or a decimal separator.
        var plain = text is null ? null
            : PointLast().IsMatch(text) ? text.Replace(",", "", StringComparison.Ordinal)
            : CommaLast().IsMatch(text) ? text.Replace(".", "", StringComparison.Ordinal).Replace(',', '.')
            : null;
        return decimal.TryParse(plain, NumberStyles.Float, CultureInfo.InvariantCulture, out number);
    }

    [GeneratedRegex(@"\A-?[0-9]{1,3}(,[0-9]{3})+\.[0-9]+\z")]
    private static partial Regex PointLast();

    [GeneratedRegex(@"\A-?([0-9]{1,3}(\.[0-9]{3})+,[0-9]+|[0-9]+,[0-9]{1,2})\z")]
    private static partial Regex CommaLast();
}
