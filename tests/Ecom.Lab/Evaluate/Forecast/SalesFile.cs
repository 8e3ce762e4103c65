using System.CommandLine;
using System.Globalization;
using Ecom.Forecasting.Prices.History;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>Reads a shop's sales from a file, whose columns tell its format.</summary>
internal static class SalesFile
{
    public const string Formats = "Shopify's export of orders, order lines as in Online Retail, receipts with the "
        + "columns Date, Transaction and Item, or daily totals with the columns item, store, day, units and price";

    public static Option<int> Thin { get; } = new("--thin")
    {
        Description = "With --sales: keeps every nth order and every nth product, to make a small shop of a large one.",
        DefaultValueFactory = _ => 1,
    };

    /// <exception cref="SetupException">The file is missing, not in a format, or holds no sale.</exception>
    public static ShopDemand Read(FileInfo file, int thin = 1)
    {
        bool Has(params string[] columns) => TableFile.Open(file.FullName).SelectMany(table => table.Head)
            .Any(row => columns.All(column => row.Contains(column, StringComparer.OrdinalIgnoreCase)));

        Line[] all = Has("store", "units") ? [.. ReadDailyTotals(file)]
            : Has("Lineitem sku") ? [.. ReadShopify(file)]
            : Has("Transaction", "Item") ? [.. ReadReceipts(file)]
            : [.. ReadRetail(file)];
        var (orders, kept) = (Sample(all.Select(line => line.Order), thin), Sample(all.Select(line => line.Id), thin));
        Line[] lines =
        [
            .. all.Where(line => line.Units > 0 && orders.ContainsKey(line.Order) && kept.ContainsKey(line.Id))
                .OrderBy(line => line.Day),
        ];
        var products = lines.ToLookup(line => line.Id);
        return ShopDemand.From(
            file.Name,
            lines.Select(line => (line.Id, line.Day, line.Units)),
            (product, _) => product with
            {
                Category = products[product.Id].First().Category,
                Group = products[product.Id].First().Group,
                Options = products[product.Id].First().Options,
                Paid =
                [
                    .. products[product.Id].Where(line => line.Price > 0).Select(line =>
                        new PricedLine(line.Day, orders[line.Order], (long)Math.Round(100 * line.Price), 0, false)),
                ],
            });
    }

    // Returns every nth of the distinct values, with its number.
    private static Dictionary<string, int> Sample(IEnumerable<string> values, int every) => every < 1
        ? throw new SetupException($"{Thin.Name} must be at least 1.")
        : values.Distinct().Index().Where(one => one.Index % every == 0)
            .ToDictionary(one => one.Item, one => one.Index);

    private static IEnumerable<Line> ReadRetail(FileInfo file) =>
        from line in OnlineRetailFile.Read(file.FullName).Distinct()
        where line.IsSale
        let day = DateOnly.FromDateTime(line.InvoiceDate)
        select new Line(line.InvoiceNo, line.StockCode, day, line.Quantity, (double)line.UnitPrice);

    // Each row is an order of its own, as after an import. The item FOODS_3_090 is in the category FOODS_3.
    private static IEnumerable<Line> ReadDailyTotals(FileInfo file) =>
        from row in SeriesFile.Columns(file, ["item", "store", "day"], ["units", "price"])
        let item = row.Texts[0]
        let day = ToDay(file, row.Line, row.Texts[2], "yyyy-MM-dd")
        select new Line($"{row.Line}", $"{item} {row.Texts[1]}", day, (int)Math.Round(row.Numbers[0]), row.Numbers[1])
        {
            Category = item.LastIndexOf('_') is > 0 and var end ? item[..end] : null,
        };

    // A variant is named as in "Oxford shirt - Blue / M".
    private static IEnumerable<Line> ReadShopify(FileInfo file) =>
        from row in SeriesFile.Columns(
            file, ["Name", "Created at", "Lineitem sku", "Lineitem name"], ["Lineitem quantity", "Lineitem price"])
        let name = row.Texts[3]
        let end = name.LastIndexOf(" - ", StringComparison.Ordinal)
        let day = ToDay(file, row.Line, row.Texts[1].Split(' ')[0], "yyyy-MM-dd")
        let id = row.Texts[2] is "" ? name : row.Texts[2]
        select new Line(row.Texts[0], id, day, (int)row.Numbers[0], row.Numbers[1])
        {
            Group = end < 0 ? null : name[..end],
            Options = end < 0 ? null : name[(end + 3)..].Split(" / ").Reverse().Index()
                .ToDictionary(option => $"option {option.Index}", option => option.Item),
        };

    // A row is one piece, and has no price.
    private static IEnumerable<Line> ReadReceipts(FileInfo file) =>
        from row in SeriesFile.Columns(file, ["Transaction", "Item", "Date"], [])
        group row by (Order: row.Texts[0], Id: row.Texts[1], Day: ToDay(file, row.Line, row.Texts[2], "dd-MM-yyyy"))
        into pieces
        select new Line(pieces.Key.Order, pieces.Key.Id, pieces.Key.Day, pieces.Count(), Price: 0);

    private static DateOnly ToDay(FileInfo file, int line, string text, string format) =>
        DateOnly.TryParseExact(text.Trim(), format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day
            : throw new SetupException($"{file.Name} line {line}: write the day as "
                + $"{new DateOnly(2011, 12, 31).ToString(format, CultureInfo.InvariantCulture)}.");

    private sealed record Line(string Order, string Id, DateOnly Day, int Units, double Price)
    {
        public string? Category { get; init; }

        public string? Group { get; init; }

        public Dictionary<string, string>? Options { get; init; }
    }
}
