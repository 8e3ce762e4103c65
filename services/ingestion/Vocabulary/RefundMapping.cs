using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>Maps full and partial refunds.</summary>
internal sealed class RefundMapping(MoneyReader money, OrderLines orderLines)
{
    // The fields other than "total" that may hold a refund's amount.
    private static readonly string[] _amounts =
        ["value", "amount", "refund_amount", "refunded_amount", "refund_total", "amount_refunded"];

    private static readonly string[] _charges = ["shipping", "tax", "shipping_tax"];

    // Stands in for the order's currency, because it has three decimal places.
    private static readonly EventCurrency _finest = new("KWD", 0);

    private readonly OrderTotal _total = new(money);

    /// <summary>
    /// Maps a refund of goods or of money only. Missing details come from the order: everything if there are no goods
    /// and no amount, the prices paid if there are no prices, and the order's currency if there is none.
    /// </summary>
    /// <param name="envelope">The event.</param>
    /// <param name="isPartial">Whether the refund is partial, in which case it must provide goods or an amount.</param>
    public Mapped Refunded(Envelope envelope, bool isPartial = false)
    {
        // Some shops send refunds as negative numbers, such as -1 unit or -20.00.
        var properties = envelope.Properties.Unsigned;
        var providedId = properties.Id("refund_id");
        var refundId = providedId ?? envelope.MessageId;
        if (money.CurrencyOrWait(properties, envelope.OccurredAt) is not { } currency)
        {
            return new Mapped(nameof(OrderRefunded), null);
        }

        var orderId = properties.Id("order_id");
        var unpriced = orderId is null ? null : new HashSet<string>(StringComparer.Ordinal);
        var amount = OrderTotal.IsProvided(properties) ? null : FindAmount(properties);
        var hasAmount = amount is not null || OrderTotal.IsProvided(properties);
        var hasLines = ReturnsGoods(properties, hasAmount);
        var lines = hasLines ? orderLines.Read(properties, currency, unpriced) : ReadLines.None(0);
        var report = ReadReport(envelope, hasId: providedId is not null);
        var isOfCharges = !hasLines && !hasAmount && _charges.Any(name => !properties.IsMissing(name));
        var isFull = orderId is not null && !hasLines && !hasAmount && !isOfCharges && !isPartial;
        if (isFull && !report.IsFailed && WholeOrder.FindDoubtAboutRefund(properties) is { } field)
        {
            properties.Fail(
                Reasons.AmountMissing, field, "this may be meant as a part of the order: send total or products");
        }

        var amounts = ReadAmounts(properties, lines, currency);
        if (report.IsFailed && orderId is null && report.PaymentIds.Count == 0)
        {
            properties.Fail(Reasons.OrderIdMissing, "order_id", "a failed refund must name its order or payment");
        }

        var needsCurrency = properties.IsMissing("currency") && (orderId is not null || report.PaymentIds.Count > 0);
        var refunded = new OrderRefunded
        {
            EventId = envelope.EventId,
            RefundId = refundId,
            OrderId = orderId,
            CustomerId = envelope.CustomerId,
            AnonymousId = envelope.AnonymousId,
            Lines = amounts.Lines,
            Total = amounts.Total,
            Tax = amounts.Tax,
            Shipping = amounts.Shipping,
            ShippingTax = money.Optional(properties, "shipping_tax", currency),
            Charges = lines.Charges,
            PaidBack = money.Optional(properties, "paid_back", currency),
            TaxSettings = orderId is null ? money.TaxSettings : null,
            Country = properties.Lenient.Country("country"),
            RefundedAt = envelope.OccurredAt,
            ReceivedAt = envelope.Receipt.ReceivedAt,
            Backfill = envelope.Backfill,
            PartitionKey = envelope.CustomerId ?? orderId ?? refundId,
            TraceParent = envelope.Receipt.TraceParent,
        };
        return new Mapped(nameof(OrderRefunded), refunded)
        {
            // An order can be fully refunded only once. The line break avoids collisions, because no id contains one.
            BusinessId = providedId ?? (isFull && !report.IsFailed ? $"{orderId}\n" : null),
            FromOrder = isFull || isOfCharges || unpriced?.Count > 0 || needsCurrency
                ? new(isFull, hasAmount, !needsCurrency, unpriced ?? [])
                {
                    Unrounded = needsCurrency ? ReadUnrounded() : null,
                }
                : null,
            Order = report with
            {
                PlacedAt = OrderReport.ReadPlacedAt(envelope),

                // A shop may report the amount first and the goods later.
                Content = Fingerprint.Of(hasAmount ? [] : amounts.Lines, orderId, amounts.Total.Amount, "refund"),
            },
            LineCount = lines.Count,
            RejectedLines = lines.Rejected,
        };

        RefundAmounts ReadAmounts(Fields fields, ReadLines goods, EventCurrency unit) => new(
            goods.Lines,
            isFull ? money.FromMinor(0, unit)
                : isOfCharges ? _total.ReadCharges(fields, unit)
                : ReadTotal(fields, amount, goods, hasLines, unit),
            money.Optional(fields, "tax", unit),
            money.Optional(fields, "shipping", unit));

        RefundAmounts? ReadUnrounded()
        {
            var copy = new Fields(properties.Element, properties.Path, new EventErrors()).Unsigned;
            var read = ReadAmounts(copy, hasLines ? orderLines.Read(copy, _finest, unpriced) : lines, _finest);
            return copy.Errors.Rejection is null ? read : null;
        }
    }

    // Only a refund with an id can change its state.
    private static OrderReport ReadReport(Envelope envelope, bool hasId)
    {
        var properties = envelope.Properties.Lenient;
        var status = properties.ShortText("status")?.ToLowerInvariant();
        var asOf = OrderReport.ReadUpdatedAt(envelope) ?? (status is null ? null : envelope.OccurredAt);
        return new OrderReport
        {
            ReportedBy = properties.Id("reported_by")?.ToLowerInvariant(),
            IsCumulative = properties.Flag("cumulative") ?? false,
            RequiresOrder = properties.Flag("requires_order") ?? false,
            PaymentIds = properties.IsMissing("reported_by") && properties.IsMissing("cumulative")
                ? []
                : OrderReport.ReadPaymentIds(properties),
            IsFailed = status == "failed",
            UpdatedAt = hasId ? asOf : null,
        };
    }

    private Money ReadTotal(
        Fields properties, string? amount, ReadLines lines, bool hasLines, EventCurrency currency) =>
        amount is not null
            ? money.Required(properties, amount, currency, !hasLines) ?? money.FromMinor(0, currency)
            : _total.Read(properties, lines with { Tax = null }, currency, mustBePositive: !hasLines);

    // Beside goods, a field such as "value" may hold a word or a placeholder of 0.
    private static string? FindAmount(Fields properties) =>
        Array.Find(_amounts, name => properties.Lenient.Number(name) > 0)
        ?? (OrderLines.Find(properties) is { Count: > 0 } ? null
            : Array.Find(_amounts, name => !properties.IsMissing(name)));

    // With an amount, a product that is only named explains the refund and is not returned, as in 5.00 for a scratched
    // mug.
    private static bool ReturnsGoods(Fields properties, bool hasAmount)
    {
        if (OrderLines.Find(properties) is not { Count: > 0 } goods)
        {
            return false;
        }

        if (!hasAmount || !properties.IsMissing("products") || goods.All(line => line.TryGetProperty("price", out _)))
        {
            return true;
        }

        properties.Lenient.Fail(
            Reasons.ProductsMissing, "products", "treated as money only: list returned goods here");
        return false;
    }
}
