using Ecom.Forecasting;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Tests the forecast of a single product of which the shop knows nothing.</summary>
public sealed class DemandForecasterTests
{
    private static readonly DateOnly _first = new(2026, 1, 1);
    private readonly DemandForecaster _forecaster = new(Options.Create(new ForecastingOptions()));

    [Fact]
    public void A_few_identical_days_still_leave_uncertainty()
    {
        var few = Forecast([3, 3, 3, 3]);
        var many = Forecast([.. Enumerable.Repeat(3.0, 56)]);

        Assert.Equal((84, 84), (few.Next28Days, many.Next28Days));
        Assert.InRange(few.TotalLow80!.Value, 40, 70);
        Assert.InRange(few.TotalHigh80!.Value, 100, 140);
        Assert.Equal((84, 84), (many.TotalLow80, many.TotalHigh80));
    }

    private ProductForecast Forecast(double[] units) => _forecaster.Forecast(
        new ProductHistory(
            new ProductSales { ProductId = "tea", Days = [_first], Units = [1], Orders = [1], UnitsSetAside = 0 },
            new DemandSeries(
                units,
                new double[units.Length],
                new double[units.Length],
                [.. Enumerable.Range(0, units.Length).Select(_first.AddDays)]),
            new ProductPrices { ProductId = "tea" },
            Supply: null,
            Corrections: []),
        new ShopDays(
            new Dictionary<DateOnly, long>(), new SalesCalendar([], new Dictionary<(string, DateOnly), double>())),
        SharedModels.None,
        _first.AddDays(units.Length - 1),
        DateTimeOffset.UnixEpoch);
}
