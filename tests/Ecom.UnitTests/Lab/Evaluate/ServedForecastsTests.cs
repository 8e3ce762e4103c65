using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary>Tests the service's whole computation on a shop with known demand.</summary>
[Trait("Category", "Slow")]
public sealed class ServedForecastsTests
{
    private readonly Random _random = new(1);

    [Fact]
    public async Task Changes_in_demand_are_told_apart_from_seasons()
    {
        const int Days = 800;
        (Func<int, double> Rate, string Change, double Least, double Most)[] cases =
        [
            (ago => ago < 14 ? 20 : 4, "rise", 11, 21),
            (ago => ago < 14 ? 2 : 15, "fall", 1, 6.5),
            (ago => ago is >= 4 and < 45 ? 0 : 10, "stock_out", 8.5, 11.5),
            (ago => ago % 365 is >= 10 and < 38 ? 25 : 5, "", 4, 6.5),
            (ago => ago % 365 is >= 20 and < 220 ? 0 : 10, "", 8.5, 11.5),
            .. Enumerable.Repeat<(Func<int, double>, string, double, double)>((_ => 5, "", 4, 6), 20),
        ];
        var shop = new ShopDemand(
            "shop", new DateOnly(2024, 5, 1), Days, [.. cases.Select((one, at) => Sell($"p{at}", one.Rate, Days))]);

        var forecasts = await new ServedForecasts(shop, 1, CancellationToken.None).ForecastAsync(Days);

        Assert.All(cases, (one, at) =>
        {
            Assert.Equal(one.Change, string.Join(',', forecasts[at]!.ChangeKinds));
            Assert.InRange(forecasts[at]!.Next28Days / 28, one.Least, one.Most);
        });
    }

    [Fact]
    public async Task Later_sales_do_not_change_a_forecast()
    {
        var product = Sell("tea", ago => ago < 20 ? 50 : 5, 120);
        var shop = new ShopDemand("shop", new DateOnly(2026, 1, 1), 120, [product]);
        var earlier = ShopProduct.Create("tea", Array.FindAll(product.Lines, line => line.Day < 100), 100);

        var all = await new ServedForecasts(shop, 1, CancellationToken.None).ForecastAsync(100);
        var known = await new ServedForecasts(shop with { Products = [earlier] }, 1, CancellationToken.None)
            .ForecastAsync(100);

        Assert.Equal(known[0]!.Outlook!.Units, all[0]!.Outlook!.Units);
    }

    // Each of 200 daily visitors buys one unit or none.
    private ShopProduct Sell(string id, Func<int, double> rate, int days) => ShopProduct.Create(
        id,
        [
            .. Enumerable.Range(0, days).SelectMany(day =>
                Enumerable.Repeat((day, 1), 200).Where(_ => 200 * _random.NextDouble() < rate(days - 1 - day))),
        ],
        days);
}
