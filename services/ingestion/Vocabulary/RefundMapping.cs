using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>Orders refunded, in whole or in part.</summary>
internal sealed class RefundMapping(MoneyReader money, OrderLines orderLines)
{
    // Where the amount of a refund stands besides "total".
    private static readonly string[] _amounts =
        ["value", "amount", "refund_amount", "refunded_amount", "refund_total", "amount_refunded"];

    private readonly OrderTotal _total = new(money);

    /// <summary>
    /// Goods that came back, or money alone. What is not stated is that of the order: without goods and amount all of
    /// it, without prices those that were paid, without a currency that in which they were.
    /// </summary>
    /// <param name="envelope">The event.</param>
    /// <param name="isPart">Something of the order stays: goods or an amount must say what went back.</param>
    public Mapped Refunded(Envelope envelope, bool isPart = false)
    {
        // Some shops state what a refund does to their accounts: -1 piece, -20.00.
        var properties = envelope.Properties.Unsigned;
        var statedId = properties.Id("refund_id");
        var refundId = statedId ?? envelope.MessageId;
        if (money.Currency(properties, envelope.OccurredAt) is not { } currency)
        {
            return new Mapped(nameof(OrderRefunded), null);
        }

        var orderId = properties.Id("order_id");
        var unpriced = orderId is null ? null : new HashSet<string>(StringComparer.Ordinal);
        var amount = OrderTotal.IsStated(properties) ? null : Array.Find(_amounts, name => IsAmount(properties, name));
        var hasAmount = amount is not null || OrderTotal.IsStated(properties);
        var hasLines = ReturnsGoods(properties, hasAmount);
        var lines = hasLines ? orderLines.Read(properties, currency, unpriced) : ReadLines.None(0);
        var isWhole = orderId is not null && !hasLines && !hasAmount && !isPart;
        var hasCurrency = !properties.Lacks("currency") || !money.HasOtherCurrencies;
        var rest = orderId is null ? null : LeftToOrder(isWhole, hasAmount, hasCurrency, unpriced!);
        var refunded = new OrderRefunded
        {
            EventId = envelope.EventId,
            RefundId = refundId,
            OrderId = orderId,
            CustomerId = envelope.CustomerId,
            AnonymousId = envelope.AnonymousId,
            Lines = lines.Lines,
            Total = isWhole ? money.OfMinor(0, currency) : StatedTotal(properties, amount, lines, hasLines, currency),
            Tax = money.Optional(properties, "tax", currency),
            Shipping = money.Optional(properties, "shipping", currency),
            RefundedAt = envelope.OccurredAt,
            ReceivedAt = envelope.Receipt.ReceivedAt,
            Backfill = envelope.Backfill,
            PartitionKey = envelope.CustomerId ?? orderId ?? refundId,
            TraceParent = envelope.Receipt.TraceParent,
        };
        return new Mapped(nameof(OrderRefunded), refunded)
        {
            // An order goes back as a whole once; no id has a line break.
            BusinessId = statedId ?? (isWhole ? $"{orderId}\n" : null),
            FromOrder = rest,
            LineCount = lines.Count,
            RejectedLines = lines.Rejected,
        };
    }

    // Null if the refund says everything itself.
    private static FromOrder? LeftToOrder(bool isWhole, bool hasAmount, bool hasCurrency, HashSet<string> unpriced) =>
        isWhole || unpriced.Count > 0 || !hasCurrency ? new FromOrder(isWhole, hasAmount, hasCurrency, unpriced) : null;

    private Money StatedTotal(
        Fields properties, string? amount, ReadLines lines, bool hasLines, EventCurrency currency) =>
        amount is not null
            ? money.Required(properties, amount, currency, !hasLines) ?? money.OfMinor(0, currency)
            : _total.Read(properties, lines, currency, mustBePositive: !hasLines);

    // One that can't be read is left out where goods say what went back; else it counts, and the refund is rejected.
    private static bool IsAmount(Fields properties, string name) => properties.Describing.Number(name) is { } amount
        ? amount > 0
        : !properties.Lacks(name) && OrderLines.Find(properties) is not { Count: > 0 };

    // Next to an amount, a product that is merely named says what the money is for: 5.00 for a scratched mug.
    private static bool ReturnsGoods(Fields properties, bool hasAmount)
    {
        if (OrderLines.Find(properties) is not { Count: > 0 } goods)
        {
            return false;
        }

        if (!hasAmount || !properties.Lacks("products") || goods.All(line => line.TryGetProperty("price", out _)))
        {
            return true;
        }

        properties.Describing.Fail(
            Reasons.ProductsMissing, "products", "taken as money alone: list goods that came back here");
        return false;
    }
}
