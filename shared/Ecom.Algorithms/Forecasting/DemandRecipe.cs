using System.Numerics.Tensors;
using Ecom.Algorithms.Inventory;
using Ecom.Algorithms.Numerics;

namespace Ecom.Algorithms.Forecasting;

/// <summary>The recipe: from the daily demand of one product to its forecast, back-tests and stock levels.</summary>
/// <param name="horizon">Days ahead.</param>
/// <param name="origins">Most origins of the back-test.</param>
public sealed class DemandRecipe(int horizon, int origins)
{
    private const int Week = 7;
    private const int Month = 28;

    // A back-test sees two months that do not overlap, which tell too little of the variance of a third one, and of its
    // worst cases most of all.
    private const double Inner = 1.15;
    private const double Outer = 1.45;

    // Days of sales that tell how much demand varies now.
    private const int SpreadDays = 56;

    // A past is too short to hold the worst that can come: by it, stock may run out only a third as often as promised.
    private const int Caution = 3;

    // Days of sales that tell how much is sold after an order fell due.
    private const int Year = 364;

    // What is better than the mean by less than this on one product's past is not better on its future.
    private const double Lead = 0.2;

    /// <summary>The mean that all else is compared with.</summary>
    public static RecentMean Mean { get; } = new(Week, 56, 112, 182) { OneUnusualIn = 8 };

    /// <summary>Forecasts, and says what stock that needs.</summary>
    /// <param name="product">Its whole days.</param>
    /// <param name="learnt">What was learnt from all products; null without.</param>
    /// <param name="policy">How it is replenished, within the horizon.</param>
    /// <param name="factors">What promotions and events do to the demand of each coming day; null: nothing.</param>
    /// <param name="method">One of <see cref="DemandMethods.Names"/>; back-tests choose if it is null, or a learnt one
    /// that is not given.</param>
    /// <param name="today">What the first coming day has sold so far; null if nothing.</param>
    public DemandPlan Plan(
        DemandHistory product,
        IForecaster? learnt,
        StockPolicyOptions policy,
        double[]? factors = null,
        string? method = null,
        SalesSoFar? today = null)
    {
        ArgumentNullException.ThrowIfNull(product);
        ArgumentNullException.ThrowIfNull(policy);
        var series = product.Units;
        var usual = Choose(product, learnt, method);
        var raised = today?.Raise(usual.Forecast.Point, product, factors?[0] ?? 1);
        if (raised is not null)
        {
            usual = usual with { Forecast = PredictionIntervals.Around(raised, usual.Winner, series) };
        }

        var selected = factors is null ? usual : usual with { Forecast = usual.Forecast.Times(factors) };

        // An event that brings more demand brings as much more uncertainty.
        (double Expected, double Deviation) Total(int days)
        {
            var (planned, before) = (selected.Forecast.Point.Take(days).Sum(), usual.Forecast.Point.Take(days).Sum());
            return (planned, DeviationOf(usual, series, days) * (before > 0 ? planned / before : 1));
        }

        var (expected, deviation) = Total(Math.Min(Month, horizon));
        return new DemandPlan(
            selected,
            StockFor(usual, Total(policy.ProtectionPeriods), selected, policy, series),
            OfTotal((expected, Math.Max(deviation, ChanceIn(expected, series.Length)))))
        {
            IsRaised = raised is not null,
        };
    }

    /// <summary>Last days of a series that its back-test forecasts.</summary>
    public int JudgedDays => horizon + origins - 1;

    private SelectedForecast Choose(DemandHistory product, IForecaster? learnt, string? name)
    {
        var all = new DemandMethods(horizon, JudgedDays);
        var wanted = name is null ? null : name == learnt?.Name ? learnt : all.Named(name, product.Units);
        return MethodSelection.Choose(
            wanted is null ? all.For(product, learnt) : [wanted],
            product.Units,
            new BacktestOptions { Horizon = horizon, Season = Week, Origins = origins },
            Lead);
    }

    // Demand is counted in pieces and comes in bursts, so that a normal error says too little of the worst weeks.
    private static StockPolicy StockFor(
        SelectedForecast usual,
        (double Expected, double Deviation) total,
        SelectedForecast selected,
        StockPolicyOptions policy,
        double[] series)
    {
        var level = 1 - ((1 - policy.ServiceLevel) / Caution);
        var safety = Math.Max(
            NegativeBinomial.Quantile(total.Expected, total.Deviation * total.Deviation, level) - total.Expected,
            usual.Winner.ExcessOfTotal(policy.ProtectionPeriods, level) ?? 0);
        var ordered = selected.Forecast.Point.Take(policy.LeadTime).Sum();
        if (ordered > 0 && SoldAfterUnits.In(series.AsSpan(Math.Max(0, series.Length - Year)), policy.LeadTime)
            is { } after)
        {
            // As much more than usual as it was, but no more than that where more is expected.
            var expected = ordered + (Math.Max(0, after.Mean - after.Usual) * Math.Min(1, ordered / after.Usual));
            var variance = after.Variance * Math.Min(1, expected / Math.Max(after.Mean, 1e-9));

            // In whole units, as stock comes.
            var needed = Math.Round(NegativeBinomial.Quantile(expected, variance, level));
            safety = Math.Max(safety, needed - total.Expected);
        }

        return StockPolicy.With(Math.Max(0, safety), selected.Forecast.Point, policy);
    }

    // Days that were all alike make nothing certain: the fewer they are, the more the next ones vary as chance does.
    private static double ChanceIn(double expected, int daysKnown) =>
        Math.Sqrt(Math.Max(0, 1 - ((double)daysKnown / SpreadDays)) * expected);

    private static TotalForecast OfTotal((double Expected, double Deviation) total)
    {
        double At(double share, double widening) =>
            NegativeBinomial.Quantile(total.Expected, widening * total.Deviation * total.Deviation, share);
        return new TotalForecast(
            total.Expected, At(0.1, Inner), At(0.9, Inner), At(0.025, Outer), At(0.975, Outer));
    }

    // The back-test may have seen calmer weeks than those of late, and the other way round: the greater counts. What a
    // new product sells on average is itself only known from its few days.
    private static double DeviationOf(SelectedForecast usual, double[] series, int days)
    {
        var ofLevel = series.Length is > 0 and < SpreadDays ? Math.Sqrt(1 + ((double)days / series.Length)) : 1;
        return Math.Max(
            usual.Winner.DeviationOfTotal(days) ?? 0,
            ofLevel * StockPolicy.DeviationOver(
                days, DeviationOfOneDay(series.AsSpan(Math.Max(0, series.Length - SpreadDays)))));
    }

    private static double DeviationOfOneDay(ReadOnlySpan<double> series) => TensorPrimitives.StdDev(series);
}
