using System.Text.Json;

namespace Ecom.Cli.Simulator.Fashion;

/// <summary>Places paid orders, and simulates their edits, cancellations and returns.</summary>
internal sealed class OrderBook(Assortment assortment, FashionCalendar calendar, Warehouses warehouses, EventLog log)
{
    public List<OrderTruth> Orders { get; } = [];

    /// <summary>Places an order that never changes.</summary>
    public void PlaceFraudulent(Session session, string orderId, string paymentId)
    {
        Orders.Add(Open(session, orderId, paymentId));
        warehouses.Ship(session);
    }

    public void Place(
        Session session, string orderId, string paymentId, Action<Session, CartLine, DateTimeOffset> review)
    {
        var (order, random) = (Open(session, orderId, paymentId), session.Random);
        var changedAt = order.At.AddMinutes(random.Int(5, 120));
        if (changedAt < log.End && random.Chance(0.015))
        {
            log.Track(Checkout.Later(session), changedAt, "Order Cancelled", json =>
            {
                json.WriteString("order_id", orderId);
                json.WriteString("reason", "changed_mind");
                json.WriteString("updated_at", changedAt.UtcDateTime);
            });
            Orders.Add(order with { CancelledAt = changedAt });
            return;
        }

        if (changedAt < log.End && random.Chance(0.04) && TryEdit(session))
        {
            order = order with { EditedAt = changedAt, Lines = Describe(session.Cart, session.Day) };
            WriteVersion("Order Updated", session, order);
        }

        warehouses.Ship(session);
        foreach (var line in session.Cart.Where(_ => random.Chance(0.08)))
        {
            review(session, line, order.At.AddDays(random.Uniform(4, 20)));
        }

        Orders.Add(AddReturn(session, order));
    }

    private OrderTruth Open(Session session, string orderId, string paymentId)
    {
        var (visit, lines) = (session.Visit, Describe(session.Cart, session.Day));
        var order = new OrderTruth(orderId, paymentId, visit.SessionId, visit.CustomerId, session.Clock, lines);
        WriteVersion("Order Completed", session, order);
        return order;
    }

    // The customer drops the last of several lines, or asks for another size of the only one.
    private bool TryEdit(Session session)
    {
        if (session.Cart is not [var line])
        {
            return session.Cart.Remove(session.Cart[^1]);
        }

        var ordered = assortment.Variants[line.Product];
        session.Cart[0] = assortment.GetProducts(ordered.Style.Group)
            .Where(other => Math.Abs(other - line.Product) == 1 && assortment.Variants[other].Colour == ordered.Colour)
            .Select(other => line with { Product = other })
            .FirstOrDefault(other => warehouses.CanShip([other], session.Day), line);
        return session.Cart[0] != line;
    }

    private OrderTruth AddReturn(Session session, OrderTruth order)
    {
        var at = order.At.AddHours(session.Random.Int(5 * 24, 28 * 24));
        var lines = session.Cart.FindAll(
            line => session.Random.Chance(assortment.Variants[line.Product].Style.ReturnRate));
        if (lines.Count == 0 || at >= log.End)
        {
            return order;
        }

        var returned = Describe(lines, session.Day);
        log.Track(Checkout.Later(session), at, "Order Refunded", json =>
        {
            json.WriteString("refund_id", $"rf-{order.OrderId}");
            json.WriteString("order_id", order.OrderId);
            json.WriteString("payment_id", order.PaymentId);
            WriteGoods(json, returned);
        });
        foreach (var line in lines)
        {
            warehouses.Expect(line.Product, line.Quantity, DateOnly.FromDateTime(at.UtcDateTime).AddDays(1));
        }

        return order with { RefundedAt = at, Returned = returned };
    }

    private LineTruth[] Describe(IEnumerable<CartLine> lines, DateOnly day) =>
    [
        .. from line in lines
           let variant = assortment.Variants[line.Product]
           select new LineTruth(variant, line.Quantity, line.Price, calendar.GetListPrice(variant.Style, day)),
    ];

    private void WriteVersion(string name, Session session, OrderTruth order) =>
        log.Track(session.Visit, order.EditedAt ?? order.At, name, json =>
        {
            json.WriteString("order_id", order.OrderId);
            json.WriteString("updated_at", (order.EditedAt ?? order.At).UtcDateTime);
            json.WriteStartArray("payment_ids");
            json.WriteStringValue(order.PaymentId);
            json.WriteEndArray();
            json.WriteString("country", session.Customer.Country);
            json.WriteString("affiliation", session.SalesChannel);
            json.WriteNumber("shipping", 0);
            if (calendar.GetCoupon(session.Day) is { } coupon)
            {
                json.WriteString("coupon", coupon);
            }

            WriteGoods(json, order.Lines);
        });

    private static void WriteGoods(Utf8JsonWriter json, IReadOnlyList<LineTruth> lines)
    {
        // Prices include 20 % VAT.
        var total = lines.Sum(line => line.Amount);
        json.WriteNumber("total", total);
        json.WriteNumber("tax", decimal.Round(total / 6, 2));
        json.WriteString("currency", FashionShop.Currency);
        json.WriteStartArray("products");
        foreach (var line in lines)
        {
            json.WriteStartObject();
            json.WriteString("product_id", line.Variant.ProductId);
            json.WriteString("name", line.Variant.Name);
            json.WriteNumber("quantity", line.Quantity);
            json.WriteNumber("price", line.Price);
            json.WriteNumber("list_price", line.ListPrice);
            json.WriteNumber("cost", line.Variant.Style.Cost);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
