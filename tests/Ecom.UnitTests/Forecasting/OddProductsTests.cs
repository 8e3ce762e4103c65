using Ecom.Api.Forecasting;
using Ecom.Forecasting;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Evaluation;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Forecasting;

public sealed class OddProductsTests
{
    private static readonly DateOnly _origin = new(2026, 9, 30);
    private static readonly DateTimeOffset _now = new(2026, 10, 1, 8, 0, 0, TimeSpan.Zero);
    private static readonly DemandForecaster _single = new(Options.Create(new ForecastingOptions()));
    private static readonly SalesCalendar _calendar = new([], new Dictionary<(string, DateOnly), double>());

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task A_shop_of_odd_products_is_forecast(int seed)
    {
        var (products, shop, known) = await CreateShopAsync(new Random(seed));

        var forecasts = new AssortmentForecaster(_single).Forecast(products, shop, known, _origin, _now);

        Assert.NotEmpty(forecasts);
        Assert.All(forecasts, one => Assert.InRange(one.Outlook!.Units.Min(), 0, float.MaxValue));
    }

    [Fact]
    public void A_product_that_cannot_be_forecast_does_not_stop_the_others()
    {
        var forecaster = new AssortmentForecaster(_single, NullLogger<AssortmentForecaster>.Instance);
        ProductHistory[] products =
        [
            Sell("broken") with { Series = new([double.NaN], [1], [1], [_origin]) },
            Sell("plain") with { Launch = new(new Launch { Id = "plain", FirstDay = _origin }, null!) },
            Sell("sound"),
        ];

        var forecasts = forecaster.Forecast(products, GetShop([]), SharedModels.None, _origin, _now);

        Assert.Equal(["plain", "sound"], forecasts.Select(one => one.ProductId));
        Assert.Equal(forecasts[1].Point, forecasts[0].Point);
        Assert.Contains("own sales", forecasts[0].ChangeWarning, StringComparison.Ordinal);
    }

    [Fact]
    public void A_backtest_sees_the_price_of_its_origin_as_the_list_price()
    {
        var product = Sell("mug") with { Prices = GetPrices("mug", 1_000, 500, _origin.AddDays(10)) };

        var prices = ShopBacktest.WithoutHindsight(product, _origin).Prices;

        Assert.Equal(1_000, prices.Price);
        Assert.Equal(1, prices.ListRatioOn(_origin.AddDays(20)));
        Assert.Empty(prices.Planned);
    }

    [Theory]
    [InlineData(0.5, 4)]
    [InlineData(0.001, 1)]
    [InlineData(100, 1)]
    public void A_placeholder_price_does_not_change_demand(double ratio, double factor) =>
        Assert.Equal(factor, new PriceResponse(-2, 0, 0).FactorAt(ratio));

    [Fact]
    public async Task A_first_sale_today_outside_the_season_does_not_inflate_the_peak()
    {
        DateOnly[] days = [.. Enumerable.Range(-1_033, 1_034).Select(_origin.AddDays).Where(day => day.Month == 12)];
        var units = Array.ConvertAll(days, _ => 20L);
        var sales = ProductSales.None("tree") with { Days = days, Units = units, Orders = units };
        var shop = GetShop([sales]);
        var series = DemandSeries.From(sales, [], shop.Lines, _origin, 1_100);
        var tree = Sell("tree") with { Sales = sales, Series = series };
        var known = await SharedModels.LearnAsync(
            Enumerable.Repeat(tree, 4).ToAsyncEnumerable, shop, _origin, new(), default);
        var star = Sell("star") with
        {
            FirstDay = _origin.AddDays(1),
            Series = new([2], [2], [2], [_origin.AddDays(1)]),
        };

        var forecast = _single.Forecast(star, shop, known, _origin, _now);

        Assert.InRange(forecast.Outlook!.Units.Max(), 2, 30);
    }

    private static ProductHistory Sell(string id) => new(
        ProductSales.None(id), new([2], [2], [2], [_origin]), new ProductPrices { ProductId = id }, null, []);

    private static ProductPrices GetPrices(string id, long? before, long? price, DateOnly changedOn) => new()
    {
        ProductId = id,
        Price = price,
        Changes =
        [
            new() { ProductId = id, Day = changedOn.AddDays(-100), Price = before },
            new() { ProductId = id, Day = changedOn, Price = price },
        ],
    };

    private static ShopDays GetShop(ProductSales[] sales) => new(
        sales.SelectMany(one => one.Days.Zip(one.Orders)).Where(day => day.First <= _origin)
            .AggregateBy(day => day.First, 0L, (sum, day) => sum + day.Second).ToDictionary(),
        _calendar);

    private static T Pick<T>(Random random, params T[] values) => values[random.Next(values.Length)];

    private static async Task<(ProductHistory[], ShopDays, SharedModels)> CreateShopAsync(Random random)
    {
        var days = Pick(random, 2, 30, 351, 364, 366, 400, 500, 730, 1_000);
        ProductSales[] sales = [.. Enumerable.Range(0, 16).Select(at => CreateSales(random, $"{at}", days))];
        var shop = GetShop(sales);
        ProductHistory[] products =
        [
            .. sales.Select((one, n) => CreateProduct(random, one, shop) with { Group = n < 6 ? $"g{n / 2}" : null }),
        ];
        var known = await SharedModels.LearnAsync(
            products.Where(one => one.Series.Days.Length > 0).ToAsyncEnumerable, shop, _origin, new(), default);
        foreach (var (at, source) in new[] { (14, products[..2]), (15, products[8..9]) })
        {
            var first = _origin.AddDays(Pick(random, -360, -30, 0, 1, 700));
            var launch = new Launch { Id = $"{at}", FirstDay = first, Like = source[0].Sales.ProductId };
            products[at] = products[at] with { Launch = new(launch, source) };
        }

        return (products, shop, known);
    }

    private static ProductSales CreateSales(Random random, string id, int days)
    {
        var first = Pick(random, -1, 0, random.Next(days), random.Next(days), days - 1, days - 1, days - 1);
        var last = Pick(random, -1, 0, 0, first, random.Next(first + 1));
        var (chance, size) = (Pick(random, 0.005, 0.1, 0.7, 1), Pick(random, 1, 5, 5_000));
        var (season, phase) = (Pick(random, 3, 20, 90, 365, 365), random.Next(365));
        DateOnly[] sold =
        [
            .. Enumerable.Range(last, Math.Max(0, first - last + 1)).Reverse()
                .Where(back => back == first || ((back + phase) % 365 < season && random.NextDouble() < chance))
                .Select(back => _origin.AddDays(-back)),
        ];
        return ProductSales.None(id) with
        {
            Days = sold,
            Units = Array.ConvertAll(sold, _ => random.NextInt64(size) + 1),
            Orders = Array.ConvertAll(sold, _ => 1L),
            LastDay = Pick<DateOnly?>(
                random, null, null, null, null, _origin.AddDays(-200), _origin.AddDays(1), DateOnly.MaxValue),
        };
    }

    private static ProductHistory CreateProduct(Random random, ProductSales sales, ShopDays shop)
    {
        var (id, today) = (sales.ProductId, _origin.AddDays(1));
        var isRetired = sales.LastDay < _origin || random.Next(8) == 0;
        var back = isRetired ? null : Pick<DateOnly?>(random, null, _origin.AddDays(-random.Next(300)));
        StockOut[] gaps = isRetired || random.Next(2) == 0 ? [new() { ProductId = id, Back = back }] : [];
        var series = sales.Days is [var first, ..]
            ? DemandSeries.From(sales, gaps, shop.Lines, first > _origin ? today : _origin, 1_100)
            : DemandSeries.Empty;
        long? GetPrice() => Pick<long?>(random, null, 0, 1, 700, 1_000, 1_000, 1_000, 1_200, 99_999_900);
        var prices = GetPrices(id, GetPrice(), GetPrice(), today.AddDays(-Pick(random, 0, 20, 200)));
        return new ProductHistory(sales, series, prices with { Category = Pick(random, null, "A", "B") }, null, [])
        {
            Today = sales.Days.Contains(today) ? new SalesSoFar(sales.Units[^1], 1) : null,
            Options = Pick(random, null, new Dictionary<string, string> { ["size"] = id }),
            FirstDay = Pick<DateOnly?>(random, null, null, null, null, _origin, DateOnly.MaxValue),
            StockOuts = gaps,
            IsRetired = isRetired,
        };
    }
}
