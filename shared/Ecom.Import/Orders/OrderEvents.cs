using System.Text.Json;
using Ecom.Import.Events;
using Ecom.Import.Mappings;

namespace Ecom.Import.Orders;

/// <summary>Converts orders to sale, return and refund events.</summary>
public sealed class OrderEvents(EventJson json)
{
    /// <summary>The placeholder product id for orders that have an amount but no lines.</summary>
    public const string UnnamedGoods = "unnamed-goods";

    /// <summary>Returns the events of an order; none if nothing was sold, returned or refunded.</summary>
    public IEnumerable<PreparedEvent> Create(ShopOrder order, IReadOnlyList<Record> rows)
    {
        if (order.IsSold)
        {
            order = order with { Actor = order.Actor.ForOrderOf($"{order.PlacedAt + json.Shift:O}") };
            yield return WriteSale(order, rows) with
            {
                Lines = order.Sold.Count,
                Rows = GetSourceRows(order.Sold, rows),
            };
        }

        // Entries that have only the sale leave the refunds to their own events.
        if (order.Entries.Count > 0 && (order.Refunds.Count == 0 || order.Entries.Any(one => one.Action != "sale")))
        {
            yield break;
        }

        if (order.Returned.Count > 0)
        {
            yield return WriteReturn(order, rows);
        }

        if (order.Refunds.Count > 0)
        {
            var source = order.RefundSource ?? order.Source;
            foreach (var refund in GetRefunds(order))
            {
                yield return refund.ToEvent(json, source, order.Id, order.Currency, order.Actor, order.PlacedAt)
                    with { Rows = GetSourceRows([], rows) };
            }

            yield break;
        }

        // Ingestion already knows the lines of an order that came in another file.
        if ((order.IsSold && order.RefundAmount is not null)
            || order is { RefersToOrder: true, Returned.Count: 0, RefundedCharges: not 0 })
        {
            yield return WriteRefund(order) with { Rows = GetSourceRows([], rows) };
        }
    }

    /// <summary>
    /// Creates the cancellation of an order that an earlier export may have listed as a sale; null if it has no time.
    /// </summary>
    public Cancellation? Cancel(IReadOnlyList<Record> rows, Actor actor, bool isUnpaid)
    {
        // Ignore errors, because a cancelled order is skipped anyway.
        if (rows.Time(Targets.Time) is not { } at)
        {
            return null;
        }

        var id = $"{rows[0].Table.Source}-cancel-{rows[0].Key}";
        var time = rows.Time(isUnpaid ? Targets.Updated : Targets.CancelTime) ?? at;
        actor = actor.ForOrderOf($"{at + json.Shift:O}");
        return new Cancellation(json.WriteVersion("Order Cancelled", id, time, actor, Write), isUnpaid);

        void Write(Utf8JsonWriter to)
        {
            to.WriteString("order_id", rows[0].Key);
            WriteUpdateTime(to, OrderVersions.GetTime(rows));
            if (isUnpaid)
            {
                to.WriteString("reason", "unpaid");
                to.WriteBoolean("requires_order", true);
            }
        }
    }

    /// <summary>Creates the event of an order that awaits its payment; null if it has no time or no buyer.</summary>
    public PreparedEvent? Announce(IReadOnlyList<Record> rows, Actor actor)
    {
        var (source, id) = (rows[0].Table.Source, rows[0].Key);
        return actor.Customer is not null && rows.Time(Targets.Time) is { } at
            ? json.Write("Order Pending", $"{source}-pending-{id}", at, actor, to => to.WriteString("order_id", id))
            : null;
    }

    // An order without an update time never replaces one that ingestion has, but can add facts to it.
    private PreparedEvent WriteSale(ShopOrder order, IReadOnlyList<Record> rows)
    {
        var id = $"{order.Source}-{order.Id}";
        var updatedAt = OrderVersions.IsComplete(rows) ? OrderVersions.GetTime(rows) : null;
        var includedTax = order.Tax is null ? OptionalFields.ReadTax(order, rows) : null;
        return updatedAt is null && !StatedFacts.AreIn(order, rows)
            ? json.Write("Order Completed", id, order.PlacedAt, order.Actor, Write)
            : json.WriteVersion("Order Completed", id, order.PlacedAt, order.Actor, Write);

        void Write(Utf8JsonWriter to)
        {
            to.WriteString("order_id", order.Id);
            WriteOrder(to, order, rows, includedTax);
            to.WriteStartArray("products");
            WriteGoods(to, order, order.Sold, line => StatedFacts.WriteLine(to, order, line, json.Shift));
            StatedFacts.WriteCharges(to, rows);
            to.WriteEndArray();
            OptionalFields.WriteOrder(to, order, rows, includedTax);
            StatedFacts.WriteOrder(to, order, rows, json.Shift);
            PaymentJson.WriteIds(to, rows);
            WriteUpdateTime(to, updatedAt);
        }
    }

    // It only orders versions, so it is not shifted with the other dates.
    private static void WriteUpdateTime(Utf8JsonWriter to, DateTimeOffset? time)
    {
        if (time is not null)
        {
            to.WriteString("updated_at", time.Value.UtcDateTime);
        }
    }

    // If no refund lists goods, the one that completes a full refund returns all of them.
    private static IEnumerable<ShopRefund> GetRefunds(ShopOrder order) =>
        !order.IsFullyRefunded || order.Refunds.Any(refund => refund.Lines.Count > 0) ? order.Refunds
            : order.Refunds.SkipLast(1).Append(order.Refunds[^1] with
            {
                Lines = [.. order.Sold.Select(line => new RefundedLine(line.Product, line.Quantity, line.Price))],
            });

    private PreparedEvent WriteRefund(ShopOrder order)
    {
        var (id, at) = ($"{order.Source}-refund-{order.Id}", order.RefundedAt ?? order.PlacedAt);
        return json.WriteVersion("Order Refunded", id, at, order.Actor, to =>
        {
            to.WriteString("refund_id", $"{order.Id}-refund");
            to.WriteString("order_id", order.Id);
            EventJson.Write(to, "currency", order.Currency);
            EventJson.Write(to, "total", order.RefundAmount);
            WriteRefunded(to, order, order.IsFullyRefunded ? order.Sold : []);
        });
    }

    // A return on a separate document refers to no order.
    private PreparedEvent WriteReturn(ShopOrder order, IReadOnlyList<Record> rows)
    {
        var isOwn = order.IsReturnDocument;
        var id = isOwn ? order.Id : $"{order.Id}-return";
        var at = order.ReturnedAt ?? order.PlacedAt;
        return json.WriteVersion("Order Refunded", $"{order.Source}-{id}", at, order.Actor, to =>
        {
            to.WriteString("refund_id", id);
            EventJson.Write(to, "order_id", isOwn ? null : order.Id);
            EventJson.Write(to, "currency", order.Currency);
            EventJson.Write(to, "country", order.Country);
            WriteRefunded(to, order, order.Returned);
        }) with
        {
            Lines = order.ReturnedLines,
            Rows = GetSourceRows(order.Returned, rows),
        };
    }

    private static void WriteRefunded(Utf8JsonWriter to, ShopOrder order, IReadOnlyList<ShopLine> lines)
    {
        var charges = order.RefundedCharges ?? 0;
        EventJson.Write(to, "shipping", charges > 0 ? Math.Min(charges, order.Shipping ?? charges) : null);
        if (lines.Count > 0)
        {
            to.WriteStartArray("products");
            WriteGoods(to, order, lines);
            to.WriteEndArray();
        }

        // An export has the sum of an order's refunds, which the shop or its payment provider may also report singly.
        if (!order.IsReturnDocument)
        {
            to.WriteString("reported_by", "import");
            to.WriteBoolean("cumulative", true);
        }
    }

    private static void WriteOrder(Utf8JsonWriter to, ShopOrder order, IReadOnlyList<Record> rows, decimal? includedTax)
    {
        // A discount that was derived from a total with tax would imply that the prices include the tax.
        var isDerived = order is { Total: not null, Coupon: not null } && (order.Tax ?? includedTax) > 0
            && (rows.With(Targets.Discount) ?? rows.With(Targets.DiscountPercent)) is null;
        EventJson.Write(to, "currency", order.Currency);
        EventJson.Write(to, "country", order.Country);
        EventJson.Write(to, "coupon", order.Coupon);
        EventJson.Write(to, "total", order.Total);
        EventJson.Write(to, "subtotal", order.Subtotal);
        EventJson.Write(to, "discount", isDerived ? null : order.Discount);
        EventJson.Write(to, "shipping", order.Shipping);
        EventJson.Write(to, "tax", order.Tax);
    }

    internal static void WriteGoods(
        Utf8JsonWriter to, ShopOrder order, IReadOnlyList<ShopLine> lines, Action<ShopLine>? writeFacts = null)
    {
        if (!order.HasLines)
        {
            to.WriteStartObject();
            to.WriteString("product_id", UnnamedGoods);
            to.WriteNumber("price", order.Goods);
            to.WriteNumber("quantity", 1);
            to.WriteEndObject();
        }

        foreach (var line in lines)
        {
            to.WriteStartObject();
            to.WriteString("product_id", line.Product);
            to.WriteNumber("price", decimal.Round(line.Price, 4));
            to.WriteNumber("quantity", line.Quantity % 1 == 0 ? (long)line.Quantity : line.Quantity);
            EventJson.Write(to, "list_price", line.ListPrice >= line.Price ? line.ListPrice : null);
            EventJson.Write(to, "cost", line.Cost);
            writeFacts?.Invoke(line);
            to.WriteEndObject();
        }
    }

    private static SourceRow[] GetSourceRows(IReadOnlyList<ShopLine> lines, IReadOnlyList<Record> rows) =>
        [.. lines.Select(line => line.Row).Union(rows).Select(row => row.Place)];
}

/// <summary>An order that a file lists as cancelled.</summary>
/// <param name="Event">The cancellation event.</param>
/// <param name="IsUnpaid">Whether the order is only unpaid, which has no effect unless it was a sale before.</param>
public sealed record Cancellation(PreparedEvent Event, bool IsUnpaid);
