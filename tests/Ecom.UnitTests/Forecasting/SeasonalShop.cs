using Ecom.Api.Forecasting;
using Ecom.Forecasting.Forecasts;
using Ecom.Lab.Evaluate.Forecast;
using MathNet.Numerics.Distributions;

namespace Ecom.UnitTests.Forecasting;

/// <summary>A shop whose products sell by chance at known rates, forecast by the service's code.</summary>
internal sealed class SeasonalShop(DateOnly origin, int days)
{
    private readonly DateOnly _first = origin.AddDays(1 - days);
    private readonly Random _random = new(1);
    private readonly List<ShopProduct> _products = [];
    private readonly Dictionary<string, Func<DateOnly, double>> _rates = [];
    private ProductForecast[] _forecasts = [];

    public List<SalesEvent> Events { get; } = [];

    public List<Promotion> Promotions { get; } = [];

    public List<ForecastBasis> Bases { get; } = [];

    /// <summary>Adds products with the same daily rate.</summary>
    public SeasonalShop Add(
        string name,
        Func<DateOnly, double> rate,
        int count = 1,
        string? category = null,
        Func<DateOnly, bool>? isSoldOut = null)
    {
        _rates[name] = day => count * rate(day);
        for (var number = 0; number < count; number++)
        {
            var lines = Enumerable.Range(0, days).SelectMany(day =>
                Enumerable.Repeat((day, 1), Poisson.Sample(_random, 1e-9 + rate(_first.AddDays(day)))));
            var product = ShopProduct.Create($"{name}/{number}", [.. lines], days);
            var sales = product.Sales.Select((sold, at) => isSoldOut?.Invoke(_first.AddDays(at)) is true ? null : sold);
            _products.Add(product with { Category = category, Sales = [.. sales] });
        }

        return this;
    }

    public async Task<SeasonalShop> ForecastAsync()
    {
        var shop = new ShopDemand("shop", _first, days, _products) { Promotions = Promotions, Events = Events };
        shop = shop with { Bases = Bases };
        var forecasts = await new ServedForecasts(shop, 1, CancellationToken.None).ForecastAsync(days);
        _forecasts = [.. forecasts.OfType<ProductForecast>()];
        return this;
    }

    public ProductForecast[] Find(string name) =>
        Array.FindAll(_forecasts, one => one.ProductId.StartsWith(name + "/", StringComparison.Ordinal));

    /// <summary>Returns the forecast of some coming days as a share of their true total.</summary>
    public double GetShare(string name, int first, int count) => Find(name).Sum(one => one.Outlook!.Sum(first, count))
        / Enumerable.Range(first + 1, count).Sum(day => _rates[name](origin.AddDays(day)));

    /// <summary>Asserts that each period of the coming year is near its true total.</summary>
    public void AssertYear(string name, double tolerance = 0.2, int period = 28)
    {
        var totals = Enumerable.Range(0, 364).Chunk(period)
            .Select(ahead => (
                Forecast: Find(name).Sum(one => one.Outlook!.Sum(ahead[0], ahead.Length)),
                Truth: ahead.Sum(day => _rates[name](origin.AddDays(day + 1)))))
            .ToArray();
        var least = Math.Max(25, totals.Average(total => total.Truth) / 2);
        Assert.True(
            totals.All(total => Math.Abs(total.Forecast - total.Truth) <= tolerance * Math.Max(least, total.Truth)),
            $"{name}: {string.Join(' ', totals.Select(total => $"{total.Forecast:F0}/{total.Truth:F0}"))}");
    }
}
