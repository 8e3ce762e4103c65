using Ecom.Import.Orders;

namespace Ecom.Import.Reading;

/// <summary>What files come to, counted while they are read.</summary>
public sealed class HistoryFigures
{
    private const string WithoutGoods = "without goods";

    private readonly Dictionary<string, Money> _byCurrency = new(StringComparer.Ordinal);

    /// <summary>Orders, those included that came to nothing.</summary>
    public int Orders { get; private set; }

    /// <summary>Lines of orders and returns, without repeated ones.</summary>
    public int Lines { get; private set; }

    /// <summary>Lines that repeat others: within an order, or in another export that holds the order too.</summary>
    public int RepeatedLines { get; set; }

    /// <summary>Lines that were kept although they equal another line of their order.</summary>
    public int IdenticalLines { get; set; }

    /// <summary>Orders whose discount was taken off prices that may be reduced already.</summary>
    public int AssumedDiscounts { get; set; }

    /// <summary>Lines that are part of an event.</summary>
    public int SentLines { get; private set; }

    /// <summary>Orders that were no sale, by the word of their status.</summary>
    public SortedDictionary<string, int> LeftOut { get; } = new(StringComparer.Ordinal);

    /// <summary>Things other than orders, by name.</summary>
    public SortedDictionary<string, int> Events { get; } = new(StringComparer.Ordinal);

    /// <summary>Orders whose money went back whole, or goods that came back.</summary>
    public int FullRefunds { get; private set; }

    /// <summary>Other money that went back.</summary>
    public List<decimal> PartRefunds { get; } = [];

    public DateTimeOffset? First { get; private set; }

    public DateTimeOffset? Last { get; private set; }

    /// <summary>The earliest order, to be shown.</summary>
    public ShopOrder? Example { get; private set; }

    /// <summary>Amounts by currency, the one with the most sales first; "" is the shop's.</summary>
    public IReadOnlyList<KeyValuePair<string, Money>> Currencies =>
        [.. _byCurrency.OrderByDescending(one => one.Value.Sales).ThenBy(one => one.Key, StringComparer.Ordinal)];

    public void AddUnsold(string word, int lines)
    {
        Orders++;
        Lines += lines;
        LeftOut[word] = LeftOut.GetValueOrDefault(word) + 1;
    }

    /// <summary>Counts the lines of an order that cannot be read.</summary>
    public void AddUnread(int lines) => Lines += lines;

    public void Add(ShopOrder order, int lines)
    {
        Lines += lines;
        SentLines += order.Sold.Count + order.ReturnedLines;
        See(order.PlacedAt);
        if (!_byCurrency.TryGetValue(order.Currency ?? "", out var money))
        {
            _byCurrency.Add(order.Currency ?? "", money = new Money());
        }

        if (!order.IsSold && order.Returned.Count == 0 && !order.IsOfOrder)
        {
            // Postage or a correction alone.
            LeftOut[WithoutGoods] = LeftOut.GetValueOrDefault(WithoutGoods) + 1;
            return;
        }

        if (!order.IsReturnDocument && !(order.IsOfOrder && order.Sold.Count == 0))
        {
            Orders++;
            money.Sales++;
            money.Revenue += order.Goods;
            Example = Example is null || order.PlacedAt < Example.PlacedAt ? order : Example;
        }

        var back = order.PaidBack ?? order.Returned.Sum(line => line.Amount);
        if (back > 0)
        {
            money.Refunds++;
            money.Refunded += back;
            if (order.Returned.Count > 0 || order.IsPaidBackInFull)
            {
                FullRefunds++;
            }
            else
            {
                PartRefunds.Add(back);
            }
        }
    }

    public void Add(string name, DateTimeOffset at)
    {
        See(at);
        Events[name] = Events.GetValueOrDefault(name) + 1;
    }

    private void See(DateTimeOffset at)
    {
        First = First is null || at < First ? at : First;
        Last = Last is null || at > Last ? at : Last;
    }

    /// <summary>Amounts of one currency, in its major unit.</summary>
    public sealed class Money
    {
        public int Sales { get; set; }

        public decimal Revenue { get; set; }

        public int Refunds { get; set; }

        public decimal Refunded { get; set; }
    }
}
