namespace Ecom.Cli.Simulator;

/// <summary>
/// Simulates the general shop with the proportions of a real one: two years of orders, one year of payments, and eight
/// weeks of visits, of which nearly 3 % end in an order.
/// </summary>
/// <remarks>Equal arguments give equal bytes.</remarks>
public sealed class GrowingShop
{
    private const int OrderDays = 730;
    private const int PaymentDays = 365;

    // Sales opens with four weeks, and compares them with the four before.
    private const int VisitDays = 56;
    private const int LiveDays = 2;
    private const int TrendDays = 28;
    private const int VisitsPerOrder = 37;
    private const double NewCustomersPerDay = 1.7;
    private const string Currency = "GBP";
    private const int BestSeller = 2;

    // These products have been sold out for some days. The best seller is the cause of last week's change in sales.
    private static readonly Dictionary<int, int> _soldOutDays = new() { [BestSeller] = 7, [13] = 3, [16] = 1 };

    // The days that the stock of some good sellers lasts. The first are due, and the last were bought too eagerly.
    private static readonly Dictionary<int, int> _unusualCoverDays = new()
    {
        [0] = 20, [4] = 12, [6] = 18, [7] = 12, [9] = 15, [11] = 20, [1] = 240, [3] = 200, [5] = 220, [31] = 300,
    };

    private readonly int _seed;
    private readonly DateTimeOffset _end;
    private readonly RandomStream _random;
    private readonly (int First, int Second)[] _pairs;
    private readonly Catalogue _catalogue;
    private readonly ShopCalendar _calendar;
    private readonly EventLog _log;
    private readonly TruthLedger _truth;
    private readonly CustomerGenerator _people;
    private readonly Checkout _checkout;
    private readonly Shopping _shopping;
    private readonly List<Customer> _customers = [];
    private readonly List<(DateTimeOffset At, IReadOnlyList<CartLine> Lines)> _orders = [];

    private GrowingShop(int seed, DateTimeOffset end)
    {
        (_seed, _end, _random) = (seed, end, new RandomStream(seed, "growing"));

        // A small shop lives on its best sellers.
        var size = new ShopOptions();
        ShopProduct[] products =
        [
            .. CatalogueGenerator.Products(seed, size.Products)
                .Select(product => product with { Popularity = Math.Pow(product.Popularity, 1.5) }),
        ];
        _pairs = CatalogueGenerator.Pairs(seed, products, size.Pairs);
        _catalogue = new Catalogue(products, _pairs);
        _calendar = ShopCalendar.Plan(seed, CatalogueGenerator.Categories, DaysAgo(OrderDays), DaysAgo(0));
        _log = new EventLog(new RandomStream(seed, $"{end:O}").Hex(5), end, backfill: true)
        {
            LiveFrom = end.AddDays(-LiveDays),
            IsRecorded = IsRecorded,
        };
        _truth = new TruthLedger(end);
        _people = new CustomerGenerator(seed, _catalogue, end.AddDays(-OrderDays), end);
        _checkout = new Checkout(_catalogue, _calendar, _log, _truth, Currency);
        _shopping = new Shopping(_catalogue, _calendar, _log, _truth, _checkout, recommendations: false, null)
        {
            IsSoldOut = IsSoldOut,
            IsDurable = product => !CatalogueGenerator.IsConsumable(products[product]),
        };
    }

    /// <summary>Returns the history, and the last two days, which raise alerts and have the present stock.</summary>
    /// <param name="seed">The random seed.</param>
    /// <param name="end">The last instant: no event is later.</param>
    public static (ShopHistory Past, ShopHistory Live) Generate(int seed, DateTimeOffset end) =>
        new GrowingShop(seed, end.ToUniversalTime()).Run();

    private (ShopHistory Past, ShopHistory Live) Run()
    {
        AddCustomers();
        var places = Neighbourhood.AssignPlaces(_seed, _customers);
        AddOrders();
        AddVisits();
        AddNewsletters();
        AddFraud();

        var (stock, events) = (CountStock(), _log.InOrder());
        var live = new ShopHistory
        {
            Products = [.. stock.Select(report => report.Product)],
            Catalogue = [.. stock.Select(report => ShopSimulator.Describe(report.Product, Currency, report.At))],
            Events = [.. events.Where(one => one.At >= _log.LiveFrom)],
            Truth = _truth.Build(_customers, _catalogue, _calendar, _pairs, places),
        };
        var earlier = stock.SelectMany((report, index) => CountEarlierStock(index, report.Product, report.At))
            .OrderBy(report => report.At)
            .Select(report => ShopSimulator.Describe(report.Product, Currency, report.At));
        return (live with { Catalogue = [.. earlier], Events = [.. events.SkipLast(live.Events.Count)] }, live);
    }

    // A registration has no name.
    private bool IsRecorded(string name, DateTimeOffset at) => name switch
    {
        "" or "Order Completed" or "Order Cancelled" or "Order Refunded" or "Product Reviewed" => true,
        "Payment Attempted" => Day(at) >= DaysAgo(PaymentDays),

        // An earlier dispute could belong to a payment that was not recorded.
        "Payment Disputed" => Day(at) >= DaysAgo(PaymentDays - 40),
        _ => Day(at) >= DaysAgo(VisitDays),
    };

    private void AddCustomers()
    {
        foreach (var at in DrawTimes(OrderDays, NewCustomersPerDay))
        {
            // The manual's examples use the first customer.
            var customer = _customers.Count == 0
                ? _people.Person(_random, "c-00001", CustomerKind.Loyal, CustomerGenerator.Rate(CustomerKind.Loyal))
                : _people.Registered(_customers.Count, "c");
            var leavesAt = at.AddDays(_random.LogNormal(median: 200, sigma: 1));
            AddContact(customer, number: _customers.Count + 1);
            customer.ActiveFrom = at;
            customer.ChurnedAt = customer.Kind != CustomerKind.Loyal && leavesAt < _end ? leavesAt : null;
            _customers.Add(customer);
        }
    }

    private void AddOrders()
    {
        const double OrdersPerVisit = 0.07;
        var orders =
            from customer in _customers
            let returns = DrawTimes(OrderDays, customer.VisitsPerDay * OrdersPerVisit)
            from at in returns.Where(time => IsActive(customer, time)).Prepend(customer.ActiveFrom)
            orderby at
            select (customer, at);
        var newcomers = 0;
        foreach (var (customer, at) in orders)
        {
            // Three in four new customers come for the best seller, and leave if it is sold out.
            int? wanted = at == customer.ActiveFrom && ++newcomers % 4 > 0 ? BestSeller : null;
            if (wanted is null || !IsSoldOut(BestSeller, Day(at)))
            {
                Buy(customer, at, link: null, wanted);
            }
        }
    }

    private void AddVisits()
    {
        var orders = _orders.Count(order => Day(order.At) >= DaysAgo(VisitDays) && Day(order.At) < DaysAgo(0));
        var averageDays = CountAverageDays(DaysAgo(VisitDays), VisitDays);
        foreach (var at in DrawTimes(VisitDays, orders * VisitsPerOrder / averageDays))
        {
            Browse(_random.Chance(0.03) ? PickCustomer(at) : CreateStranger(), at, link: null);
        }
    }

    // A flash sale takes place every week at the time of the end. The last one has only just begun, which leaves room
    // for the visitors and buyers of a live campaign.
    private void AddNewsletters()
    {
        const string Link = "/offers?utm_source=newsletter&utm_medium=email&utm_campaign=flash-sale";
        const double BuyerShare = 0.022;
        for (var daysAgo = OrderDays / 7 * 7; daysAgo >= 0; daysAgo -= 7)
        {
            var sentAt = _end.AddDays(-daysAgo).AddHours(-1);
            var readers = _customers.FindAll(one => IsActive(one, sentAt));
            var orders = (int)(readers.Count * BuyerShare * ShopCalendar.Arrival(Day(sentAt)));
            for (var left = daysAgo == 0 ? 0 : orders; left > 0; left--)
            {
                Buy(_random.Pick(readers), DrawTime(), Link);
            }

            for (var left = daysAgo > VisitDays ? 0 : orders * VisitsPerOrder; left > 0; left--)
            {
                Browse(CreateStranger(), DrawTime(), Link);
            }

            DateTimeOffset DrawTime() => sentAt.AddMinutes(_random.Uniform(0, 50));
        }
    }

    private void AddFraud()
    {
        var fraud = new FraudScenarios(_seed, _catalogue, _log, _truth, _checkout)
        {
            ChooseGoods = ChooseLoot,
            HasContacts = true,
        };

        // Thieves take over forgotten accounts, so no good customer is marked as fraud.
        var forgotten = new Queue<Customer>(_customers.Where(one => one is { Bought.Count: 1, ChurnedAt: not null }));
        void TakeOver(int index, DateTimeOffset at) => fraud.AccountTakeover(index, at, forgotten.Dequeue());

        // These are just enough to train a model. They are evenly spaced, so that each of its periods has some.
        Repeat(fraud.StolenCard, everyDays: 9, liveHoursAgo: [3, 27, 41]);
        Repeat(TakeOver, everyDays: 30, liveHoursAgo: [19]);

        // These happen only once. A model that has learnt from a few bursts holds ordinary buyers during the next.
        fraud.Ring(index: 2, _end.AddHours(-30));
        fraud.CardTesting(index: 2, _end.AddHours(-36));
        fraud.MailboxAliases(index: 2, _end.AddHours(-7));

        // Without genuine strangers, a model would learn that everyone without an account or a visit is a thief.
        foreach (var (index, at) in DrawTimes(PaymentDays, perDay: 1.5).Index())
        {
            var payer = _people.Person(_random, index % 5 < 2 ? null : $"l-{index:00000}", CustomerKind.Occasional, 0);
            AddContact(payer, number: _customers.Count + index + 1);
            _checkout.PayByLink(_random, payer, at);
        }
    }

    private void Repeat(Action<int, DateTimeOffset> attack, int everyDays, int[] liveHoursAgo)
    {
        var past = Enumerable.Range(1, PaymentDays / everyDays)
            .Select(number => ShopCalendar.At(DaysAgo(number * everyDays), _random));
        foreach (var (index, at) in past.Concat(liveHoursAgo.Select(hours => _end.AddHours(-hours))).Index())
        {
            attack(index, at);
        }
    }

    private void ChooseLoot(Session session, int lines)
    {
        int[] available = [.. _catalogue.MostExpensive.Except(_soldOutDays.Keys)];
        var products = Enumerable.Range(0, lines).Select(_ => session.Random.Pick(available));
        session.Cart.AddRange(products.Distinct().Select(one => new CartLine(one, 1, _catalogue.Products[one].Price)));
        _orders.Add((session.Clock, session.Cart));
    }

    // The stock of most products lasts ten to thirteen weeks.
    private (ShopProduct Product, DateTimeOffset At)[] CountStock()
    {
        const int SalesDays = 180;
        const int SpareUnits = 2;
        var sales = _orders.Where(order => order.At > _end.AddDays(-SalesDays))
            .SelectMany(order => order.Lines)
            .ToLookup(sale => sale.Product);
        var pastDays = CountAverageDays(DaysAgo(SalesDays), SalesDays);
        return [.. _catalogue.Products.Select(Count)];

        (ShopProduct, DateTimeOffset) Count(ShopProduct product, int index)
        {
            var coverDays = _unusualCoverDays.GetValueOrDefault(index, _random.Int(70, 91));
            var comingDays = CountAverageDays(DaysAgo(0), coverDays);
            var stock = SpareUnits + (int)(sales[index].Sum(sale => sale.Quantity) * comingDays / pastDays);
            return _soldOutDays.TryGetValue(index, out var days)
                ? (product, new DateTimeOffset(DaysAgo(days), new TimeOnly(1, 0), TimeSpan.Zero))
                : (product with { Stock = stock }, _end);
        }
    }

    // The opening stock, and the weekly counts of the last quarter that differ from the one before.
    private IEnumerable<(ShopProduct Product, DateTimeOffset At)> CountEarlierStock(
        int index, ShopProduct present, DateTimeOffset presentAt)
    {
        const int Weeks = 13;
        var sales = (
            from order in _orders
            from line in order.Lines
            where line.Product == index && order.At > _end.AddDays(-7 * Weeks)
            select (order.At, line.Quantity)).ToArray();
        return Enumerable.Range(1, Weeks).Select(week => _end.AddDays(-7 * week)).Append(_end.AddDays(-OrderDays - 1))
            .Where(at => at < presentAt)
            .Order()
            .Select(at => (Product: present with { Stock = Math.Max(1, present.Stock + SoldAfter(at)) }, At: at))
            .DistinctBy(report => report.Product.Stock);

        int SoldAfter(DateTimeOffset at) => sales.Where(sale => sale.At > at).Sum(sale => sale.Quantity);
    }

    private void Buy(Customer customer, DateTimeOffset at, string? link, int? wanted = null) =>
        _orders.Add((at, _shopping.Buy(customer, at, _random, link, wanted)));

    // Strangers come for what others have bought lately.
    private void Browse(Customer visitor, DateTimeOffset at, string? link)
    {
        var since = at.AddDays(-TrendDays);
        var recent = _orders.FindAll(order => order.At < at && order.At > since);
        int? wanted = visitor.Id is null ? _random.Pick(_random.Pick(recent).Lines).Product : null;
        _shopping.Browse(visitor, at, _random, link, wanted);
    }

    private bool IsSoldOut(int product, DateOnly day) =>
        _soldOutDays.TryGetValue(product, out var days) && day >= DaysAgo(days);

    // Returns the arrivals of the last days and of today in order. They follow the seasons and the hours of the day.
    private DateTimeOffset[] DrawTimes(int days, double perDay)
    {
        var times = new List<DateTimeOffset>();
        for (var day = DaysAgo(days); day <= DaysAgo(0); day = day.AddDays(1))
        {
            for (var left = _random.Poisson(perDay * ShopCalendar.Arrival(day)); left > 0; left--)
            {
                times.Add(ShopCalendar.At(day, _random));
            }
        }

        return [.. times.Where(at => at < _end).Order()];
    }

    private Customer PickCustomer(DateTimeOffset at) => _random.Pick(_customers.FindAll(one => IsActive(one, at)));

    private Customer CreateStranger() => _people.Person(_random, id: null, CustomerKind.Occasional, visitsPerDay: 0);

    private DateOnly DaysAgo(int days) => Day(_end).AddDays(-days);

    // A day with twice the usual visits counts as two.
    private static double CountAverageDays(DateOnly first, int days) =>
        Enumerable.Range(0, days).Sum(day => ShopCalendar.Arrival(first.AddDays(day)));

    private static void AddContact(Customer customer, int number)
    {
        customer.Name = Contacts.GetName(customer.Email, customer.PendingTraits?.Gender);
        customer.Email = Contacts.GetEmail(customer.Name, number);
    }

    private static bool IsActive(Customer customer, DateTimeOffset at) =>
        at > customer.ActiveFrom.AddDays(1) && at < (customer.ChurnedAt ?? DateTimeOffset.MaxValue);

    private static DateOnly Day(DateTimeOffset at) => DateOnly.FromDateTime(at.UtcDateTime);
}
