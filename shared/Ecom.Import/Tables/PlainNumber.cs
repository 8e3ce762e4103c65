namespace Ecom.Import.Tables;

/// <summary>Numbers that a program wrote, with a point before the fraction.</summary>
public static class PlainNumber
{
    private const int Thousand = 3;

    /// <summary>
    /// The number so that nobody takes its point for one between thousands: 1.25 stays, 1.125 becomes 1.1250.
    /// </summary>
    public static string Of(string number) =>
        number.Length - number.IndexOf('.', StringComparison.Ordinal) == Thousand + 1
        && number.Contains('.', StringComparison.Ordinal) ? number + "0" : number;
}
