namespace Ecom.Cli.Simulator.Fashion;

/// <summary>Generates the fashion shop's visitors, and decides when they come.</summary>
internal sealed class Population
{
    // Customers join at a steady rate from this many days before the history, and the shop grows slowly.
    private const double ShopAgeDays = 900;
    private const double MeanLifetimeDays = 1_300;
    private const double PassersByPerVisit = 0.6;

    // Customers come less often than those of the general shop.
    private const double VisitRateFactor = 0.38;

    private readonly int _seed;
    private readonly FashionCalendar _calendar;
    private readonly CustomerGenerator _generator;

    public Population(FashionOptions options, Assortment assortment, FashionCalendar calendar, DateOnly first)
    {
        (_seed, _calendar) = (options.Seed, calendar);
        var start = FashionCalendar.Midnight(first);
        _generator = new CustomerGenerator(_seed, assortment.Catalogue, start, start.AddDays(options.Days));
        Style[] consumables = [.. assortment.Styles.Where(style => style.LastsDays is not null)];
        Customers =
            [.. Enumerable.Range(0, options.Customers).Select(i => Create(i, first, options.Days, consumables))];
        Neighbourhood.AssignPlaces(_seed, [.. Customers.Select(visitor => visitor.Customer)]);
    }

    public IReadOnlyList<Visitor> Customers { get; }

    public IEnumerable<Visitor> GetActive(DateOnly day)
    {
        var midnight = FashionCalendar.Midnight(day);
        return Customers.Where(visitor => visitor.IsActive(midnight));
    }

    /// <summary>Returns the visits that the day's active customers make on an ordinary day.</summary>
    public double GetVisitRate(DateOnly day) => GetActive(day).Sum(visitor => visitor.Customer.VisitsPerDay);

    /// <summary>Draws the visits of the next day, in chronological order.</summary>
    public IEnumerable<Arrival> DrawArrivals(DateOnly day)
    {
        var (arrivals, traffic, hasSale) = (new List<Arrival>(), _calendar.GetTraffic(day), _calendar.HasSale(day));
        foreach (var visitor in GetActive(day))
        {
            var (random, rate) = (visitor.Random, visitor.Customer.VisitsPerDay * traffic);
            var eagerness = visitor.Customer.Kind != CustomerKind.BargainHunter ? 1 : hasSale ? 2.5 : 0.5;
            for (var visits = random.Poisson(rate * eagerness); visits > 0; visits--)
            {
                Add(visitor, null);
            }

            for (var visits = random.Poisson(rate * PassersByPerVisit); visits > 0; visits--)
            {
                var own = new RandomStream(_seed, $"passer-by {day.DayNumber}", arrivals.Count);
                Add(new Visitor(_generator.Person(own, null, CustomerKind.Occasional, 0), own), null);
            }

            if (visitor.Refill is { } refill && refill.DueOn == day)
            {
                Add(visitor, refill.Style);
                var days = (int)Math.Round(refill.Style.LastsDays!.Value * random.Uniform(0.88, 1.12));
                visitor.Refill = refill with { DueOn = day.AddDays(days) };
            }
        }

        return arrivals.OrderBy(arrival => arrival.At);

        // Visits start early enough to end before the nightly stock report.
        void Add(Visitor visitor, Style? refill)
        {
            var at = FashionCalendar.Midnight(day) + (ShopCalendar.At(day, visitor.Random).TimeOfDay * 0.97);
            arrivals.Add(new Arrival(visitor, at.AddTicks(-(at.Ticks % TimeSpan.TicksPerSecond)), refill));
        }
    }

    private Visitor Create(int index, DateOnly first, int days, Style[] consumables)
    {
        var random = new RandomStream(_seed, "fashion customer", index);
        var kind = random.Uniform() switch
        {
            < 0.15 => CustomerKind.Loyal,
            < 0.8 => CustomerKind.Occasional,
            _ => CustomerKind.BargainHunter,
        };
        var rate = CustomerGenerator.Rate(kind) * VisitRateFactor * random.LogNormal(1, 0.3);
        var customer = _generator.Person(random, $"f-{index + 1:00000}", kind, rate);
        var joins = first.AddDays((int)Math.Max(0, random.Uniform(-ShopAgeDays, days)));
        var leaves = joins.AddDays(1 + (int)(-MeanLifetimeDays * Math.Log(1 - random.Uniform())));
        customer.ActiveFrom = FashionCalendar.Midnight(joins);
        customer.ChurnedAt = leaves < first.AddDays(days) ? FashionCalendar.Midnight(leaves) : null;
        customer.PendingTraits = customer.PendingTraits! with
        {
            Birthday = new DateOnly(customer.PendingTraits.BirthYear, 1, 1).AddDays(random.Int(0, 365)),
        };

        var consumable = kind == CustomerKind.Loyal && random.Chance(0.3) ? random.Pick(consumables) : null;
        return new Visitor(customer, random)
        {
            GuestOrders = random.Chance(0.2) ? random.Int(1, 4) : 0,
            Refill = consumable is { LastsDays: { } lasts }
                ? new Refill(consumable, joins.AddDays(random.Int(0, lasts)))
                : null,
        };
    }
}

/// <summary>The start of a visit, with the consumable that a regular comes for.</summary>
internal sealed record Arrival(Visitor Visitor, DateTimeOffset At, Style? Refill);
