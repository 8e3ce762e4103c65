using Ecom.Algorithms.Segmentation;
using Ecom.Training.Tasks;

namespace Ecom.Training.Data;

/// <summary>The fields that training needs from a row of the feature store's orders.</summary>
internal sealed record OrderLine
{
    public required string OrderId { get; init; }

    /// <summary>Null for an order by an unknown customer.</summary>
    public string? CustomerId { get; init; }

    /// <summary>Null for a known customer.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>The visitor key. An order without any id counts as a visitor of its own.</summary>
    public string Visitor => CustomerId is not null ? "c:" + CustomerId : "a:" + (AnonymousId ?? OrderId);

    /// <summary>Event time, UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>Order total, minor units of the base currency.</summary>
    public required long Amount { get; init; }

    public bool Cancelled { get; init; }

    /// <summary>Refunded amount, minor units of the base currency.</summary>
    public long Refunded { get; init; }

    /// <summary>One for each product.</summary>
    public IReadOnlyList<OrderedProduct> Lines { get; init; } = [];

    /// <summary>The order total net of refunds.</summary>
    public long Kept => Amount - Refunded;
}

/// <summary>A product of an order.</summary>
internal sealed record OrderedProduct(string ProductId, long Quantity = 1, long Amount = 0);

/// <summary>The orders of known customers, in an order that does not depend on how they arrived.</summary>
internal sealed record OrderHistory
{
    /// <summary>
    /// The recency, frequency and monetary value net of refunds of each customer as of the newest order, sorted by
    /// customer ID. Customers who returned everything are excluded, because these few outliers would form a segment of
    /// their own.
    /// </summary>
    public required RfmValues[] Customers { get; init; }

    /// <summary>The orders, the oldest first.</summary>
    public required OrderLine[] Orders { get; init; }

    public required DataSet DataSet { get; init; }

    /// <summary>Reads rows, ignoring cancelled orders and those of unknown customers.</summary>
    /// <param name="lines">The rows.</param>
    /// <param name="source">The path that they are read from.</param>
    /// <param name="historyDays">The number of days to retain before the newest order, or null for all.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <exception cref="TrainingException">There are no orders of known customers.</exception>
    public static async Task<OrderHistory> ReadAsync(
        IAsyncEnumerable<OrderLine> lines, string source, int? historyDays, CancellationToken cancellation)
    {
        var orders = await lines.Where(line => line is { CustomerId: not null, Cancelled: false })
            .ToListAsync(cancellation);
        if (orders.Count == 0)
        {
            throw new TrainingException(
                $"There are no orders of known customers yet ({source}). Import a history or send events first.");
        }

        var newest = orders.Max(order => order.At);
        var oldest = historyDays is { } days ? newest - TimeSpan.FromDays(days) : DateTimeOffset.MinValue;
        var recent = orders
            .Where(order => order.At >= oldest)
            .OrderBy(order => order.At)
            .ThenBy(order => order.OrderId, StringComparer.Ordinal)
            .ToArray();
        return new OrderHistory
        {
            Customers = ComputeRfm(orders, recent, newest.AddTicks(1)),
            Orders = recent,
            DataSet = new DataSet
            {
                Source = source,
                Rows = recent.Length,
                Checksum = TextChecksum.Compute(
                    recent, order => $"{order.OrderId}\0{order.CustomerId}\0{order.At.UtcTicks}\0{order.Kept}\n"),
                From = recent[0].At,
                To = newest,
            },
        };
    }

    // A customer's tenure is computed from all orders, not only from recent ones.
    private static RfmValues[] ComputeRfm(List<OrderLine> all, OrderLine[] recent, DateTimeOffset asOf)
    {
        var first = all.GroupBy(order => order.CustomerId!, StringComparer.Ordinal)
            .ToDictionary(own => own.Key, own => own.Min(order => order.At), StringComparer.Ordinal);
        var buyers = recent.GroupBy(order => order.CustomerId!, StringComparer.Ordinal)
            .Where(own => own.All(order => order.Refunded == 0) || own.Sum(order => order.Kept) > 0)
            .Select(own => own.Key).Order(StringComparer.Ordinal).ToArray();
        var places = buyers.Index().ToDictionary(pair => pair.Item, pair => pair.Index, StringComparer.Ordinal);
        var rows = Rfm.Compute(
            recent.Where(order => places.ContainsKey(order.CustomerId!))
                .Select(order => new RfmOrder(places[order.CustomerId!], order.At, order.Kept)),
            asOf);
        return Array.ConvertAll(
            rows, row => row with { AgeDays = Rfm.DaysBetween(first[buyers[row.Customer]], asOf) });
    }
}
