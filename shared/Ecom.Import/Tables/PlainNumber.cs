namespace Ecom.Import.Tables;

/// <summary>Formats machine-written numbers, which use a decimal point.</summary>
public static class PlainNumber
{
    private const int GroupDigits = 3;

    /// <summary>
    /// Pads a number so that its point cannot be mistaken for a thousands separator: 1.25 is unchanged, and 1.125
    /// becomes 1.1250.
    /// </summary>
    public static string Format(string number) =>
        number.Length - number.IndexOf('.', StringComparison.Ordinal) == GroupDigits + 1
        && number.Contains('.', StringComparison.Ordinal) ? number + "0" : number;
}
