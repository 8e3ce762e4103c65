using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Reading;

/// <summary>What an owner can recognise at a glance: a few orders and the best sellers.</summary>
/// <param name="Orders">Up to three orders: the earliest, the longest and the largest.</param>
/// <param name="Products">The number of different products that were sold.</param>
/// <param name="BestSellers">Up to five products with the most units.</param>
public sealed record ReadingSample(
    IReadOnlyList<SampleOrder> Orders, int Products, IReadOnlyList<SampleLine> BestSellers)
{
    private const int MaxLines = 5;
    private const int MaxNameLength = 60;

    /// <param name="history">The history.</param>
    /// <param name="mask">Hides personal data, which a wrongly chosen column may hold.</param>
    public static ReadingSample Create(History history, Func<string, string> mask)
    {
        var sold = history.Catalogue.BestSellers.ToArray();
        return new(
            [.. history.Figures.Examples.Select(Describe)],
            sold.Length,
            [.. sold.Take(MaxLines).Select(one => new SampleLine(Shorten(one.Name), one.Units, null))]);

        SampleOrder Describe(ShopOrder order) => new(
            Shorten(order.Id),
            TimeZoneInfo.ConvertTime(order.PlacedAt, history.Tables[0].Zone),
            [
                .. order.Sold.Take(MaxLines).Select(line => new SampleLine(
                    line.Product == OrderEvents.UnnamedGoods ? "Goods"
                        : Shorten(line.Row[Targets.Name] ?? line.Product),
                    line.Quantity,
                    line.IsShare ? null : line.Price)),
            ],
            Math.Max(0, order.Sold.Count - MaxLines),
            order.Paid,
            order.Currency);

        string Shorten(string text) => mask(text) is var masked && masked.Length <= MaxNameLength ? masked
            : string.Concat(masked.EnumerateRunes().Take(MaxNameLength)) + "…";
    }
}

/// <summary>An order as it was read.</summary>
/// <param name="Id">The order number.</param>
/// <param name="PlacedAt">Its time, in the time zone of the files.</param>
/// <param name="Lines">Up to five lines.</param>
/// <param name="MoreLines">The number of further lines.</param>
/// <param name="Total">What the buyer paid, in major units.</param>
/// <param name="Currency">The currency; null for the shop's.</param>
public sealed record SampleOrder(
    string Id, DateTimeOffset PlacedAt, IReadOnlyList<SampleLine> Lines, int MoreLines, decimal Total,
    string? Currency);

/// <summary>Some units of a product.</summary>
/// <param name="Product">Its name, or else its id.</param>
/// <param name="Quantity">The number of units.</param>
/// <param name="Price">The price of one unit in major units; null if it is not known.</param>
public sealed record SampleLine(string Product, decimal Quantity, decimal? Price);
