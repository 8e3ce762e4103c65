using Ecom.Forecasting;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Reorders;
using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Forecasts and orders in shops whose products sell a few times, computed by the service's code.</summary>
public sealed class LongTailTests
{
    private static readonly DateOnly _origin = new(2026, 10, 11);

    private readonly List<ShopProduct> _products = [];
    private Dictionary<string, ProductForecast> _forecasts = [];
    private double _wholeShopFactor;
    private int _days = 200;

    [Theory]
    [InlineData(21)]
    [InlineData(56)]
    public async Task One_sale_yesterday_is_no_daily_rate(int days)
    {
        _days = days;
        Sell("bread", Every(1));
        Sell("scone", [0]);

        await ForecastAsync();

        Assert.InRange(_forecasts["scone"].Next28Days, 28.0 / days, 1.5);
    }

    [Fact]
    public async Task Days_count_from_a_stated_first_day_or_from_a_start_that_many_orders_show()
    {
        Sell("bread", [.. Enumerable.Repeat(Every(1), 100).SelectMany(days => days)]);
        Sell("stated", [0, 1, 2, 3], product => product with { FirstDay = _origin.AddDays(-39) });
        Sell("hit", [.. Enumerable.Repeat(Every(1, days: 5), 10).SelectMany(days => days)]);
        Sell("few", [0, 2]);

        await ForecastAsync();

        Assert.Equal(4.0 / 40, _forecasts["stated"].Explanation!.RecentRate, 9);
        Assert.Equal(280, _forecasts["hit"].Next28Days, 2);
        Assert.InRange(_forecasts["few"].Next28Days, 1, 3);
    }

    [Fact]
    public async Task A_few_sales_on_one_weekday_make_no_pattern()
    {
        Sell("bread", Every(1));
        Sell("mug", [7, 49, 91, 140]);

        await ForecastAsync();

        var week = _forecasts["mug"].Point[..7];
        Assert.InRange(week.Max() / week.Average(), 1, 2);
    }

    [Fact]
    public async Task A_size_that_no_style_has_ever_sold_gets_hardly_a_share_of_a_new_style()
    {
        for (var style = 0; style < 10; style++)
        {
            foreach (var size in new[] { "XS", "M", "L" })
            {
                int[] sales = size == "XS" ? [] : style == 0 ? [3, 9] : Every(10);
                Sell($"{style} {size}", sales, product => product with
                {
                    Group = $"{style}",
                    Options = new Dictionary<string, string> { ["size"] = size },
                    Prices = [new() { ProductId = product.Id, Day = _origin.AddDays(-_days), Price = 100 }],
                });
            }
        }

        await ForecastAsync();

        Assert.InRange(_forecasts["0 XS"].GroupShare!.Value, 0, 0.08);
    }

    [Fact]
    public async Task One_large_order_does_not_set_the_safety_stock()
    {
        int[] days = [140, 100, 66, 45, 12];
        Sell("single", days);
        Sell("large", days, product => ShopProduct.Create(
            product.Id, [.. product.Lines.Select((line, at) => (line.Day, at == 2 ? 8 : 1))], _days));

        await ForecastAsync();

        Assert.Equal(1, _forecasts["large"].Outlook!.Dispersion, 1);
        Assert.InRange(Review("single").Order.Quantity, 1, 2);
        Assert.InRange(Review("large").Order.Quantity, 1, 3);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_good_seller_that_stopped_at_once_keeps_a_part_of_its_year()
    {
        _days = 800;
        Sell("bread", Every(1));
        Sell("tea", [.. Enumerable.Repeat(Every(1), 5).SelectMany(days => days).Where(ago => ago >= 60)]);

        await ForecastAsync();

        Assert.InRange(_forecasts["tea"].Next28Days, 0, 10);
        Assert.InRange(_forecasts["tea"].Outlook!.Sum(0, 364) / (5 * 364), 0.05, 0.5);
    }

    // A style is launched every five days, and sells twelve pieces in its first six weeks. Two basics sell daily.
    [Fact]
    [Trait("Category", "Slow")]
    public async Task Products_that_come_and_go_add_up_to_the_shop_and_its_sure_sellers_are_still_ordered()
    {
        const double PerDay = (12 / 5.0) + 2;
        _days = 800;
        int[] life = [0, 1, 2, 4, 6, 9, 12, 16, 21, 27, 34, 42];
        foreach (var launch in Every(5))
        {
            Sell($"style {launch}", [.. life.Select(age => launch - age).Where(ago => ago >= 0)]);
        }

        Sell("basic", Every(1));
        Sell("sold out", [.. Every(1).Where(ago => ago is >= 30 and < 120)], product => product with
        {
            Sales = [.. product.Sales.Select((sold, day) => day < _days - 30 ? sold : null)],
        });
        Sell("bauble", [.. Every(1).Where(ago => _origin.AddDays(-ago) is { Month: 12, Day: <= 20 })], product =>
            product with
            {
                Supply = new() { ProductId = "bauble", LeadTimeDays = 55, UpdatedAt = default, UpdatedBy = "planner" },
            });

        await ForecastAsync();

        var sum = _forecasts.Values.Sum(one => one.Next28Days);
        Assert.InRange(sum * _wholeShopFactor / 28, 0.85 * PerDay, 1.15 * PerDay);
        Assert.InRange(sum / 28, 0.6 * PerDay, PerDay);
        Assert.InRange(Review("sold out").Order.Quantity, 15, 35);
        Assert.InRange(Review("bauble").Order.Quantity, 12, 35);
    }

    // The shop sold three times as much for three weeks, four months ago, and has a peak in December.
    [Fact]
    [Trait("Category", "Slow")]
    public async Task With_one_year_the_total_stays_between_recent_sales_and_last_year_and_keeps_a_part_of_Christmas()
    {
        _days = 365;
        for (var product = 0; product < 28; product++)
        {
            bool Sells(int ago) => (ago + product) % 7 == 0 || (ago is > 110 and < 132 && ago % 3 == 0);
            Sell($"basic {product}", [.. Every(1).Where(Sells)]);
        }

        Sell("bauble", [.. Every(1).Where(ago => _origin.AddDays(-ago) is { Month: 12, Day: <= 20 })]);

        await ForecastAsync();

        Assert.InRange(_forecasts.Values.Sum(one => one.Next28Days) * _wholeShopFactor / (4 * 28), 0.85, 1.15);
        Assert.InRange(_forecasts["bauble"].Outlook!.Sum(45, 30), 7, 24);
    }

    // Returns the days before the origin.
    private int[] Every(int step, int? days = null) =>
        [.. Enumerable.Range(0, days ?? _days).Where(ago => ago % step == 0)];

    private void Sell(string id, int[] daysAgo, Func<ShopProduct, ShopProduct>? describe = null)
    {
        var product = ShopProduct.Create(id, [.. daysAgo.Select(ago => (_days - 1 - ago, 1)).Order()], _days);
        _products.Add(describe?.Invoke(product) ?? product);
    }

    private async Task ForecastAsync()
    {
        var shop = new ShopDemand("shop", _origin.AddDays(1 - _days), _days, _products);
        var served = new ServedForecasts(shop, 1, CancellationToken.None);
        _forecasts = (await served.ForecastAsync(_days)).OfType<ProductForecast>().ToDictionary(one => one.ProductId);
        _wholeShopFactor = served.Total.GetFactor(0);
    }

    // The product has no stock.
    private StockReview Review(string id) => new(new ProductStock
    {
        ProductId = id,
        IsStocked = true,
        Stock = 0,
        Supply = _products.Single(product => product.Id == id).Supply,
        Today = _origin.AddDays(1),
        Outlook = new(id, _origin, _forecasts[id].Outlook!),
    }.WithProjection(new ForecastingOptions()));
}
