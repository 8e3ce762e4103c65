using Ecom.Forecasting.Sheets;
using Ecom.Forecasting.Suppliers;
using Ecom.Import.Tables;
using Ecom.Shops;
using static Ecom.Forecasting.Purchasing.PurchaseException;

namespace Ecom.Forecasting.Purchasing;

/// <summary>Imports purchase orders that were placed elsewhere. Their received units are already in stock.</summary>
internal sealed class PurchaseFile(
    PlanFile file, PurchaseStore store, PurchaseReader reader, SupplierStore suppliers, Shop shop, DateTimeOffset now)
{
    private const int MaxYearsAgo = 10;
    private const int MaxExamples = 5;

    private static readonly string[] _cancelled = ["cancelled", "canceled", "void", "voided", "storniert"];

    private static readonly string[] _received =
        ["received", "fully received", "delivered", "complete", "completed", "closed", "geliefert"];

    private readonly DateOnly _today = shop.GetDay(now);
    private Dictionary<string, PurchaseTerms> _products = [];
    private SupplierNames _names = new([]);

    public static string[] Required { get; } = ["number", "productId", "quantity"];

    public static string[] Optional { get; } =
    [
        "supplier", "placedOn", "expectedOn", "receivedQuantity", "outstanding", "unitPrice", "currency",
        "supplierSku", "state",
    ];

    /// <summary>Saves the valid lines, with one transaction for each order.</summary>
    public async Task SaveAsync(string by, CancellationToken cancellation)
    {
        _names = new(await suppliers.ReadAsync(null, 0, int.MaxValue, cancellation));
        var rows = file.Read(Parse).Select(one => one.Value).ToArray();
        _products = await reader.ReadTermsAsync(rows.Select(row => row.ProductId), cancellation);
        var saved = new List<Purchase>();
        foreach (var lines in rows.GroupBy(row => row.Number, StringComparer.OrdinalIgnoreCase))
        {
            var (before, after) = await store.ChangeAsync(
                lines.Key, stored => Merge(stored, [.. lines], by), by, cancellation);
            if (after is null || after == before)
            {
                continue;
            }

            if (after.Supplier is { } id && await suppliers.FindAsync(id, cancellation) is null)
            {
                await suppliers.SaveAsync(
                    new() { SupplierId = id, Name = id, UpdatedAt = now, UpdatedBy = by }, cancellation);
                file.Warn($"The supplier \"{id}\" was added.");
            }

            file.Saved(lines.First().Line, after.Number, before, after);
            saved.Add(after);
        }

        if (saved.FindAll(order => order.Late) is { Count: > 0 } late)
        {
            file.Warn($"Overdue orders: {late.Count}, such as "
                + $"{string.Join(", ", late.Take(MaxExamples).Select(order => order.Number))}. "
                + "Enter a new expected day for those that will still arrive.");
        }
    }

    private Row Parse(PlanLine line)
    {
        var quantity = line.Integer("quantity") ?? throw new InvalidFieldException("quantity", "This is missing.");
        var state = line.Value("state")?.ToLowerInvariant() ?? "";
        var received = line.Integer("receivedQuantity") ?? quantity - line.Integer("outstanding");
        var placedOn = line.Day("placedOn");
        if (placedOn > _today || placedOn < _today.AddYears(-MaxYearsAgo))
        {
            throw new InvalidFieldException("placedOn", $"Enter today or a day of the last {MaxYearsAgo} years.");
        }

        // A question about the decimal sign must come before the first order is saved.
        _ = line.Amount("unitPrice");
        return new Row(line, line.RequiredText("number"), line.RequiredText("productId"), quantity)
        {
            Supplier = _names.GetId(line.Value("supplier")),
            Currency = line.Value("currency") is { } sign ? CurrencySign.Code(sign)
                : line.Has("unitPrice") ? line.FindCurrency("unitPrice") : null,
            PlacedOn = placedOn,
            ExpectedOn = line.Day("expectedOn"),
            Received = received ?? (_received.Contains(state) ? quantity : null),
            IsClosed = _cancelled.Contains(state) || _received.Contains(state),
        };
    }

    // It returns the stored order itself if no line is valid.
    private Purchase? Merge(Purchase? stored, Row[] rows, string by)
    {
        if (Try(rows, () => GetHeader(stored, rows, by)) is not { } header)
        {
            return stored;
        }

        var (order, matches) = (header, Match(header, rows));
        foreach (var row in rows)
        {
            order = Try([row], () => Apply(order, matches.GetValueOrDefault(row), row)) ?? order;
        }

        if (order == header)
        {
            return stored;
        }

        if (header.Lines.Except(matches.Values).FirstOrDefault(line => line.Outstanding > 0) is { } left)
        {
            file.Warn($"{order.Number} has open lines that are not in the sheet, such as {left.ProductId}. "
                + "They were kept.");
        }

        return order;
    }

    private Purchase GetHeader(Purchase? stored, Row[] rows, string by)
    {
        var number = rows[0].Number;
        var named = rows.Select(row => row.Supplier).Prepend(stored?.Supplier).OfType<string>().Distinct().ToArray();
        Require(named.Length <= 1, "supplier", $"{number} would have two suppliers: {string.Join(" and ", named)}.");
        var supplier = named.FirstOrDefault() ?? PurchaseRules.GetSupplier(
            rows.Select(row => _products.GetValueOrDefault(row.ProductId)).OfType<PurchaseTerms>());
        Require(!(supplier?.Length > SupplyTerms.MaxIdLength), "supplier", "The name is too long.");
        var day = rows.Min(row => row.PlacedOn);
        if (stored is not null)
        {
            var isRedated = day is not null && day != shop.GetDay(stored.PlacedAt);
            return stored with { Supplier = supplier, PlacedAt = isRedated ? ToTime(day) : stored.PlacedAt };
        }

        // An overdue order was placed no later than it was expected.
        var expected = rows.Where(row => row.ExpectedOn > _today.AddYears(-MaxYearsAgo)).Min(row => row.ExpectedOn);
        var at = ToTime(day ?? expected);
        var usual = _names.Find(supplier)?.Currency ?? shop.BaseCurrency;
        var currency = rows.Select(row => row.Currency).FirstOrDefault(one => !Fits(one, usual)) ?? usual;
        var rate = ExchangeRate.Find(shop, currency, at) ?? ExchangeRate.Find(shop, currency, now);
        Require(rate is not null, "currency", ExchangeRate.ExplainMissing(currency));
        return new Purchase
        {
            OrderId = Guid.CreateVersion7(),
            Supplier = supplier,
            PlacedAt = at,
            PlacedBy = by,
            Currency = currency,
            MinorRate = rate.MinorRate,
            IsImported = true,
        }.WithTexts(number, null, null);
    }

    // A product can be on several lines. Equal days are paired first, and the rest in their order.
    private static Dictionary<Row, PurchaseLine> Match(Purchase order, Row[] rows)
    {
        var (matches, free) = (new Dictionary<Row, PurchaseLine>(), order.Lines.ToList());
        Pair((row, line) => row.ExpectedOn == line.ExpectedOn && row.Quantity == line.Quantity);
        Pair((row, line) => row.ExpectedOn == line.ExpectedOn);
        Pair((row, line) => row.IsOpen == line.Outstanding > 0);
        Pair((_, _) => true);
        return matches;

        void Pair(Func<Row, PurchaseLine, bool> fits)
        {
            foreach (var row in rows.Where(row => !matches.ContainsKey(row)))
            {
                if (free.FindIndex(line => line.ProductId == row.ProductId && fits(row, line)) is >= 0 and var at)
                {
                    matches[row] = free[at];
                    free.RemoveAt(at);
                }
            }
        }
    }

    private Purchase Apply(Purchase order, PurchaseLine? line, Row row)
    {
        Require(Fits(row.Currency, order.Currency), "currency", $"{order.Number} is in {order.Currency}.");
        if (line is null)
        {
            Require(
                order.IsImported,
                "number",
                $"{order.Number} was placed in Ecom without this product. Add the line there, or use another number.");
            var terms = _products.GetKnown(row.ProductId);
            var arrival = terms.GetArrival(_names.Find(order.Supplier), shop.GetDay(order.PlacedAt));
            line = terms.ToLine(order) with { ExpectedOn = arrival };
        }

        order = order.WithLine(line, new()
        {
            Quantity = row.Quantity,
            UnitPrice = row.Line.Money("unitPrice", ExchangeRate.GetDigits(order.Currency), order.Currency),
            ArticleNumber = row.Line.Value("supplierSku"),
            ExpectedOn = row.ExpectedOn,
        });
        line = order.Lines[line.Position - 1];

        // An old sheet must not undo what was recorded since.
        var isOutdated = row.Received >= 0 && row.Received < line.ReceivedQuantity;
        if (isOutdated || (line.Cancelled && row.IsOpen))
        {
            file.Warn($"Line {row.Line.Number}: {row.ProductId} on {order.Number} "
                + (isOutdated ? $"keeps its {line.ReceivedQuantity} received units." : "stays cancelled."));
        }

        line = row.Received is { } received && !isOutdated ? line.WithReceived(received) : line;
        return order.WithLine(line, new() { Cancel = row.IsClosed });
    }

    private Purchase? Try(Row[] rows, Func<Purchase> change)
    {
        try
        {
            return change();
        }
        catch (Exception error) when (error is PurchaseException or InvalidFieldException)
        {
            var column = (error as PurchaseException)?.Field ?? (error as InvalidFieldException)?.Column ?? "line";
            Array.ForEach(rows, row => file.Reject(row.Line, column, error.Message));
            return null;
        }
    }

    private DateTimeOffset ToTime(DateOnly? day) => day < _today ? PurchaseStore.ToTime(day.Value, shop) : now;

    private static bool Fits(string? sign, string currency) =>
        sign is null || sign == currency || CurrencySign.Sharing(sign).Contains(currency);

    private sealed record Row(PlanLine Line, string Number, string ProductId, int Quantity)
    {
        public string? Supplier { get; init; }

        public string? Currency { get; init; }

        public DateOnly? PlacedOn { get; init; }

        public DateOnly? ExpectedOn { get; init; }

        public int? Received { get; init; }

        public bool IsClosed { get; init; }

        public bool IsOpen => !IsClosed && (Received ?? 0) < Quantity;
    }
}
