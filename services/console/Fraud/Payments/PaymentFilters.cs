using System.Globalization;

namespace Ecom.Console.Fraud.Payments;

/// <summary>The filters that the payment list shares with the results, so that both count the same payments.</summary>
internal static class PaymentFilters
{
    public static readonly (string, string)[] Periods =
        [("1", "Today"), ("7", "Last 7 days"), ("", "Last 30 days"), ("90", "Last 90 days"), ("365", "Last year")];

    public static readonly (string, string)[] Sources =
        [("", "Any"), ("false", "Live"), ("true", "Imported")];

    public static int ParseDays(string? period) =>
        int.TryParse(period, CultureInfo.InvariantCulture, out var days) && days is >= 1 and <= 365 ? days : 30;
}
