using System.Text.Json;

namespace Ecom.Cli.Simulator;

/// <summary>
/// Simulates the checkout and what follows it: payments, reviews, refunds, cancellations and disputes.
/// </summary>
internal sealed class Checkout(
    Catalogue catalogue, ShopCalendar calendar, EventLog log, TruthLedger truth, string currency)
{
    private static readonly string[] _giftCountries = ["IE", "FR", "US", "DE", "AU"];
    private int _orders;
    private int _payments;

    /// <summary>Replaces how a paid fraudulent order is placed. It receives the order id and the payment id.</summary>
    public Action<Session, string, string>? PlaceFraudulentOrder { get; init; }

    /// <summary>Returns a day's coupon for the whole shop, or null.</summary>
    public Func<DateOnly, string?>? GetShopCoupon { get; init; }

    /// <summary>A genuine order of the session's cart.</summary>
    public void Buy(Session session)
    {
        var (orderId, paymentId) = PayForCart(session);
        Complete(session, orderId);
        truth.Ordered(session.Clock);
        AddFollowUps(session, orderId, paymentId);
    }

    /// <summary>Starts a genuine checkout and pays, sometimes after failed attempts.</summary>
    public (string OrderId, string PaymentId) PayForCart(Session session)
    {
        var (random, customer) = (session.Random, session.Customer);
        var payer = new Payer(random.Pick(customer.Cards), customer.Email, customer.Country,
            random.Chance(0.03) ? "GB" : customer.Country);
        var orderId = Begin(session);
        var habits = new RandomStream(_orders, log.Tag + "order");
        if (habits.Chance(0.02))
        {
            payer = payer with { ShippingCountry = habits.Pick(_giftCountries) };
        }

        payer = PaymentDetails.Vary(payer, session.Visit.Device, orderId);
        var mistypes = !random.Chance(0.04) ? 0 : habits.Chance(0.3) ? habits.Int(2, 4) : 1;
        for (; mistypes > 0; mistypes--)
        {
            Pay(session, orderId, payer, Total(session), succeeded: false);
            session.Wait(15, 120);
        }

        return (orderId, Pay(session, orderId, payer, Total(session), succeeded: true));
    }

    /// <summary>
    /// Simulates a fraudulent payment. If it succeeds, an order follows, and usually a dispute weeks later.
    /// </summary>
    public void BuyFraudulently(Session session, Payer payer, FraudKind kind, string? ring, bool succeeded)
    {
        var orderId = Begin(session);
        var at = session.Clock;
        var paymentId = Pay(session, orderId, payer, Total(session), succeeded);
        truth.Fraud(at, paymentId, kind, ring);
        if (!succeeded)
        {
            return;
        }

        if (PlaceFraudulentOrder is null)
        {
            Complete(session, orderId);
        }
        else
        {
            PlaceFraudulentOrder(session, orderId, paymentId);
        }

        if (session.Random.Chance(0.85))
        {
            Dispute(session, paymentId, session.Random.Uniform(12, 50), "fraudulent");
        }
    }

    /// <summary>Simulates a fraudulent payment without goods from the catalogue, such as a card test.</summary>
    public void PayWithoutOrder(
        Session session, Payer payer, decimal amount, FraudKind kind, string? ring, bool succeeded)
    {
        var at = session.Clock;
        var paymentId = Pay(session, orderId: null, payer, amount, succeeded);
        truth.Fraud(at, paymentId, kind, ring);
        if (succeeded)
        {
            Dispute(session, paymentId, session.Random.Uniform(10, 35), "fraudulent");
        }
    }

    /// <summary>Simulates a genuine stranger who pays through a link, without a visit or an order.</summary>
    public void PayByLink(RandomStream random, Customer guest, DateTimeOffset at)
    {
        var visit = new Visit(guest.Devices[0], $"s-{log.Tag}-link{_payments}", guest.Country)
        {
            CustomerId = guest.Id,
        };
        var day = DateOnly.FromDateTime(at.UtcDateTime);
        var payer = new Payer(guest.Cards[0], guest.Email, guest.Country, guest.Country)
        {
            BuysGiftCards = random.Chance(0.15),
        };
        Pay(
            new Session { Customer = guest, Random = random, Day = day, Clock = at, Visit = visit },
            orderId: null,
            PaymentDetails.Vary(payer, visit.Device, visit.SessionId),
            (decimal)Math.Ceiling(random.LogNormal(60, 1)),
            succeeded: random.Chance(0.95));

        // The shop learns who has paid only afterwards.
        if (guest.Id is not null)
        {
            log.Identify(visit, at.AddMinutes(1), guest, createdAt: null);
        }
    }

    public void WriteProduct(Utf8JsonWriter json, int product, decimal price)
    {
        var listed = catalogue.Products[product];
        json.WriteString("product_id", listed.ProductId);
        if (listed.Category is not null)
        {
            json.WriteString("category", listed.Category);
        }

        json.WriteNumber("price", price);
        json.WriteString("currency", currency);
    }

    public void WriteLines(Utf8JsonWriter json, IEnumerable<CartLine> lines, Action<CartLine>? writeMore = null)
    {
        json.WriteStartArray("products");
        foreach (var line in lines)
        {
            var listed = catalogue.Products[line.Product];
            json.WriteStartObject();
            json.WriteString("product_id", listed.ProductId);
            if (listed.Name is not null)
            {
                json.WriteString("name", listed.Name);
            }

            json.WriteNumber("price", line.Price);
            if (line.Price < listed.Price)
            {
                json.WriteNumber("list_price", listed.Price);
            }

            json.WriteNumber("quantity", line.Quantity);
            writeMore?.Invoke(line);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    public string Begin(Session session)
    {
        var orderId = $"o-{log.Tag}-{++_orders}";
        log.Track(session.Visit, session.Clock, "Checkout Started", json =>
        {
            json.WriteString("order_id", orderId);
            json.WriteNumber("value", Total(session));
            json.WriteString("currency", currency);
            WriteLines(json, session.Cart);
        });
        session.Wait(20, 150);
        return orderId;
    }

    private string Pay(Session session, string? orderId, Payer payer, decimal amount, bool succeeded)
    {
        var paymentId = $"pay-{log.Tag}-{++_payments}";
        var visit = new Visit(payer.Device ?? session.Visit.Device, session.Visit.SessionId, session.Visit.Country)
        {
            CustomerId = session.Visit.CustomerId,
        };
        log.Track(visit, session.Clock, "Payment Attempted", json =>
        {
            json.WriteString("payment_id", paymentId);
            if (orderId is not null)
            {
                json.WriteString("order_id", orderId);
            }

            json.WriteNumber("amount", amount);
            json.WriteString("currency", currency);
            json.WriteNumber("gift_card_amount", payer.BuysGiftCards ? amount : 0);
            PaymentDetails.WritePayer(json, payer, session.Customer);
            PaymentDetails.WriteChecks(json, visit, payer, succeeded, orderId is null ? null : FindCoupon(session));
        });
        session.Wait(1, 4);
        return paymentId;
    }

    private string? FindCoupon(Session session) => GetShopCoupon?.Invoke(session.Day) ?? session.Cart
        .Select(line => calendar.On(session.Day, catalogue.Products[line.Product].Category)?.Code)
        .FirstOrDefault(code => code is not null);

    private void Complete(Session session, string orderId)
    {
        var coupon = FindCoupon(session);
        log.Track(session.Visit, session.Clock, "Order Completed", json =>
        {
            json.WriteString("order_id", orderId);
            json.WriteNumber("total", Total(session));
            // Prices include 20 % VAT, and shipping is free.
            json.WriteNumber("tax", decimal.Round(Total(session) / 6, 2));
            json.WriteNumber("shipping", 0);
            json.WriteString("affiliation", session.SalesChannel);
            json.WriteString("currency", currency);
            if (coupon is not null)
            {
                json.WriteString("coupon", coupon);
            }

            json.WriteBoolean("taxes_included", true);
            WriteLines(json, session.Cart, line =>
            {
                json.WriteNumber("tax_rate", 0.2m);
                if (coupon is not null && catalogue.Products[line.Product].Price - line.Price is > 0 and var off)
                {
                    json.WriteNumber("line_discount", off * line.Quantity);
                }
            });
        });
    }

    private void AddFollowUps(Session session, string orderId, string paymentId)
    {
        var (random, visit, ordered) = (session.Random, Later(session), session.Clock);
        if (random.Chance(0.015))
        {
            log.Track(visit, ordered.AddHours(random.Uniform(0.2, 20)), "Order Cancelled", json =>
            {
                json.WriteString("order_id", orderId);
                json.WriteString("reason", "changed_mind");
            });
            return;
        }

        foreach (var line in session.Cart)
        {
            if (random.Chance(0.1))
            {
                Review(session, line, ordered.AddDays(random.Uniform(4, 20)));
            }
        }

        if (random.Chance(0.04))
        {
            Refund(session, orderId, random.Pick(session.Cart), ordered.AddDays(random.Uniform(3, 21)));
        }

        if (random.Chance(0.002))
        {
            Dispute(session, paymentId, random.Uniform(10, 40), "product_not_received");
        }
    }

    public void Review(Session session, CartLine line, DateTimeOffset at)
    {
        var listed = catalogue.Products[line.Product];
        var rating = (int)Math.Clamp(Math.Round(listed.Quality + (0.8 * session.Random.Normal())), 1, 5);
        log.Track(Later(session), at, "Product Reviewed", json =>
        {
            json.WriteString("product_id", listed.ProductId);
            json.WriteNumber("rating", rating);
        });
    }

    private void Refund(Session session, string orderId, CartLine line, DateTimeOffset at) =>
        log.Track(Later(session), at, "Order Refunded", json =>
        {
            json.WriteString("refund_id", $"rf-{orderId}");
            json.WriteString("order_id", orderId);
            json.WriteNumber("total", line.Price * line.Quantity);
            json.WriteString("currency", currency);
            WriteLines(json, [line]);
        });

    private void Dispute(Session session, string paymentId, double daysLater, string reason) =>
        log.Track(Later(session), session.Clock.AddDays(daysLater), "Payment Disputed", json =>
        {
            json.WriteString("payment_id", paymentId);
            json.WriteString("reason", reason);
        });

    // Follow-up events belong to a different session than the order.
    public static Visit Later(Session session) =>
        new(session.Visit.Device, session.Visit.SessionId + "-later", session.Visit.Country)
        {
            CustomerId = session.Visit.CustomerId,
        };

    private static decimal Total(Session session) => session.Cart.Sum(line => line.Price * line.Quantity);
}
