using System.Text.Json;

namespace Ecom.Cli.Simulator;

/// <summary>Simulates one visit: browsing, filling a cart and possibly buying.</summary>
internal sealed class Shopping(
    Catalogue catalogue, ShopCalendar calendar, EventLog log, TruthLedger truth, Checkout checkout,
    bool recommendations, string? campaign)
{
    private static readonly string[] _travelCountries = ["ES", "FR", "IT", "GR", "PT", "US", "TH"];
    private static readonly string[] _notSold =
        ["gift card", "gift card", "gift card", "air fryer", "air fryer", "doormat", "umbrella", "headfones"];

    private static readonly string[] _vagueTerms = ["gifts", "gifts", "sale", "set"];
    private static readonly (string Name, string Path, string? Referrer)[] _landings =
    [
        ("Home", "/", null),
        ("Home", "/", "https://search.example/"),
        ("Kitchen", "/collections/kitchen", "https://search.example/"),
        ("Home", "/?utm_source=newsletter&utm_medium=email&utm_campaign=weekly", "https://mail.example/"),
        ("New", "/collections/new?utm_source=newsletter&utm_medium=email&utm_campaign=weekly", null),
        ("Gifts", "/gifts?utm_source=search&utm_medium=cpc&utm_campaign=gifts", "https://search.example/"),
        ("Home", "/?utm_source=search&utm_medium=cpc&utm_campaign=brand", "https://search.example/"),
        ("Garden", "/collections/garden", "https://homeblog.example/"),
        ("New", "/collections/new?utm_source=social&utm_medium=paid_social&utm_campaign=new-in", null),
    ];

    private int _sessions;

    /// <summary>Returns whether a product cannot be put into a cart on a day.</summary>
    public Func<int, DateOnly, bool> IsSoldOut { get; init; } = (_, _) => false;

    /// <summary>Returns whether a product lasts, so that nobody buys it a second time.</summary>
    public Func<int, bool> IsDurable { get; init; } = _ => false;

    public void Run(Customer customer, DateTimeOffset start, RandomStream random)
    {
        // A separate random stream, so that the other draws are unaffected.
        var habits = new RandomStream(_sessions, log.Tag);
        var session = Begin(customer, start, random, habits);
        if (customer.RegisteredAt <= start && random.Chance(customer.Kind == CustomerKind.Loyal ? 0.8 : 0.4))
        {
            LogIn(session);
        }

        var traffic = new RandomStream(_sessions, log.Tag + "traffic");
        var searchesLast = Arrive(session, traffic);
        var views = random.Geometric(2.6);
        for (var i = 0; i < views; i++)
        {
            ViewProduct(session, Choose(session), recommendation: null);
        }

        if (recommendations)
        {
            SeeRecommendations(session);
        }

        if (session.Cart.Count > 0)
        {
            Decide(session, isLarge: habits.Chance(0.03));
        }

        if (searchesLast)
        {
            Search(session, traffic.Pick(_vagueTerms), catalogue.Products.Count);
        }
    }

    /// <summary>Simulates a visit that ends in an order, possibly for a wanted product. Returns the lines.</summary>
    public IReadOnlyList<CartLine> Buy(
        Customer customer, DateTimeOffset start, RandomStream random, string? link, int? wanted)
    {
        var session = Land(customer, start, random, link, searchChance: 0.2);
        if (wanted is { } product)
        {
            ViewProduct(session, product, recommendation: null);
            PutIntoCart(session, product);
        }

        for (var views = random.Geometric(2.6); views > 0 || session.Cart.Count == 0; views--)
        {
            ViewProduct(session, Choose(session), recommendation: null);
        }

        Order(session, isLarge: false);
        return session.Cart;
    }

    /// <summary>Simulates a visit without an order. Most strangers leave after the first page.</summary>
    public void Browse(Customer customer, DateTimeOffset start, RandomStream random, string? link, int? wanted)
    {
        var session = Land(customer, start, random, link, searchChance: 0.03);
        if (customer.Id is null && random.Chance(0.7))
        {
            return;
        }

        var product = wanted ?? Choose(session);
        log.Track(session.Visit, session.Clock, "Product Viewed", json => WriteProduct(json, session, product));
        session.Wait(10, 90);
        if (random.Chance(0.15))
        {
            PutIntoCart(session, product);
            if (session.Cart.Count > 0 && random.Chance(0.35))
            {
                checkout.Begin(session);
            }
        }
    }

    // Without a campaign's link, the visitor comes through one of the usual channels.
    private Session Land(
        Customer customer, DateTimeOffset start, RandomStream random, string? link, double searchChance)
    {
        var session = Begin(customer, start, random, habits: random);
        session.Visit.CustomerId = customer.RegisteredAt <= start ? customer.Id : null;
        var (name, path, referrer) = link is null ? random.Pick(_landings) : ("Offers", link, null);
        log.Page(session.Visit, session.Clock, name, path, referrer);
        session.Wait(3, 30);
        if (random.Chance(searchChance))
        {
            var category = ChooseCategory(session);
            var (query, results) = random.Chance(0.15)
                ? (random.Pick(_notSold), 0)
                : (catalogue.CategoryName(category)!.ToLowerInvariant(), catalogue.CategorySize(category));
            Search(session, query, results);
            session.Wait(3, 40);
        }

        return session;
    }

    private Session Begin(Customer customer, DateTimeOffset start, RandomStream random, RandomStream habits) => new()
    {
        Customer = customer,
        Random = random,
        Day = DateOnly.FromDateTime(start.UtcDateTime),
        Clock = start,
        Visit = new Visit(
            VaryDevice(random.Pick(customer.Devices), habits), $"s-{log.Tag}-{++_sessions}", customer.Country),
    };

    // Genuine customers also travel, use proxies and change phones, which resembles fraud.
    private static Device VaryDevice(Device device, RandomStream habits)
    {
        if (habits.Chance(0.05))
        {
            // Hotel guests share an IP address. These ranges are reserved for documentation.
            var hotel = habits.Int(0, 500);
            var network = hotel % 2 == 0 ? "198.51.100" : "203.0.113";
            return device with
            {
                Ip = $"{network}.{1 + (hotel / 2)}",
                IpCountry = _travelCountries[hotel % _travelCountries.Length],
            };
        }

        return habits.Chance(0.02)
            ? CustomerGenerator.NewDevice(habits, device.IpCountry) with { Ip = device.Ip }
            : device;
    }

    // Returns whether the visitor will search at the end instead, and leave without opening a result.
    private bool Arrive(Session session, RandomStream traffic)
    {
        var (random, visit, isPasserBy) = (session.Random, session.Visit, session.Customer.Id is null);
        if (campaign is not null)
        {
            var path = $"/collections/new?utm_source=newsletter&utm_medium=email&utm_campaign={campaign}";
            log.Page(visit, session.Clock, "New", path, referrer: null);
            session.Wait(3, 30);
        }
        else if (random.Chance(0.5))
        {
            // Social ads bring many visitors who never buy.
            var (name, path, referrer) = isPasserBy && traffic.Chance(0.25) ? _landings[^1] : traffic.Pick(_landings);
            log.Page(visit, session.Clock, name, path, referrer);
            session.Wait(3, 30);
        }

        var chosen = ChooseCategory(session);
        var category = catalogue.CategoryName(chosen);
        if (category is null || !random.Chance(0.35))
        {
            return false;
        }

        var searchesLast = false;
        if (!random.Chance(0.4))
        {
            log.Track(visit, session.Clock, "Product List Viewed", json => json.WriteString("category", category));
        }
        else if (isPasserBy && traffic.Chance(0.4))
        {
            searchesLast = true;
        }
        else if (traffic.Chance(0.15))
        {
            Search(session, traffic.Pick(_notSold), 0);
        }
        else
        {
            Search(session, category.ToLowerInvariant(), catalogue.CategorySize(chosen));
        }

        session.Wait(3, 40);
        return searchesLast;
    }

    private void Search(Session session, string query, int results) =>
        log.Track(session.Visit, session.Clock, "Products Searched", json =>
        {
            json.WriteString("query", query);
            json.WriteNumber("results", results);
        });

    private int ChooseCategory(Session session)
    {
        var (random, customer) = (session.Random, session.Customer);
        if (customer.Kind == CustomerKind.BargainHunter && random.Chance(0.7))
        {
            // Pick the first category with a promotion.
            for (var category = 0; category < catalogue.Categories; category++)
            {
                if (calendar.On(session.Day, catalogue.CategoryName(category)) is not null)
                {
                    return category;
                }
            }
        }

        return random.Chance(0.75) ? random.Pick(customer.Favourites) : catalogue.RandomCategory(random);
    }

    private int Choose(Session session)
    {
        var (random, bought) = (session.Random, session.Customer.Bought);
        var product = bought.Count > 0 && random.Chance(0.12)
            ? random.Pick(bought)
            : catalogue.Draw(ChooseCategory(session), session.Day, session.Customer.FavouriteBrand, random);
        return IsOwned(session, product) ? Choose(session) : product;
    }

    private bool IsOwned(Session session, int product) =>
        IsDurable(product) && session.Customer.Bought.Contains(product);

    private void ViewProduct(Session session, int product, string? recommendation)
    {
        var (random, visit) = (session.Random, session.Visit);
        if (recommendation is null && random.Chance(0.4))
        {
            log.Track(visit, session.Clock, "Product Clicked", json => WriteProduct(json, session, product));
            session.Wait(1, 4);
        }

        log.Track(visit, session.Clock, "Product Viewed", json =>
        {
            WriteProduct(json, session, product);
            if (recommendation is not null)
            {
                json.WriteString("recommendation_id", recommendation);
            }
        });
        session.Wait(10, 90);
        if (random.Chance(0.03))
        {
            log.Track(visit, session.Clock, "Product Added to Wishlist", json => WriteProduct(json, session, product));
            session.Wait(2, 10);
        }

        if (random.Chance(AddChance(session, product)))
        {
            PutIntoCart(session, product);
            if (catalogue.Partner(product) is { } partner && random.Chance(0.5))
            {
                log.Track(visit, session.Clock, "Product Viewed", json => WriteProduct(json, session, partner));
                session.Wait(5, 40);
                PutIntoCart(session, partner);
            }
        }
    }

    private double AddChance(Session session, int product)
    {
        var chance = session.Customer.Kind switch
        {
            CustomerKind.Loyal => 0.42,
            CustomerKind.BargainHunter => 0.2,
            _ => 0.3,
        };
        var promotion = calendar.On(session.Day, catalogue.Products[product].Category);
        return promotion is null ? chance : Math.Min(0.85, chance * (1 + (3 * promotion.Discount)));
    }

    private void PutIntoCart(Session session, int product)
    {
        if (IsSoldOut(product, session.Day) || IsOwned(session, product)
            || session.Cart.Exists(line => line.Product == product))
        {
            return;
        }

        var quantity = session.Random.Chance(0.2) ? session.Random.Int(2, 5) : 1;
        var line = new CartLine(product, quantity, Price(session, product));
        session.Cart.Add(line);
        log.Track(session.Visit, session.Clock, "Product Added", json =>
        {
            WriteProduct(json, session, product);
            json.WriteNumber("quantity", line.Quantity);
        });
        session.Wait(3, 30);
    }

    private void SeeRecommendations(Session session)
    {
        var (random, visit) = (session.Random, session.Visit);
        if (!random.Chance(0.4))
        {
            return;
        }

        var recommendationId = $"r-{log.Tag}-{_sessions}";
        var shown = Enumerable.Range(1, 4).Select(position => (Position: position, Product: Choose(session))).ToArray();
        foreach (var (position, product) in shown)
        {
            log.Track(visit, session.Clock, "Recommendation Shown", json => WriteFeedback(json, product, position));
        }

        session.Wait(5, 25);
        foreach (var (position, product) in shown)
        {
            if (random.Chance(0.16 / position))
            {
                log.Track(visit, session.Clock, "Recommendation Clicked", j => WriteFeedback(j, product, position));
                session.Wait(1, 4);
                ViewProduct(session, product, recommendationId);
            }
        }

        void WriteFeedback(Utf8JsonWriter json, int product, int position)
        {
            json.WriteString("product_id", catalogue.Products[product].ProductId);
            json.WriteString("recommendation_id", recommendationId);
            json.WriteNumber("position", position);
        }
    }

    private void Decide(Session session, bool isLarge)
    {
        var (random, visit, customer) = (session.Random, session.Visit, session.Customer);
        if (random.Chance(0.3))
        {
            // Passers-by get as far as the checkout, and abandon it.
            var name = customer.Id is null ? "Checkout Started" : "Cart Viewed";
            log.Track(visit, session.Clock, name, json => checkout.WriteLines(json, session.Cart));
            session.Wait(5, 60);
        }

        if (session.Cart.Count > 1 && random.Chance(0.06))
        {
            var removed = session.Cart[^1];
            session.Cart.RemoveAt(session.Cart.Count - 1);
            log.Track(visit, session.Clock, "Product Removed", json => WriteProduct(json, session, removed.Product));
            session.Wait(3, 20);
        }

        var buys = customer.Kind switch
        {
            CustomerKind.Loyal => 0.85,
            CustomerKind.BargainHunter => calendar.PromotedDays.Contains(session.Day) ? 0.8 : 0.3,
            _ => 0.65,
        };
        if (customer.Id is not null && random.Chance(buys))
        {
            Order(session, isLarge);
        }
    }

    private void Order(Session session, bool isLarge)
    {
        LogIn(session);
        session.Customer.Bought.AddRange(session.Cart.Select(line => line.Product));
        if (isLarge)
        {
            AddLargePurchase(session);
        }

        foreach (var line in session.Cart)
        {
            truth.Sold(session.Clock, catalogue.Products[line.Product].ProductId, line.Quantity);
        }

        checkout.Buy(session);
    }

    // Once in a while somebody spends ten times as much as usual.
    private void AddLargePurchase(Session session)
    {
        var habits = new RandomStream(_sessions, log.Tag + "furnish");
        for (var pieces = habits.Int(3, 13); pieces > 0; pieces--)
        {
            var piece = habits.Pick(catalogue.MostExpensive);
            if (!session.Cart.Exists(line => line.Product == piece))
            {
                session.Cart.Add(new CartLine(piece, 1, Price(session, piece)));
            }
        }
    }

    private void LogIn(Session session)
    {
        if (session.Visit.CustomerId is not null)
        {
            return;
        }

        session.Visit.CustomerId = session.Customer.Id;
        var customer = session.Customer;
        customer.RegisteredAt ??= session.Clock;
        log.Identify(session.Visit, session.Clock, customer, customer.RegisteredAt.Value, customer.PendingTraits);
        customer.PendingTraits = null;
        session.Wait(2, 15);
    }

    private decimal Price(Session session, int product)
    {
        var listed = catalogue.Products[product];
        var promotion = calendar.On(session.Day, listed.Category);
        return promotion is null
            ? listed.Price
            : Math.Round(listed.Price * Math.Round((decimal)(1 - promotion.Discount), 10), 2);
    }

    private void WriteProduct(Utf8JsonWriter json, Session session, int product) =>
        checkout.WriteProduct(json, product, Price(session, product));
}
