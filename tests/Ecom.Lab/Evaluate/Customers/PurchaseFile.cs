using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>The amount that a customer paid on a day.</summary>
internal sealed record Purchase(string Customer, DateOnly Day, double Value);

/// <summary>
/// Reads purchases in the CDNOW format, <c>customer … date number value</c>, or the Online Retail format, as detected
/// from the first line.
/// </summary>
internal static class PurchaseFile
{
    private const int MinFields = 4;

    /// <exception cref="SetupException">
    /// The file is missing or invalid. The message names the file and line.
    /// </exception>
    public static List<Purchase> Read(FileInfo file)
    {
        var first = ReadFirst(file);
        var purchases = IsRetail(file)
            ? ReadRetail(file)
            : ReadRows(file, first.Any(field => field.Any(char.IsAsciiDigit)) ? [] : first);
        return purchases.Count > 0 ? purchases : throw Empty(file);
    }

    public static bool IsRetail(FileInfo file) =>
        ReadFirst(file).Any(field => field.Contains("Invoice", StringComparison.OrdinalIgnoreCase));

    private static string[] ReadFirst(FileInfo file) =>
        (file is { Exists: true, Length: 0 } ? null : FieldRows.Read(file.FullName).FirstOrDefault().Fields)
        ?? throw Empty(file);

    private static List<Purchase> ReadRetail(FileInfo file) =>
    [
        .. OnlineRetailFile.Read(file.FullName)
            .Where(line => line is { IsCancellation: false, Quantity: > 0, UnitPrice: > 0, CustomerId.Length: > 0 })
            .Select(line => new Purchase(
                line.CustomerId, DateOnly.FromDateTime(line.InvoiceDate), (double)(line.Quantity * line.UnitPrice))),
    ];

    private static List<Purchase> ReadRows(FileInfo file, string[] header)
    {
        var (customer, date, amount) =
            (Named(header, "customer") ?? 0, Named(header, "date") ?? ^3, Named(header, "value") ?? ^1);
        var min = Math.Max(MinFields, header.Length);
        var rows = FieldRows.Read(file.FullName).Skip(header.Length > 0 ? 1 : 0).ToList();
        var (times, numbers) = (new DateReadings(), new NumberReadings());
        foreach (var (_, fields) in rows.Where(row => row.Fields.Length >= min))
        {
            times.Observe(fields[date]);
            numbers.Observe(fields[amount]);
        }

        var (point, dates) = (numbers.GetPoint(file.Name), times.GetFormat(file.Name));
        return [.. rows.Select(row => ToPurchase(row.Line, row.Fields))];

        Purchase ToPurchase(int line, string[] fields) =>
            fields.Length >= min && fields[customer].Length > 0
            && dates.TryRead(fields[date], TimeZoneInfo.Utc, out var at)
            && DataFormats.ReadDouble(fields[amount], point) is >= 0 and var value
                ? new Purchase(fields[customer], DateOnly.FromDateTime(at.UtcDateTime), value)
                : throw new SetupException($"{file.Name} line {line}: 'customer date number value' is needed, "
                    + $"such as '00001 19970101 1 11.77'; this is '{string.Join(' ', fields)}'.");
    }

    // A header may name the columns in another order, with others between them.
    private static Index? Named(string[] header, string name) =>
        Array.FindIndex(header, column => column.Contains(name, StringComparison.OrdinalIgnoreCase)) is var at and >= 0
            ? at : null;

    private static SetupException Empty(FileInfo file) => new($"{file.Name}: no purchases in it.");
}
