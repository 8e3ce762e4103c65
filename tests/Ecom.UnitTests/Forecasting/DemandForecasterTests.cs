using Ecom.Algorithms.Forecasting;
using Ecom.Forecasting;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Tests forecasts and reorder points on a shop whose true demand rates are known.</summary>
public sealed class DemandForecasterTests
{
    private const int Products = 60;
    private const int Days = 300;
    private const int Horizon = 28;

    private static readonly DateOnly _first = new(2026, 1, 1);
    private readonly DemandForecaster _forecaster = new(Options.Create(new ForecastingOptions()));

    [Fact]
    [Trait("Category", "Slow")]
    public void No_plain_mean_is_better_and_the_reorder_point_meets_the_service_level()
    {
        var (error, errorOfMean, demand, cases, soldOut) = (0.0, 0.0, 0.0, 0, 0);
        for (var product = 0; product < Products; product++)
        {
            var units = CreateUnits(new Random(product));
            for (var origin = 180; origin + Horizon <= Days; origin += Horizon)
            {
                var forecast = Forecast(units[..origin]);
                var total = units[origin..(origin + Horizon)].Sum();
                error += Math.Abs(forecast.Next28Days - total);
                errorOfMean += Math.Abs(new RecentMean(1, 56).Forecast(units.AsSpan(..origin), Horizon).Sum() - total);
                demand += total;
                soldOut += units[origin..(origin + 8)].Sum() > forecast.ReorderPoint ? 1 : 0;
                cases++;
            }
        }

        Assert.True(error <= errorOfMean, $"WAPE {error / demand:0.000}, of the mean {errorOfMean / demand:0.000}");
        Assert.InRange((double)soldOut / cases, 0, 0.07);
    }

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

    // Between one unit a week and ten a day, varying by week, with double sales on Saturdays.
    private static double[] CreateUnits(Random random)
    {
        var rate = Math.Exp((random.NextDouble() * 4) - 2);
        var units = new double[Days];
        var week = 1.0;
        for (var day = 0; day < Days; day++)
        {
            week = day % 7 == 0 ? 0.6 + (0.8 * random.NextDouble()) : week;
            units[day] = Poisson(rate * week * (day % 7 == 5 ? 2 : 1), random);
        }

        return units;
    }

    private static int Poisson(double mean, Random random)
    {
        var (count, product) = (0, random.NextDouble());
        for (; product > Math.Exp(-mean); product *= random.NextDouble())
        {
            count++;
        }

        return count;
    }
}
