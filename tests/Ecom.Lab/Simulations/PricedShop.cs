using Ecom.Cli.Simulator;

namespace Ecom.Lab.Simulations;

/// <summary>Simulates the daily sales of a shop with known price elasticities.</summary>
/// <remarks>
/// <para>Catalogue, yearly seasons, weekdays and promotions are those of <see cref="ShopSimulator"/> with the same
/// seed. Beyond them list prices change three times a year, products come into and go out of fashion, and what is
/// promoted is also advertised. People buy by the price of the day; nobody stocks up.</para>
/// <para>Pure: no clock and no I/O. Equal arguments give equal sales.</para>
/// </remarks>
public static class PricedShop
{
    private const double DaysBetweenChanges = 120;

    // The standard deviation of the weekly change in log demand.
    private const double Fashion = 0.05;

    /// <summary>Generates a complete sales history.</summary>
    /// <param name="options">Size and seed; out of range: <see cref="ArgumentOutOfRangeException"/>.</param>
    /// <param name="last">The last day.</param>
    public static PricedHistory Generate(PricedShopOptions options, DateOnly last)
    {
        options.Validate();
        var first = last.AddDays(1 - options.Days);
        var products = CatalogueGenerator.Products(options.Seed, options.Products);
        var calendar = ShopCalendar.Plan(options.Seed, CatalogueGenerator.Categories, first, last);
        var usual = CatalogueGenerator.Categories.ToDictionary(
            category => category,
            category => -2.2 + (0.4 * new RandomStream(options.Seed, "elasticity " + category).Normal()));
        var scale = options.UnitsPerDay / products.Sum(product => product.Popularity);
        return new PricedHistory(
            first,
            [
                .. products.Select((product, index) => Sell(
                    product,
                    scale * product.Popularity,
                    usual[product.Category!],
                    calendar,
                    first,
                    options,
                    new RandomStream(options.Seed, "priced product", index))),
            ],
            calendar.Promotions,
            options.Advertising);
    }

    private static PricedProduct Sell(
        ShopProduct product,
        double level,
        double usualElasticity,
        ShopCalendar calendar,
        DateOnly first,
        PricedShopOptions options,
        RandomStream random)
    {
        var elasticity = Math.Min(-0.3, usualElasticity + (0.4 * random.Normal()));
        var prices = ListPrices(options.Days, random);
        var units = new double[options.Days];
        var fashion = 0.0;
        for (var at = 0; at < units.Length; at++)
        {
            var day = first.AddDays(at);
            fashion += at % 7 == 0 ? Fashion * random.Normal() : 0;
            var expected = level * product.Season(day) * ShopCalendar.Arrival(day) * Math.Exp(fashion);
            var promotion = calendar.On(day, product.Category);
            var (price, advertising) = promotion is null
                ? (prices[at], 1)
                : (prices[at] * (1 - promotion.Discount), options.Advertising);
            units[at] = Bought(expected * advertising * Math.Pow(price, elasticity), random);
        }

        return new PricedProduct(product, elasticity, prices, units);
    }

    // Each day's price relative to the last day's. The shop occasionally sets a new price near the usual one.
    private static double[] ListPrices(int days, RandomStream random)
    {
        var prices = new double[days];
        var price = random.Uniform(0.88, 1.12);
        for (var day = 0; day < days; day++)
        {
            price = random.Chance(1 / DaysBetweenChanges) ? random.Uniform(0.88, 1.12) : price;
            prices[day] = price;
        }

        return [.. prices.Select(then => then / price)];
    }

    // Every fifth buyer takes two to four, as in the simulated shop.
    private static double Bought(double expected, RandomStream random)
    {
        const double UnitsPerBuyer = 1.4;

        var units = 0;
        for (var mean = expected / UnitsPerBuyer; mean > 0; mean -= 10)
        {
            for (var buyers = random.Poisson(Math.Min(10, mean)); buyers > 0; buyers--)
            {
                units += random.Chance(0.2) ? random.Int(2, 5) : 1;
            }
        }

        return units;
    }
}
