using Ecom.Forecasting.Sheets;
using Ecom.Forecasting.Suppliers;
using Ecom.Import.Tables;
using Ecom.Shops;

namespace Ecom.Forecasting.Uploads;

/// <summary>Imports suppliers and their terms from a file. Terms without a column are unchanged.</summary>
internal sealed class SupplierFile(PlanFile file, SupplierStore suppliers, Shop shop)
{
    public static string[] Required { get; } = ["supplier"];

    public static string[] Optional { get; } =
    [
        "name", "leadTimeDays", "leadTimeDeviation", "minimumQuantity", "packSize", "orderCost", "address", "currency",
        "minimumOrderValue", "orderDays", "closedPeriods",
    ];

    /// <summary>Saves the valid lines and rejects the others.</summary>
    /// <param name="by">The person or API key.</param>
    /// <param name="at">The time of the change.</param>
    /// <param name="cancellation">Cancels the import between two lines.</param>
    public async Task SaveAsync(string by, DateTimeOffset at, CancellationToken cancellation)
    {
        var known = (await suppliers.ReadAsync(null, 0, int.MaxValue, cancellation))
            .ToDictionary(one => one.SupplierId);
        var names = new SupplierNames([.. known.Values]);
        var lines = file.ReadUnique(line => ParseLine(line, names, by, at), one => one.SupplierId);
        foreach (var (line, read) in lines)
        {
            var (sent, problems) = PurchasingTerms.Complete(read, known.GetValueOrDefault(read.SupplierId), shop);
            if (problems.Count == 0)
            {
                await suppliers.SaveAsync(sent, cancellation);
                file.Saved(line, sent.SupplierId, known.GetValueOrDefault(sent.SupplierId), sent);
            }
            else
            {
                var (field, why) = problems.First();
                file.Reject(line, field == "supplierId" ? "supplier" : field, why[0]);
            }
        }
    }

    private Supplier ParseLine(PlanLine line, SupplierNames names, string by, DateTimeOffset at)
    {
        // Beside a column of names, the supplier is an exact ID.
        var text = line.RequiredText("supplier");
        var id = line.Has("name") ? text : names.GetId(text)!;
        var before = names.Find(id);
        var currency = line.Value("currency") is { } sign ? CurrencySign.Code(sign) : before?.Currency;
        var code = currency ?? shop.BaseCurrency;
        return (before ?? new Supplier { SupplierId = id, Name = id, UpdatedAt = at, UpdatedBy = by }) with
        {
            Name = Entered("name", line.Text, before?.Name) ?? id,
            LeadTimeDays = Entered("leadTimeDays", line.Integer, before?.LeadTimeDays),
            LeadTimeDeviation = Entered("leadTimeDeviation", line.Share, before?.LeadTimeDeviation),
            MinimumQuantity = Entered("minimumQuantity", line.Integer, before?.MinimumQuantity),
            PackSize = Entered("packSize", line.Integer, before?.PackSize),
            OrderCost = Entered(
                "orderCost", column => line.Money(column, shop.MinorDigits, shop.BaseCurrency), before?.OrderCost),
            Address = line.Has("address") ? line.Value("address") ?? "" : null,
            Currency = currency,
            MinimumOrderValue = line.Has("minimumOrderValue")
                ? line.Money("minimumOrderValue", ExchangeRate.GetDigits(code), code) ?? 0
                : null,
            OrderDays = line.Has("orderDays") ? [.. line.Ranges("orderDays").SelectMany(GetWeekdays)] : null,
            ClosedPeriods = line.Has("closedPeriods") ? [.. line.Ranges("closedPeriods").Select(GetPeriod)] : null,
            UpdatedAt = at,
            UpdatedBy = by,
        };

        ClosedPeriod GetPeriod((string First, string Last) range) =>
            new(line.Day("closedPeriods", range.First), line.Day("closedPeriods", range.Last));

        T Entered<T>(string column, Func<string, T> read, T then) => line.Has(column) ? read(column) : then;
    }

    // Unknown names are kept, so that the validation explains them.
    private static IEnumerable<string> GetWeekdays((string First, string Last) range)
    {
        var week = SupplierCalendar.Weekdays;
        var (first, last) = (SupplierCalendar.ToWeekday(range.First), SupplierCalendar.ToWeekday(range.Last));
        return [first, .. week.Concat(week).SkipWhile(day => day != first).TakeWhile(day => day != last), last];
    }
}
