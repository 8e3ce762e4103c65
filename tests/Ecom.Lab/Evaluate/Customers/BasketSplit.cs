using System.Globalization;
using Ecom.Algorithms.Recommendation;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Splits the sales of Online Retail at a date into training baskets and later test baskets.</summary>
internal static class BasketSplit
{
    /// <summary>The maximum number of products in a test basket.</summary>
    public const int MaxBasketSize = 200;

    private static readonly DateOnly _publishedCut = new(2011, 10, 1);

    // Postage, fees, samples and corrections.
    private static readonly HashSet<string> _noProducts =
        ["POST", "DOT", "M", "m", "C2", "BANK CHARGES", "AMAZONFEE", "S", "D", "PADS"];

    /// <exception cref="SetupException">One side of the cut has no baskets.</exception>
    public static (int[][] Known, HeldBasket[] Later, IdIndex Index, DateOnly From) Read(string path, DateOnly? cut)
    {
        var baskets = OnlineRetailFile.Read(path, keepCase: true)
            .Where(line => RetailSales.IsSale(line) && !_noProducts.Contains(line.StockCode))
            .GroupBy(line => line.InvoiceNo)
            .Where(invoice => long.TryParse(invoice.Key, NumberStyles.None, CultureInfo.InvariantCulture, out _))
            .Select(invoice => (
                Number: long.Parse(invoice.Key, CultureInfo.InvariantCulture),
                Day: DateOnly.FromDateTime(invoice.First().InvoiceDate),
                Codes: invoice.Select(line => line.StockCode).Distinct().Order(StringComparer.Ordinal).ToArray()))
            .ToArray();
        var from = cut ?? DefaultCut([.. baskets.Select(basket => basket.Day).Order()]);
        var index = new IdIndex();
        int[][] known =
        [
            .. baskets.Where(basket => basket.Day < from).Select(basket => Array.ConvertAll(basket.Codes, index.Add)),
        ];
        var products = index.Count;
        HeldBasket[] later =
        [
            .. baskets.Where(basket => basket.Day >= from && basket.Codes.Length is >= 2 and <= MaxBasketSize)
                .Select(basket => HeldBasket.Create(Array.ConvertAll(basket.Codes, index.Find), basket.Number)),
        ];
        return known.Length > 0 && later.Length > 0 && products > 0
            ? (known, later, index, from)
            : throw new SetupException($"{path}: {known.Length} baskets before {from:yyyy-MM-dd} and {later.Length} of "
                + "two or more products from then on. Give --cut a day with baskets on both sides.");
    }

    // Use the date of the published protocol if the file covers it, and otherwise hold out the last fifth.
    private static DateOnly DefaultCut(DateOnly[] days) =>
        days.Length == 0 || (days[0] < _publishedCut && days[^1] >= _publishedCut)
            ? _publishedCut
            : days[days.Length * 4 / 5];
}
