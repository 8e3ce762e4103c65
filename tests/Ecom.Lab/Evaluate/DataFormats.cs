using System.Globalization;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate;

/// <summary>Settles the formats of a data set. An evaluation asks no questions, so it refuses an unclear one.</summary>
internal static class DataFormats
{
    /// <summary>Returns the decimal sign. Programs write 1.250 for one and a quarter, and use no semicolons.</summary>
    /// <exception cref="SetupException">The numbers are ambiguous.</exception>
    public static char GetPoint(this NumberReadings numbers, Table table) => numbers.GetPoint(
        table.Name,
        table is TextTable { Separator: "semicolon" } || numbers.Example?.Contains(',') == true ? default : '.');

    /// <exception cref="SetupException">The numbers are ambiguous.</exception>
    public static char GetPoint(this NumberReadings numbers, string file, char stated = default) =>
        numbers.TryChoose(stated, out var point) ? point : throw new SetupException(
            $"{file}: {numbers.Example} may be thousands or have a fraction. Write numbers as 1250.00.");

    /// <exception cref="SetupException">The dates are ambiguous.</exception>
    public static DateFormat GetFormat(this DateReadings dates, string file) =>
        dates.TryChoose(null, out var format) ? format : throw new SetupException(
            $"{file}: {dates.Example} may begin with day or month. Write times as 2018-04-01 00:00:31.");

    /// <summary>Returns a finite number, which may exceed the range of money, or else null.</summary>
    public static double? ReadDouble(string text, char point) =>
        point == '.' && double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? double.IsFinite(number) ? number : null
            : (double?)NumberText.Read(text, point);
}
