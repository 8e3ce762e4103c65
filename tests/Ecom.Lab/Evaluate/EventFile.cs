using Ecom.Import.Tables;
using Ecom.Lab.Evaluate.Customers;
using Ecom.Training.Data;

namespace Ecom.Lab.Evaluate;

/// <summary>Reads the views and orders of a shop, in the form in which training gets them.</summary>
internal static class EventFile
{
    private const string Purchase = "purchase";

    // These are the feature store's weights.
    private static readonly Dictionary<string, float> _weights = new(StringComparer.Ordinal)
    {
        ["view"] = 1,
        ["favourite"] = 2,
        ["cart"] = 3,
        [Purchase] = 5,
    };

    /// <summary>Reads a table of events, or the sales to known customers in the format of Online Retail.</summary>
    /// <exception cref="SetupException">The file is missing or invalid.</exception>
    public static IEnumerable<InteractionLine> Read(FileInfo file) => PurchaseFile.IsRetail(file)
        ? from line in OnlineRetailFile.Read(file.FullName)
          where line is { IsSale: true, CustomerId.Length: > 0 }
          group line by line.InvoiceNo into order
          from code in order.Select(line => line.StockCode).Distinct()
          select Create(order.First().CustomerId, code, Purchase, new(order.First().InvoiceDate, TimeSpan.Zero))
        : ReadTable(file);

    /// <summary>Reads one basket from each line, as orders of different buyers that are a minute apart.</summary>
    public static IEnumerable<InteractionLine> ReadBaskets(FileInfo file)
    {
        var read = BasketFile.Read(file.FullName);
        return read.Baskets.SelectMany((basket, at) => basket.Distinct().Select(item =>
            Create($"{at}", read.Items[item], Purchase, DateTimeOffset.UnixEpoch.AddMinutes(at))));
    }

    private static IEnumerable<InteractionLine> ReadTable(FileInfo file)
    {
        var rows = FieldRows.Read(file.FullName).ToList();
        var header = Array.ConvertAll(
            rows[0].Fields, name => string.Concat(name.Where(char.IsLetter)).ToLowerInvariant());
        var visitor = Require("visitor", "customer", "user", "session");
        var (product, time) = (Require("product", "item"), Require("time", "timestamp", "date"));
        var kind = Find("event", "eventtype", "eventname", "kind", "type");
        var formats = new DateReadings();
        foreach (var (line, fields) in rows.Skip(1))
        {
            formats.Observe(
                fields.Length > new[] { visitor, product, time, kind }.Max() && fields[visitor] != ""
                    && fields[product] != ""
                    ? fields[time]
                    : throw Error(line, "a field is missing"));
        }

        var dates = formats.GetFormat(file.Name);
        return rows.Skip(1).Select(row => Create(
            row.Fields[visitor],
            row.Fields[product],
            kind < 0 ? "view" : ReadKind(row.Line, row.Fields[kind].ToLowerInvariant()),
            dates.TryRead(row.Fields[time], TimeZoneInfo.Utc, out var at)
                ? at.ToUniversalTime()
                : throw Error(row.Line, $"'{row.Fields[time]}' is not a time")));

        int Find(params string[] names) => names
            .Select(name => header.AsSpan().IndexOfAny(name, name + "id")).FirstOrDefault(at => at >= 0, -1);

        int Require(params string[] names) => Find(names) is var at and >= 0
            ? at
            : throw Error(rows[0].Line, $"the header needs a column named {string.Join(" or ", names)}");

        string ReadKind(int line, string text) => _weights.ContainsKey(text)
            ? text
            : throw Error(line, $"the event '{text}' is not one of {string.Join(", ", _weights.Keys)}");

        SetupException Error(int line, string reason) => new($"{file.Name} line {line}: {reason}.");
    }

    private static InteractionLine Create(string visitor, string product, string kind, DateTimeOffset at) =>
        new() { CustomerId = visitor, ProductId = product, Kind = kind, Weight = _weights[kind], At = at };
}
