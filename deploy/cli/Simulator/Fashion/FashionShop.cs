namespace Ecom.Cli.Simulator.Fashion;

/// <summary>Simulates a clothes shop with variants, seasonal ranges and limited stock.</summary>
/// <remarks>
/// <para>It shares customers, payments and fraud with <see cref="ShopSimulator"/>. It runs day by day instead of
/// customer by customer, because what a visitor can buy depends on earlier orders.</para>
/// <para>It uses no clock and no I/O. Equal arguments give equal bytes.</para>
/// </remarks>
public sealed class FashionShop
{
    internal const string Currency = "GBP";

    private readonly FashionOptions _options;
    private readonly DateOnly _first;
    private readonly Assortment _assortment;
    private readonly FashionCalendar _calendar;
    private readonly Population _population;
    private readonly Warehouses _warehouses;
    private readonly Purchasing _purchasing;
    private readonly EventLog _log;
    private readonly ProductFeed _feed;
    private readonly OrderBook _orders;
    private readonly Storefront _storefront;
    private readonly TruthLedger _ledger;
    private readonly FraudScenarios _fraud;
    private int _attacks;

    private FashionShop(FashionOptions options, DateOnly last)
    {
        (_options, _first) = (options, last.AddDays(1 - options.Days));
        _assortment = new Assortment(options.Seed, _first, last);
        foreach (var incident in options.Incidents)
        {
            incident.Validate(_assortment.Styles);
        }

        var end = FashionCalendar.Midnight(last.AddDays(1));
        var run = new RandomStream(options.Seed, $"{options.Customers} {options.Days}", options.LiveDays).Hex(5);
        _log = new EventLog($"f{run}-{last.DayNumber:x}", end, backfill: true)
        {
            LiveFrom = end.AddDays(-options.LiveDays),
            IsRecorded = (_, _) => !options.TruthOnly,
        };
        _ledger = new TruthLedger(end);
        _calendar = new FashionCalendar(options, _first, last);
        _population = new Population(options, _assortment, _calendar, _first);
        _warehouses = new Warehouses(options, _assortment);
        _purchasing = new Purchasing(options.Seed, _assortment, _calendar, _population, _warehouses);
        _feed = new ProductFeed(_assortment, _calendar, _warehouses, _log);
        _orders = new OrderBook(_assortment, _calendar, _warehouses, _log);
        var checkout = new Checkout(_assortment.Catalogue, new ShopCalendar([]), _log, _ledger, Currency)
        {
            PlaceFraudulentOrder = _orders.PlaceFraudulent,
            GetShopCoupon = _calendar.GetCoupon,
        };
        _storefront = new Storefront(options, _assortment, _calendar, _warehouses, _log, checkout, _orders);
        _fraud = new FraudScenarios(options.Seed, _assortment.Catalogue, _log, _ledger, checkout)
        {
            ChooseGoods = _storefront.ChooseExpensiveGoods,
        };
    }

    /// <summary>The shop's suppliers.</summary>
    public static IReadOnlyList<Supplier> Suppliers { get; } = [Supplier.Local, Supplier.Overseas];

    /// <summary>Generates a complete history.</summary>
    /// <param name="options">The size, seed and incidents.</param>
    /// <param name="last">The last day, in UTC.</param>
    /// <exception cref="ArgumentException">An option is out of range, or an incident has an unknown target.</exception>
    public static FashionHistory Generate(FashionOptions options, DateOnly last)
    {
        options.Validate();
        var shop = new FashionShop(options, last);
        for (var number = 0; number < options.Days; number++)
        {
            shop.SimulateDay(number);
        }

        return shop.Finish(last);
    }

    private void SimulateDay(int number)
    {
        var day = _first.AddDays(number);
        foreach (var supplier in Suppliers.Where(supplier => number % supplier.ReviewDays == 0))
        {
            _purchasing.Order(supplier, day, isOpening: number == 0);
        }

        _feed.Report(day, _warehouses.Receive(day));
        SimulateFraud(day);
        var preferences = new Preferences(_options, _assortment, _calendar, day);
        foreach (var (index, arrival) in _population.DrawArrivals(day).Index())
        {
            _storefront.Serve(arrival, preferences, new RandomStream(_options.Seed, $"visit {number}", index));
        }
    }

    private void SimulateFraud(DateOnly day)
    {
        var random = new RandomStream(_options.Seed, "crime", day.DayNumber);
        var (midnight, visits) = (FashionCalendar.Midnight(day), _population.GetVisitRate(day));
        Attack(0.0025 * visits, _fraud.StolenCard);
        Attack(1 / 120.0, _fraud.Ring);
        Attack(1 / 180.0, _fraud.CardTesting);
        Attack(1 / 365.0, _fraud.DeviceFarm);
        Customer[] victims =
            [.. _population.GetActive(day).Select(one => one.Customer).Where(one => one.RegisteredAt < midnight)];
        if (victims.Length > 0)
        {
            Attack(0.002 * visits, (index, at) => _fraud.AccountTakeover(index, at, random.Pick(victims)));
            Attack(0.0005 * visits, (index, at) => _fraud.Friendly(index, at, random.Pick(victims)));
        }

        if (random.Chance(1 / 90.0) || midnight == _log.LiveFrom)
        {
            _fraud.RangeTesting(day.DayNumber, midnight.AddMinutes(random.Int(6 * 60, 18 * 60)));
            _fraud.MailboxAliases(day.DayNumber, midnight.AddMinutes(random.Int(6 * 60, 18 * 60)));
        }

        // Attacks start early enough to end on the same day.
        void Attack(double perDay, Action<int, DateTimeOffset> run)
        {
            for (var left = random.Poisson(perDay) + (midnight == _log.LiveFrom ? 1 : 0); left > 0; left--)
            {
                run(_attacks++, midnight.AddMinutes(random.Int(6 * 60, 18 * 60)));
            }
        }
    }

    private FashionHistory Finish(DateOnly last)
    {
        var next = last.AddDays(1);
        _feed.Report(next, _warehouses.Receive(next));
        var fraud = _ledger.Build([], _assortment.Catalogue, new ShopCalendar([]), [], []);
        return new FashionHistory
        {
            ProductUpdates = _feed.Updates,
            Events = _log.InOrder(),
            LiveFrom = _log.LiveFrom,
            Shop = DescribeShop(last),
            Truth = new FashionTruth
            {
                Variants = _assortment.Variants.ToDictionary(variant => variant.ProductId),
                Sales = _calendar.Sales,
                Visits = _storefront.Visits,
                Orders = _orders.Orders,
                Demand = _storefront.Demand,
                Deliveries = _purchasing.Deliveries,
                Customers = _population.Customers.Where(visitor => visitor.KnownId is not null)
                    .ToDictionary(visitor => visitor.KnownId!, visitor => visitor.ToTruth()),
                FraudPayments = fraud.FraudPayments,
            },
        };
    }

    private ImportedShop DescribeShop(DateOnly day)
    {
        var products = _assortment.Catalogue.Products.Select((product, index) => product with
        {
            Price = _calendar.GetShelfPrice(_assortment.Variants[index].Style, day),
            Popularity = product.Popularity * FashionCalendar.GetInterest(_assortment.Variants[index].Style, day),
            Stock = _warehouses.GetStock(index, day),
        });

        // Customers with an account come first, because they make the better examples.
        var customers = _population.GetActive(day).Select(one => one.Customer).OrderBy(one => one.RegisteredAt is null);
        return new ImportedShop
        {
            Products = [.. products.Where(product => product is { Popularity: > 0, Stock: > 0 })],
            CustomerIds = [.. customers.Select(customer => customer.Id!)],
            KeepsCatalogue = true,
        };
    }
}
