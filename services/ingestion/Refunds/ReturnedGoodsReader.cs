using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.RawLog;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Refunds;

/// <summary>Tracks the earlier refunds of the orders that a batch of events refunds in full.</summary>
internal sealed class ReturnedGoodsReader
{
    private readonly HashSet<string> _fullRefundKeys;
    private readonly Dictionary<string, Dictionary<string, OrderRefunded>> _refunds;

    private ReturnedGoodsReader(
        HashSet<string> fullRefunds, Dictionary<string, Dictionary<string, OrderRefunded>> refunds) =>
        (_fullRefundKeys, _refunds) = (fullRefunds, refunds);

    /// <summary>Reads from the log the earlier refunds of the orders that these events refund in full.</summary>
    public static async Task<ReturnedGoodsReader> FindAsync(
        NpgsqlConnection connection, IReadOnlyList<ReadEvent> events, CancellationToken cancellation)
    {
        const string Refunds = "select body from events where kind = 'OrderRefunded' and subject = any(@orders)";
        const string KnownKeys = "select id from business_keys where kind = 'OrderRefunded' and id = any(@keys)";

        var fullRefunds = events.Where(read => read.FromOrder is { IsFullRefund: true }).ToArray();
        var orders = fullRefunds.Select(read => ((OrderRefunded)read.Message!).OrderId!).Distinct().ToArray();
        if (orders.Length == 0)
        {
            return new ReturnedGoodsReader([], []);
        }

        var keys = fullRefunds.Select(read => read.BusinessId!).ToArray();
        var known = await connection.QueryAsync<string>(KnownKeys, new { keys }, cancellation);
        var bodies = await connection.QueryLogAsync<string>(Refunds, new { orders }, cancellation);
        var refunds = orders.ToDictionary(order => order, _ => new Dictionary<string, OrderRefunded>());
        foreach (var refund in bodies.Select(Outbox.Deserialize<OrderRefunded>))
        {
            refunds[refund.OrderId!][refund.RefundId] = refund;
        }

        return new ReturnedGoodsReader([.. known], refunds);
    }

    /// <summary>Adds a refund from the same batch. A duplicate counts once.</summary>
    public void Add(ReadEvent read)
    {
        if (read is { Rejection: null, Message: OrderRefunded { OrderId: { } order } refund }
            && _refunds.TryGetValue(order, out var refunds))
        {
            refunds.TryAdd(refund.RefundId, refund);
            _fullRefundKeys.Add(read.BusinessId ?? "");
        }
    }

    /// <summary>Returns whether this full refund was received before, in which case it changes nothing.</summary>
    public bool IsRepeated(ReadEvent read) => _fullRefundKeys.Contains(read.BusinessId!);

    /// <summary>
    /// Returns the lines and amount of an order that are not refunded yet, or null if nothing is left.
    /// </summary>
    public (IReadOnlyList<OrderLine> Lines, Money Total)? GetRemainder(OrderPlaced order)
    {
        var refunds = _refunds[order.OrderId].Values;
        if (refunds.Count == 0)
        {
            return (order.Lines, order.Total);
        }

        var returned = refunds.SelectMany(refund => refund.Lines)
            .ToLookup(line => line.ProductId, line => line.Quantity);
        var lines = order.Lines
            .Select(line => line with { Quantity = line.Quantity - returned[line.ProductId].Sum() })
            .Where(line => line.Quantity > 0)
            .ToArray();

        // A refund in another currency reduces the order's total in proportion to their values in the base currency.
        var paid = order.Total;
        var baseLeft = Math.Max(0, paid.BaseAmount - refunds.Sum(refund => refund.Total.BaseAmount));
        var left = refunds.All(refund => refund.Total.Currency == paid.Currency)
            ? Math.Max(0, paid.Amount - refunds.Sum(refund => refund.Total.Amount))
            : (long)Math.Round((double)paid.Amount * baseLeft / Math.Max(1, paid.BaseAmount));
        return left == 0 && (lines.Length == 0 || paid.Amount > 0)
            ? null
            : (lines, paid with { Amount = left, BaseAmount = baseLeft });
    }
}
