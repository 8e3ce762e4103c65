using System.Globalization;

namespace Ecom.Shops;

/// <summary>Brings rates and shares that are stored as doubles into calculations with money.</summary>
public static class Decimals
{
    /// <summary>Returns the number as it is written, to 15 digits. A cast would turn 0.1 into 0.1000…0555.</summary>
    public static decimal ToDecimal(this double value) => double.IsInteger(value)
        ? (decimal)value
        : decimal.Parse(
            value.ToString("G15", CultureInfo.InvariantCulture), NumberStyles.Float, CultureInfo.InvariantCulture);
}
