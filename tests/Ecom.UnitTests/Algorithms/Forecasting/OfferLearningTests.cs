using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Trees;

namespace Ecom.UnitTests.Algorithms.Forecasting;

/// <summary>
/// Uses shops in which a product's next weeks depend on something that its own sales do not show yet.
/// </summary>
[Trait("Category", "Slow")]
public sealed class OfferLearningTests
{
    private const string Trees = "boosted-mean";
    private const int Days = 200;
    private const int Horizon = 28;
    private const int EvaluatedDays = 14;
    private const int Cycle = 70;

    // Each product gives 21 examples, and trees need 5,000.
    private const int Products = 250;

    private static readonly DateOnly _first = new(2026, 1, 1);
    private static readonly double[] _shop = [.. Enumerable.Repeat(100.0, Days)];

    [Theory]
    [InlineData("promotion")]
    [InlineData("holiday")]
    [InlineData("price")]
    [InlineData("category")]
    public void The_trees_learn_the_delayed_effect_of_each_cause(string cause)
    {
        var shop = CreateShop(cause);

        double Error(Func<DemandHistory, DemandHistory> seen)
        {
            var model = Learn(shop.Select(one => seen(one.Sold)));
            return shop.Sum(
                one => Math.Abs(
                    one.Expected
                    - model.GetForecaster(seen(one.Sold), Trees)!.Forecast(one.Sold.Units, Horizon).Sum()));
        }

        var share = Error(sold => sold) / Error(sold => sold with { Offers = [] });
        Assert.True(share < 0.85, $"{share:0.00} of the error without offers");
    }

    [Fact]
    public void A_forecast_of_the_past_knows_no_later_offers_and_no_later_sales_of_the_category()
    {
        DemandHistory[] shop = [.. CreateShop("category").Select(one => one.Sold)];
        const int Known = Days - 7;
        DemandHistory[] otherwise =
        [
            .. shop.Select((one, product) => product % 3 > 0 ? one : one with
            {
                Orders = [.. one.Orders[..Known], .. one.Orders[Known..].Select(orders => 9 * orders)],
                Units = [.. one.Units[..Known], .. one.Units[Known..].Select(units => 9 * units)],
                Offers = [.. one.Offers.Select((day, at) => at < Known ? day : new OfferDay(day.Day, 3, 0.5f, true))],
            }),
        ];
        var (model, other) = (Learn(shop), Learn(otherwise));

        Assert.All(Enumerable.Range(0, 20), product => Assert.Equal(
            model.GetForecaster(shop[product], Trees)!.Forecast(shop[product].Units.AsSpan(0, Known), Horizon),
            other.GetForecaster(otherwise[product], Trees)!.Forecast(shop[product].Units.AsSpan(0, Known), Horizon)));
        Assert.Equal("boosted-mean", other.GetForecaster(otherwise[1], Trees)!.Name);
    }

    [Fact]
    public void Uninformative_offers_change_no_forecast()
    {
        DemandHistory[] plain = [.. CreateShop("promotion").Select(one => one.Sold with { Offers = [] })];
        DemandHistory[] mixedUp =
            [.. plain.Select((one, at) => one with { Offers = CreateProduct("price", Products + at).Sold.Offers })];

        var (without, with) =
            (Learn(plain).GetForecaster(plain[0], Trees)!, Learn(mixedUp).GetForecaster(mixedUp[0], Trees)!);

        Assert.Equal("boosted-mean", with.Name);
        Assert.Equal(without.Forecast(plain[0].Units, Horizon), with.Forecast(plain[0].Units, Horizon));
    }

    [Fact]
    public void Offers_that_do_not_cover_the_same_days_as_the_sales_are_rejected() =>
        Assert.Throws<ArgumentOutOfRangeException>(
            () => new DemandModelTrainer().Add(new DemandHistory([1, 1], [1, 1], [1, 1]) { Offers = [default] }));

    private static DemandModel Learn(IEnumerable<DemandHistory> products)
    {
        var learning = new DemandModelTrainer();
        foreach (var product in products)
        {
            learning.Add(product);
        }

        return learning.Fit(EvaluatedDays);
    }

    private static (DemandHistory Sold, double Expected)[] CreateShop(string cause) =>
        [.. Enumerable.Range(0, Products).Select(product => CreateProduct(cause, product))];

    // The cause occurs for a week at random times, with its direct effect removed, and sales then halve for four weeks.
    // Categories rise and fall instead, and their products sell too little to show it.
    private static (DemandHistory Sold, double Expected) CreateProduct(string cause, int product)
    {
        var random = new Random(product);
        var (rates, offers, since) = (new double[Days + Horizon], new OfferDay[Days], Cycle);
        for (var day = 0; day < rates.Length; day++)
        {
            since = since >= 35 && day < Days && random.Next(35) == 0 ? 0 : since + 1;
            rates[day] = cause == "category"
                ? 0.3 * Math.Exp(Math.Sin((day / 40.0) + (product % 8 * Math.PI / 4)))
                : since is >= 7 and < 35 ? 1 : 2;
            if (day < Days)
            {
                offers[day] = new OfferDay(
                    _first.AddDays(day),
                    cause == "price" && since < 7 ? 8 : 10,
                    cause == "promotion" && since < 7 ? 0.2f : 0,
                    cause == "holiday" && since < 7);
            }
        }

        double[] units =
            [.. rates[..Days].Select(rate => Enumerable.Range(0, 4).Count(_ => 4 * random.NextDouble() < rate))];
        var kind = new ProductKind(cause == "category" ? $"shelf {product % 8}" : null, 10);
        return (new DemandHistory(units, units, _shop) { Kind = kind, Offers = offers }, rates[Days..].Sum());
    }
}
