using Ecom.Algorithms.Demand;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Turns the expected rates of a product into a daily forecast with back-tests and intervals.</summary>
/// <param name="horizon">Days ahead.</param>
/// <param name="origins">The maximum number of back-test origins.</param>
public sealed class DemandPlanner(int horizon, int origins)
{
    private const int Week = 7;
    private const int Year = 364;

    /// <summary>The baseline that all other methods are compared with.</summary>
    public static RecentMean Mean { get; } = new(Week, 56, 112, 182) { CapOneSeasonIn = 8 };

    /// <summary>The number of most recent days that the back-test forecasts.</summary>
    public int BacktestDays => horizon + origins - 1;

    /// <summary>Returns a method that needs no training, or null if there is none of that name.</summary>
    public IForecaster? FindMethod(string name, DemandHistory product)
    {
        return new DemandMethods(horizon, BacktestDays).Find(name, product.Units);
    }

    /// <summary>Forecasts demand.</summary>
    /// <param name="product">The product's history of complete days.</param>
    /// <param name="expected">What is expected of each day of the outlook, which is longer than the horizon.</param>
    /// <param name="pinned">The method whose forecast takes the place of the expected rates, or null.</param>
    /// <param name="today">The sales so far on the first forecast day; null if there are none.</param>
    /// <param name="volatility">How much levels change in the shop; null if that is unknown.</param>
    public DemandPlan Plan(
        DemandHistory product,
        ExpectedDemand expected,
        IForecaster? pinned = null,
        SalesSoFar? today = null,
        DemandVolatility? volatility = null)
    {
        product = pinned is null ? product.TakeLast(Math.Max(Year, BacktestDays + (Year / 2))) : product;
        var (series, factors) = (product.Units, expected.Factors);

        // One product's past is too short to choose a method, so the mean is only shown beside the one that is used.
        var options = new BacktestOptions { Horizon = horizon, Season = Week, Origins = origins };
        var tested = MethodSelection.Choose(
            pinned is null ? [new RecentRateMethod(), Mean] : [pinned], series, options, minImprovement: 1);
        var closed = ClosedWeekdays.Find(product);
        double[] Close(double[] days) =>
            [.. days.Zip(ClosedWeekdays.GetFactors(closed, days, series.Length), (units, factor) => units * factor)];
        var weekdays = Close(Mean.ApplySeason(1, series, Week, product.Shop));
        var usual = pinned is null
            ? [.. expected.Rates.Select((rate, day) => Math.Round(rate * weekdays[day % Week], 9))]
            : Extend(Close(tested.Forecast.Point), factors.Length);
        var raised = today?.Raise(usual[..horizon], product, factors[0]);
        raised?.CopyTo(usual, 0);

        // Out of season, the level of the history says more about the next season than that of the forecast.
        var point = usual[..horizon];
        var level = Math.Max(point.Average(), series.TakeLast(DemandUncertainty.LevelDays).DefaultIfEmpty().Average());
        var outlook = new DemandUncertainty(product, series.Length)
            .Estimate(level, volatility ?? DemandVolatility.Default, tested.Winner, expected.Doubt);

        // After a shift, the back-test's errors belong to another level.
        var forecast = expected.Doubt is null
            ? PredictionIntervals.Around(point, tested.Winner, series)
            : DemandForecast.From(tested.Winner.Method, point, outlook);
        double[] open = [.. factors.Select((factor, day) => closed[(series.Length + day) % Week] ? 0 : factor)];
        outlook = outlook with { Units = [.. usual.Zip(open, (units, factor) => (float)(units * factor))] };
        return new DemandPlan(tested with { Forecast = forecast.Times(open, outlook) }, outlook)
        {
            Usual = usual,
            Weekdays = weekdays,
            IsRaised = raised is not null,
        };
    }

    // Any trend of a method ends at the horizon.
    private static double[] Extend(double[] point, int days)
    {
        var week = point[^Math.Min(Week, point.Length)..];
        return [.. point, .. Enumerable.Range(0, days - point.Length).Select(day => week[day % week.Length])];
    }
}

/// <summary>What is expected of a product's coming days.</summary>
/// <param name="Rates">The units of each day without its factor and its weekday.</param>
/// <param name="Factors">The multiplier of each day, for the season and for what is planned.</param>
public sealed record ExpectedDemand(double[] Rates, double[] Factors)
{
    /// <summary>The doubt that a recent shift of the level brings, or null without one.</summary>
    public Doubt? Doubt { get; init; }
}
