namespace Ecom.Cli.Simulator.Fashion;

/// <summary>Models the fashion year: traffic, the seasons of the ranges, list prices and sales.</summary>
internal sealed class FashionCalendar(FashionOptions options, DateOnly first, DateOnly last)
{
    private const int DaysBetweenPrices = 180;

    private readonly Dictionary<(string Group, int Period), decimal> _levels = [];

    /// <summary>The sales of the history, and those that are planned for the year after it.</summary>
    public IReadOnlyList<Sale> Sales { get; } =
    [
        .. Enumerable.Range(first.Year - 1, last.Year - first.Year + 3).SelectMany(PlanSales)
            .Where(sale => sale.Until >= first && sale.From <= last.AddYears(1)),
    ];

    public static DateTimeOffset Midnight(DateOnly day) => new(day, TimeOnly.MinValue, TimeSpan.Zero);

    /// <summary>Returns the interest in a style relative to its popularity. It is 0 outside its season.</summary>
    public static double GetInterest(Style style, DateOnly day) => (style.Season, (100 * day.Month) + day.Day) switch
    {
        _ when day < style.FirstDay || day > style.LastDay => 0,
        (Season.AllYear, _) => 1,
        (Season.Winter, _) => 1 + (0.9 * Math.Cos(2 * Math.PI * (day.DayOfYear - 350) / 365.25)),
        (Season.Summer, >= 401 and <= 915) => 0.2 + (2.3 * Math.Exp(-Math.Pow((day.DayOfYear - 172) / 45.0, 2))),
        (Season.Christmas, >= 1101 and <= 1223) => 0.5 + (4 * Math.Exp(-Math.Pow((day.DayOfYear - 344) / 18.0, 2))),
        (Season.Christmas, >= 1224 or <= 115) => 0.3,
        _ => 0,
    };

    /// <summary>Returns the day's visits relative to an ordinary day.</summary>
    public double GetTraffic(DateOnly day) => ShopCalendar.Arrival(day) * day switch
    {
        _ when GetCoupon(day) is not null => 2.5,
        { Month: 12, Day: <= 20 } => 2.3,
        { Month: 12, Day: 24 or 25 } => 0.4,
        { Month: 6 or 7 } => 1.25,
        _ => 1,
    };

    public bool HasSale(DateOnly day) => Sales.Any(sale => sale.From <= day && day <= sale.Until);

    public string? GetCoupon(DateOnly day) => FindSale(null, day)?.Code;

    /// <summary>Returns the price before reductions. It changes twice a year, whatever the demand.</summary>
    public decimal GetListPrice(Style style, DateOnly day)
    {
        // The offset spreads the changes of the styles over the year.
        var period = (day.DayNumber + (int)(style.Cost * 100)) / DaysBetweenPrices;
        if (!_levels.TryGetValue((style.Group, period), out var level))
        {
            level = new RandomStream(options.Seed, "price " + style.Group, period).Int(18, 23) / 20m;
            _levels[(style.Group, period)] = level;
        }

        var rise = options.Has(IncidentKind.PriceRise, day, style.Category) ? 1.4m : 1;
        return Math.Round(style.Price * level * rise) - 0.05m;
    }

    /// <summary>Returns the price in the catalogue, which includes markdowns.</summary>
    public decimal GetShelfPrice(Style style, DateOnly day) =>
        Reduce(GetListPrice(style, day), FindSale(style.Season, day));

    /// <summary>Returns the price that a customer pays, after the coupon of the day.</summary>
    public decimal GetPaidPrice(Style style, DateOnly day) => Reduce(GetShelfPrice(style, day), FindSale(null, day));

    public double GetCartChance(Style style, DateOnly day) =>
        style.CartChance * Math.Pow((double)(GetPaidPrice(style, day) / style.Price), style.Elasticity);

    private static decimal Reduce(decimal price, Sale? sale) => Math.Round(price * (1 - (sale?.Discount ?? 0)), 2);

    private static Sale[] PlanSales(int year)
    {
        var friday = Enumerable.Range(23, 7).Select(day => new DateOnly(year, 11, day))
            .Single(day => day.DayOfWeek == DayOfWeek.Friday);
        return
        [
            new($"WINTER-{year}", Season.Winter, new(year, 1, 16), new(year, 2, 5), 0.25m),
            new($"SUMMER-{year}", Season.Summer, new(year, 8, 1), new(year, 8, 21), 0.3m),
            new($"SUMMER-FINAL-{year}", Season.Summer, new(year, 8, 22), new(year, 9, 15), 0.45m),
            new($"BLACK-FRIDAY-{year}", null, friday, friday.AddDays(3), 0.2m),
            new($"CHRISTMAS-{year}", Season.Christmas, new(year, 12, 26), new(year + 1, 1, 15), 0.45m),
        ];
    }

    private Sale? FindSale(Season? season, DateOnly day) =>
        Sales.FirstOrDefault(sale => sale.Season == season && sale.From <= day && day <= sale.Until);
}
