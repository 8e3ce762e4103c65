using System.Text.Json;

namespace Ecom.Cli.Simulator;

/// <summary>Simulates a shop with a known ground truth.</summary>
/// <remarks>
/// <para>Customers of five kinds arrive as Poisson processes with weekly and yearly seasons and promotions, look
/// around by taste, popularity and season, fill carts with planted affinities, buy, review, return and churn.
/// Fraudsters steal cards and accounts, test cards and run rings. It is a model for trials and tests, not a
/// forecast of any real shop.</para>
/// <para>Pure: no clock and no I/O. Equal arguments give equal bytes. Cost: linear in customers × days.</para>
/// </remarks>
public static class ShopSimulator
{
    // The unit cost as a share of the list price.
    private const decimal CostShare = 0.6m;

    /// <summary>Generates a complete history.</summary>
    /// <param name="options">Size and seed; out of range: <see cref="ArgumentOutOfRangeException"/>.</param>
    /// <param name="end">The history's last instant: no event is later.</param>
    /// <param name="customerPrefix">
    /// The prefix of customer ids. Shops with different prefixes share no customers.
    /// </param>
    /// <returns>About 80,000 events with the default options.</returns>
    public static ShopHistory Generate(ShopOptions options, DateTimeOffset end, string customerPrefix = "c")
    {
        options.Validate();
        var start = end.AddDays(-options.Days);
        var products = CatalogueGenerator.Products(options.Seed, options.Products);
        var pairs = CatalogueGenerator.Pairs(options.Seed, products, options.Pairs);
        var calendar = ShopCalendar.Plan(options.Seed, CatalogueGenerator.Categories, Day(start), Day(end));
        var world = new World(options.Seed, $"h{Fingerprint(options)}", new Catalogue(products, pairs), calendar,
            start, end, options.Currency, options.Backfill, recommendations: false);

        var customers = new List<Customer>();
        for (var i = 0; i < options.Customers; i++)
        {
            customers.Add(world.Customers.Registered(i, customerPrefix));
        }

        // One anonymous visitor for every two customers, who browses but never signs in.
        for (var i = 0; i < options.Customers / 2; i++)
        {
            customers.Add(world.Customers.Anonymous(i, visitsPerDay: 0.02));
        }

        world.SimulateVisits(customers);
        world.SimulateFraud(customers, new FraudCounts
        {
            Thefts = (int)Math.Round(world.Truth.Orders * options.StolenShare),
            Friendly = (int)Math.Round(world.Truth.Orders * options.FriendlyShare),
            Rings = options.Rings,
            DeviceFarms = options.DeviceFarms,
            CardTestingBursts = options.CardTestingBursts,
        });
        world.SimulatePaymentLinks();
        return world.BuildHistory(customers, pairs, catalogueAt: start);
    }

    /// <summary>
    /// Generates what an imported history is missing for its last days: stock levels, visits, payments, recommendation
    /// feedback and fraud. It also generates the recent, non-backfilled part of a simulated shop.
    /// </summary>
    /// <param name="shop">Products and customers that exist; empty lists throw <see cref="ArgumentException"/>.</param>
    /// <param name="options">The amount of activity. A value out of range throws.</param>
    /// <param name="end">The last instant: no event is later.</param>
    public static ShopHistory OnTop(ImportedShop shop, OnTopOptions options, DateTimeOffset end)
    {
        options.Validate();
        if (shop.Products.Count == 0 || shop.CustomerIds.Count == 0)
        {
            throw new ArgumentException("A shop to simulate on top of needs products and customers.", nameof(shop));
        }

        var start = end.AddDays(-options.Days);
        var catalogue = new Catalogue(shop.Products, []);
        var world = new World(options.Seed, $"t{Fingerprint(options)}", catalogue, new ShopCalendar([]),
            start, end, options.Currency, options.Backfill, recommendations: true, options.Campaign);
        var rate = (double)options.VisitsPerDay / shop.CustomerIds.Count;
        var customers = shop.CustomerIds.Select((id, index) => world.Customers.Known(index, id, rate)).ToList();
        var anonymous = Math.Max(1, options.VisitsPerDay / 4);
        for (var i = 0; i < anonymous; i++)
        {
            customers.Add(world.Customers.Anonymous(i, visitsPerDay: 1));
        }

        world.SimulateVisits(customers);
        world.SimulateFraud(customers, new FraudCounts
        {
            Thefts = options.SingleFrauds,
            Friendly = options.FriendlyFrauds,
            Rings = options.Rings,
            DeviceFarms = options.DeviceFarms,
            CardTestingBursts = options.CardTestingBursts,
        });
        world.IsImported = true;
        var history = world.BuildHistory(customers, pairs: [], catalogueAt: end);
        return shop.KeepsCatalogue ? history with { Products = shop.Products, Catalogue = [] } : history;
    }

    /// <summary>Returns a product as an object for <c>PUT /v1/products/bulk</c>.</summary>
    internal static ReadOnlyMemory<byte> Describe(
        ShopProduct product, string currency, DateTimeOffset changedAt, bool isImported = false) =>
        JsonSerializer.SerializeToUtf8Bytes(new Dictionary<string, object?>
        {
            ["product_id"] = product.ProductId,
            ["name"] = product.Name,
            ["brand"] = product.Brand,
            ["category"] = product.Category,
            ["price"] = product.Price,
            ["cost"] = Math.Round(product.Price * CostShare, 2),
            ["currency"] = currency,
            ["stock"] = product.Stock,
            ["active"] = true,
            ["changed_at"] = changedAt.UtcDateTime,
        }.Concat(isImported ? [] : ProductTexts.GetFields(product.Name!)).ToDictionary());

    // Runs that differ in size or seed must not produce the same event ids.
    private static string Fingerprint<T>(T options)
        where T : notnull =>
        new RandomStream(0, options.ToString()!).Hex(5);

    private static DateOnly Day(DateTimeOffset at) => DateOnly.FromDateTime(at.UtcDateTime);

    /// <summary>The number of occurrences of each fraud pattern.</summary>
    private sealed record FraudCounts
    {
        public required int Thefts { get; init; }

        public required int Friendly { get; init; }

        public required int Rings { get; init; }

        public required int DeviceFarms { get; init; }

        public required int CardTestingBursts { get; init; }
    }

    /// <summary>The shared state of a simulation run.</summary>
    private sealed class World
    {
        private readonly int _seed;
        private readonly Catalogue _catalogue;
        private readonly ShopCalendar _calendar;
        private readonly DateTimeOffset _start;
        private readonly EventLog _log;
        private readonly Checkout _checkout;
        private readonly Shopping _shopping;
        private readonly FraudScenarios _fraud;
        private readonly string _currency;
        private IReadOnlyList<SharedPlace> _places = [];

        public World(int seed, string run, Catalogue catalogue, ShopCalendar calendar, DateTimeOffset start,
            DateTimeOffset end, string currency, bool backfill, bool recommendations, string? campaign = null)
        {
            (_seed, _catalogue, _calendar, _start, _currency) = (seed, catalogue, calendar, start, currency);
            _log = new EventLog($"{run}-{end.ToUnixTimeSeconds() / 60:x}", end, backfill);
            Truth = new TruthLedger(end);
            Customers = new CustomerGenerator(seed, catalogue, start, end);
            _checkout = new Checkout(catalogue, calendar, _log, Truth, currency);
            _shopping = new Shopping(catalogue, calendar, _log, Truth, _checkout, recommendations, campaign);
            _fraud = new FraudScenarios(seed, catalogue, _log, Truth, _checkout);
        }

        /// <summary>Whether the products are a real shop's, which keep their names and attributes.</summary>
        public bool IsImported { get; set; }

        public TruthLedger Truth { get; }

        public CustomerGenerator Customers { get; }

        public void SimulateVisits(IReadOnlyList<Customer> customers)
        {
            _places = Neighbourhood.AssignPlaces(_seed, customers);
            foreach (var (index, customer) in customers.Index())
            {
                var random = new RandomStream(_seed, "visits", index);
                for (var day = Day(_start); day <= Day(_log.End); day = day.AddDays(1))
                {
                    var promoted = customer.Kind == CustomerKind.BargainHunter && _calendar.PromotedDays.Contains(day);
                    var rate = customer.VisitsPerDay * ShopCalendar.Arrival(day) * (promoted ? 3 : 1);
                    for (var visits = random.Poisson(rate); visits > 0; visits--)
                    {
                        var at = ShopCalendar.At(day, random);
                        if (at >= _start && at >= customer.ActiveFrom && at < (customer.ChurnedAt ?? _log.End))
                        {
                            _shopping.Run(customer, at, random);
                        }
                    }
                }
            }
        }

        // Without genuine strangers, a model would learn that everyone without a history is a thief.
        public void SimulatePaymentLinks()
        {
            var random = new RandomStream(_seed, "links");
            for (var left = Truth.Orders / 5; left > 0; left--)
            {
                var guest = Customers.Person(random, id: null, CustomerKind.Occasional, visitsPerDay: 0);
                _checkout.PayByLink(random, guest, RandomTime(random));
            }
        }

        public void SimulateFraud(IReadOnlyList<Customer> customers, FraudCounts counts)
        {
            var random = new RandomStream(_seed, "crime");
            var victims = customers.Where(customer => customer.RegisteredAt <= _start.AddDays(30)).ToArray();
            for (var i = 0; i < counts.Thefts; i++)
            {
                if (i % 2 == 0 || victims.Length == 0)
                {
                    _fraud.StolenCard(i, RandomTime(random));
                }
                else
                {
                    _fraud.AccountTakeover(i, RandomTime(random), random.Pick(victims));
                }
            }

            for (var i = 0; i < counts.Rings; i++)
            {
                _fraud.Ring(i, RandomTime(random));
            }

            for (var i = 0; i < counts.CardTestingBursts; i++)
            {
                _fraud.CardTesting(i, RandomTime(random));
            }

            for (var i = 0; i < counts.DeviceFarms; i++)
            {
                _fraud.DeviceFarm(i, RandomTime(random));
            }

            for (var i = 0; i < counts.Friendly && victims.Length > 0; i++)
            {
                _fraud.Friendly(i, RandomTime(random), random.Pick(victims));
            }

            // The index depends on the period, so that an attack on top of a history does not repeat one in it.
            for (var i = 0; i < counts.CardTestingBursts; i++)
            {
                _fraud.RangeTesting(Day(_start).DayNumber + i, RandomTime(random));
                _fraud.MailboxAliases(Day(_start).DayNumber + i, RandomTime(random));
            }
        }

        public ShopHistory BuildHistory(IReadOnlyList<Customer> customers, IReadOnlyList<(int First, int Second)> pairs,
            DateTimeOffset catalogueAt)
        {
            var truth = Truth.Build(customers, _catalogue, _calendar, pairs, _places);
            var products = AssignStock(truth);
            return new ShopHistory
            {
                Products = products,
                Catalogue = [.. products.Select(product => Describe(product, _currency, catalogueAt, IsImported))],
                Events = _log.InOrder(),
                Truth = truth,
            };
        }

        // Not in the last six hours: a ring takes a while, and all of it must be before the end.
        private DateTimeOffset RandomTime(RandomStream random) =>
            _start.AddHours(Math.Floor(60 * random.Uniform(0.1, 1) * ((_log.End - _start).TotalHours - 6)) / 60);

        // Stock covers between zero and two months of mean demand, so that some products need reordering.
        private ShopProduct[] AssignStock(ShopTruth truth)
        {
            var random = new RandomStream(_seed, "stock");
            var popularity = _catalogue.Products.Sum(product => product.Popularity);
            var dailyUnits = truth.WeeklyDemand.Values.Sum() / Math.Max(1, (_log.End - _start).TotalDays);
            return
            [
                .. _catalogue.Products.Select(product => product with
                {
                    Stock = random.Chance(0.04)
                        ? 0
                        : (int)Math.Ceiling(random.Uniform(2, 60) * dailyUnits * product.Popularity / popularity),
                }),
            ];
        }
    }
}
