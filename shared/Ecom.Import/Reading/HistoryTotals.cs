using System.Runtime.InteropServices;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Reading;

/// <summary>The totals of an import, counted while the files are read.</summary>
public sealed class HistoryTotals
{
    internal const string WithoutGoods = "without goods";

    private const int MaxDifferences = 20;
    private const int MaxExamples = 3;

    private readonly Dictionary<string, Money> _byCurrency = new(StringComparer.Ordinal);
    private readonly List<ShopOrder> _firstSales = [];
    private ShopOrder? _longest;
    private ShopOrder? _largest;

    /// <summary>The number of orders, including those that were not sales.</summary>
    public int Orders { get; private set; }

    /// <summary>Lines of orders and returns, without repeated ones.</summary>
    public int Lines { get; set; }

    /// <summary>The number of repeated lines, within an order or across overlapping exports.</summary>
    public int RepeatedLines { get; set; }

    /// <summary>The tables in which rows of an order were replaced with different rows of another table.</summary>
    public HashSet<(string Older, string Newer)> ReplacedTables { get; } = [];

    /// <summary>Lines that were kept although they equal another line of their order.</summary>
    public int IdenticalLines { get; set; }

    /// <summary>Lines that are part of an event.</summary>
    public int SentLines { get; private set; }

    /// <summary>The number of orders that were not sales, by status.</summary>
    public SortedDictionary<string, int> LeftOut { get; } = new(StringComparer.Ordinal);

    /// <summary>The number of events other than orders, by name.</summary>
    public SortedDictionary<string, int> Events { get; } = new(StringComparer.Ordinal);

    /// <summary>The number of full refunds and returns.</summary>
    public int FullRefunds { get; private set; }

    /// <summary>The amounts of partial refunds.</summary>
    public List<decimal> PartRefunds { get; } = [];

    public DateTimeOffset? First { get; private set; }

    public DateTimeOffset? Last { get; private set; }

    /// <summary>The earliest sale.</summary>
    public ShopOrder? Example { get; private set; }

    /// <summary>The earliest, the longest and the largest sale, in which a wrong column shows most clearly.</summary>
    public IEnumerable<ShopOrder> Examples => _firstSales.Prepend(_largest).Prepend(_longest).Prepend(Example)
        .OfType<ShopOrder>().DistinctBy(order => order.Id).Take(MaxExamples);

    /// <summary>
    /// The amounts by currency, ordered by descending number of sales. An empty key means the shop's currency.
    /// </summary>
    public IReadOnlyList<KeyValuePair<string, Money>> Currencies =>
        [.. _byCurrency.OrderByDescending(one => one.Value.Sales).ThenBy(one => one.Key, StringComparer.Ordinal)];

    /// <summary>The sales by the first day of their month, and then by the day of the month.</summary>
    internal SortedDictionary<DateOnly, int[]> SalesByDay { get; } = [];

    /// <summary>The first sales that do not add up to their stated amounts.</summary>
    internal List<OrderDifference> Differences { get; } = [];

    /// <summary>The number of sold lines whose order has lines of several days.</summary>
    internal int SpreadLines { get; private set; }

    public void AddUnsold(string word)
    {
        Orders++;
        LeftOut[word] = LeftOut.GetValueOrDefault(word) + 1;
    }

    public void Add(ShopOrder order, IReadOnlyList<Record> rows, decimal giftCards = 0)
    {
        SentLines += order.Sold.Count + order.ReturnedLines;
        ExtendPeriod(order.PlacedAt);
        var money = CollectionsMarshal.GetValueRefOrAddDefault(_byCurrency, order.Currency ?? "", out _) ??= new();
        if (!order.IsSold && order.Returned.Count == 0 && !order.RefersToOrder)
        {
            // The order contains only postage or an adjustment.
            LeftOut[WithoutGoods] = LeftOut.GetValueOrDefault(WithoutGoods) + 1;
            return;
        }

        if (!order.IsReturnDocument && !(order.RefersToOrder && order.Sold.Count == 0))
        {
            Orders++;
            money.Sales++;
            money.Revenue += order.Goods;
            money.GiftCards += giftCards;
            AddSums(money, order, rows);
            Example = Example is null || order.PlacedAt < Example.PlacedAt ? order : Example;
        }

        var refunded = order.RefundAmount ?? order.Returned.Sum(line => line.Amount) + (order.RefundedCharges ?? 0);
        if (refunded > 0)
        {
            money.Refunds++;
            money.Refunded += refunded;
            if (order.IsFullyRefunded || (order.Returned.Count > 0
                && order.Returned.Sum(line => line.Quantity) >= order.Sold.Sum(line => line.Quantity)))
            {
                FullRefunds++;
            }
            else
            {
                PartRefunds.Add(refunded);
            }
        }
    }

    public void Add(string name, DateTimeOffset at)
    {
        ExtendPeriod(at);
        Events[name] = Events.GetValueOrDefault(name) + 1;
    }

    private void AddSums(Money money, ShopOrder order, IReadOnlyList<Record> rows)
    {
        var sums = OrderSums.From(order, rows);
        var day = TimeZoneInfo.ConvertTime(order.PlacedAt, rows[0].Table.Zone);
        var month = new DateOnly(day.Year, day.Month, 1);
        var (orders, total) = money.Months.GetValueOrDefault(month);
        money.Months[month] = (orders + 1, total + sums.Total);
        money.Sums = money.Sums.Add(sums);
        (SalesByDay[month] = SalesByDay.GetValueOrDefault(month) ?? new int[31])[day.Day - 1]++;
        if (sums.DifferingOrders > 0 && Differences.Count < MaxDifferences)
        {
            Differences.Add(new(order.Id, rows[0].Line, decimal.Round(sums.Total - sums.Unexplained, 2), sums.Total));
        }

        var days = order.Sold.Select(line => line.Row).DistinctBy(row => row.Raw(Targets.Time))
            .Select(row => row.Time(Targets.Time) - order.PlacedAt);
        SpreadLines += order.Sold.Count > 1 && days.Any(gap => gap?.TotalDays >= 1) ? order.Sold.Count : 0;
        _longest = _longest?.Sold.Count >= order.Sold.Count ? _longest : order;
        _largest = _largest?.Paid >= order.Paid ? _largest : order;
        if (_firstSales.Count < MaxExamples)
        {
            _firstSales.Add(order);
        }
    }

    private void ExtendPeriod(DateTimeOffset at)
    {
        First = First is null || at < First ? at : First;
        Last = Last is null || at > Last ? at : Last;
    }

    /// <summary>Amounts of one currency, in its major unit.</summary>
    public sealed class Money
    {
        /// <summary>The number of sales.</summary>
        public int Sales { get; set; }

        /// <summary>The value of the goods sold, in major units.</summary>
        public decimal Revenue { get; set; }

        /// <summary>The value of the gift cards among those goods.</summary>
        public decimal GiftCards { get; set; }

        /// <summary>The number of refunds.</summary>
        public int Refunds { get; set; }

        /// <summary>The amount refunded, in major units.</summary>
        public decimal Refunded { get; set; }

        /// <summary>How the total of the sales comes about.</summary>
        public OrderSums Sums { get; set; } = new();

        internal SortedDictionary<DateOnly, (int Orders, decimal Total)> Months { get; } = [];
    }
}
