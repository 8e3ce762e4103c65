using System.Text.Json;

namespace Ecom.Cli.Simulator.Fashion;

/// <summary>Turns what a visitor wants into events, as far as the stock and the incidents allow.</summary>
internal sealed class Storefront(
    FashionOptions options, Assortment assortment, FashionCalendar calendar, Warehouses warehouses, EventLog log,
    Checkout checkout, OrderBook orders)
{
    private static readonly string[] _notSold = ["trainers", "gift card", "maternity", "raincoat"];

    public List<VisitTruth> Visits { get; } = [];

    public Dictionary<(string ProductId, DateOnly Day), (int Units, int Lost)> Demand { get; } = [];

    public void Serve(Arrival arrival, Preferences preferences, RandomStream random)
    {
        var (customer, day) = (arrival.Visitor.Customer, DateOnly.FromDateTime(arrival.At.UtcDateTime));
        var device = random.Pick(customer.Devices);
        var intent = preferences.Draw(arrival, random);
        if (options.Has(IncidentKind.LostCampaign, day, intent.Channel.Campaign))
        {
            return;
        }

        var isMobile = device.UserAgent.Contains("Mobile", StringComparison.Ordinal);
        var cannotPay = isMobile && options.Has(IncidentKind.BrokenMobileCheckout, day);
        var goal = intent.Goal == FunnelStep.Order && cannotPay ? FunnelStep.Checkout : intent.Goal;
        var isSignedIn = random.Chance(0.6) && customer.RegisteredAt <= arrival.At;
        var visit = new Visit(device, $"s-{log.Tag}-{Visits.Count + 1}", customer.Country)
        {
            CustomerId = isSignedIn ? customer.Id : null,
        };
        var session =
            new Session { Customer = customer, Random = random, Day = day, Clock = arrival.At, Visit = visit };
        var channel = intent.Channel.Medium == "email" && customer.RegisteredAt is null
            ? Channel.Direct
            : intent.Channel;
        Land(session, channel, intent.Views is [var first, ..] ? assortment.Variants[first.Product].Style : null);
        foreach (var (product, quantity) in intent.Views)
        {
            var isAdded = View(session, product, quantity);
            if (quantity > 0 && goal == FunnelStep.Order)
            {
                RecordDemand(day, product, quantity, isLost: !isAdded);
            }
        }

        var reached = session.Cart.Count > 0 ? goal : intent.Views.Count > 0 ? FunnelStep.Product : FunnelStep.Visit;
        Visits.Add(new VisitTruth(visit.SessionId, arrival.At, channel, isMobile, reached));
        if (reached == FunnelStep.Checkout)
        {
            checkout.Begin(session);
        }
        else if (reached == FunnelStep.Order)
        {
            arrival.Visitor.Identify(session, log);
            var (orderId, paymentId) = checkout.PayForCart(session);
            orders.Place(session, orderId, paymentId, checkout.Review);
        }
    }

    /// <summary>Fills a fraudster's cart from the most expensive products that are in season and in stock.</summary>
    public void ChooseExpensiveGoods(Session session, int lines)
    {
        var chosen = assortment.Variants.Index()
            .Where(one => FashionCalendar.GetInterest(one.Item.Style, session.Day) > 0)
            .Where(one => warehouses.GetStock(one.Index, session.Day) > 0)
            .OrderByDescending(one => one.Item.Style.Price).Take(assortment.Variants.Count / 3)
            .OrderBy(_ => session.Random.Uniform()).Take(lines);
        foreach (var (product, _) in chosen)
        {
            View(session, product, 1);
        }
    }

    private void Land(Session session, Channel channel, Style? style)
    {
        var (name, path) = style is not null && channel.Source == "search"
            ? ("Product", $"/products/{style.Group}")
            : ("Home", "/");
        log.Page(session.Visit, session.Clock, name, path + channel.Query, channel.Referrer);
        session.Wait(3, 30);
        if (session.Random.Chance(0.12))
        {
            log.Track(session.Visit, session.Clock, "Products Searched", json =>
            {
                json.WriteString("query", style?.Name.ToLowerInvariant() ?? session.Random.Pick(_notSold));
                json.WriteNumber("results", style is null ? 0 : assortment.GetProducts(style.Group).Count());
            });
        }
        else if (style is not null && session.Random.Chance(0.15))
        {
            log.Track(session.Visit, session.Clock, "Product List Viewed", json =>
                json.WriteString("category", style.Category));
        }

        session.Wait(3, 30);
    }

    // Returns whether the product was put into the cart.
    private bool View(Session session, int product, int quantity)
    {
        var variant = assortment.Variants[product];
        var line = new CartLine(product, quantity, calendar.GetPaidPrice(variant.Style, session.Day));
        var prefix = options.Has(IncidentKind.BrokenTracking, session.Day) ? "item_" : "";
        log.Track(session.Visit, session.Clock, "Product Viewed", WriteProduct);
        session.Wait(10, 60);
        var isAdded = quantity > 0 && warehouses.CanShip([.. session.Cart, line], session.Day);
        if (isAdded)
        {
            session.Cart.Add(line);
            log.Track(session.Visit, session.Clock, "Product Added", json =>
            {
                WriteProduct(json);
                json.WriteNumber("quantity", quantity);
            });
        }
        else if (session.Random.Chance(0.03))
        {
            log.Track(session.Visit, session.Clock, "Product Added to Wishlist", json =>
                json.WriteString("product_id", prefix + variant.Style.Group));
        }

        session.Wait(2, 15);
        return isAdded;

        void WriteProduct(Utf8JsonWriter json)
        {
            json.WriteString("product_id", prefix + variant.Style.Group);
            json.WriteString("sku", prefix + variant.ProductId);
            json.WriteString("category", variant.Style.Category);
            json.WriteNumber("price", line.Price);
            json.WriteString("currency", FashionShop.Currency);
        }
    }

    private void RecordDemand(DateOnly day, int product, int quantity, bool isLost)
    {
        foreach (var part in assortment.GetParts(product))
        {
            var (key, units) = ((assortment.Variants[part.Product].ProductId, day), part.Quantity * quantity);
            var before = Demand.GetValueOrDefault(key);
            Demand[key] = (before.Units + units, before.Lost + (isLost ? units : 0));
        }
    }
}
