using System.Numerics.Tensors;
using Ecom.Algorithms.Demand;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Follows a forecast from the recent sales to its result, and records what each cause adds.</summary>
internal sealed record Explanation
{
    private const int Month = 28;
    private const int Year = 364;

    // A smaller effect is rounding.
    private const double MinUnits = 0.005;

    // The causes in the order in which they are explained, each with the last of its kinds.
    private static readonly (string Kind, Cause Last)[] _causes =
    [
        (ForecastCause.LatestWeeks, Cause.LatestWeeks), (ForecastCause.Change, Cause.Fall),
        (ForecastCause.UsualLevel, Cause.ShopLevel), (ForecastCause.Season, Cause.Season),
        (ForecastCause.SeasonSeenOnce, Cause.Comeback), (ForecastCause.Growth, Cause.Growth),
        (ForecastCause.Fading, Cause.SlowFading), (ForecastCause.NewProduct, Cause.NewProduct),
    ];

    private double RecentRate { get; init; }

    // The rate without what was special about the recent weeks, and the causes that lead to it.
    private double ClearedRate { get; init; }

    private ForecastCause[] Past { get; init; } = [];

    private ForecastCause[] Coming { get; init; } = [];

    /// <summary>The explanation of a product that has never sold.</summary>
    public static Explanation None { get; } = new();

    /// <summary>Starts from the units that a product has recently sold in a day.</summary>
    public static Explanation From(double rate) => new() { RecentRate = rate, ClearedRate = rate };

    /// <summary>Adds a cause that made the recent weeks special, with the rate that is left without it.</summary>
    public Explanation Clear(string kind, double rate) => this with
    {
        ClearedRate = rate,
        Past = [.. Past, new(kind, Month * (rate - ClearedRate), Year * (rate - ClearedRate), null)],
    };

    /// <summary>Adds the cause that leads to the daily units of at least a year.</summary>
    public Explanation Add(string kind, double[] units, double? trust = null)
    {
        var month = TensorPrimitives.Sum<double>(units.AsSpan(0, Month))
            - (Month * ClearedRate) - Coming.Sum(cause => cause.Units);
        var year = TensorPrimitives.Sum<double>(units.AsSpan(0, Year))
            - (Year * ClearedRate) - Coming.Sum(cause => cause.YearUnits);
        return this with { Coming = [.. Coming, new(kind, month, year, trust)] };
    }

    /// <summary>Adds the causes of an estimate, each to those before it.</summary>
    public Explanation AddCauses(DemandEstimate estimate, Trust trust, double[] weekdays)
    {
        double[] shares = [.. Enumerable.Range(0, Year).Select(day => weekdays[day % weekdays.Length])];
        var explained = this;
        foreach (var (kind, last) in _causes
            .Where(one => one.Last != Cause.Season || estimate.Season.Repeated is not null))
        {
            var units = estimate.GetRates(Year, trust.UpTo(last));
            TensorPrimitives.Multiply(units, shares, units);
            explained = last switch
            {
                Cause.Comeback when estimate.Season.SeenOnce is not null =>
                    explained.Add(kind, units, estimate.GetOnceShare(trust)),
                Cause.Season or Cause.Comeback =>
                    explained.Add(ForecastCause.Season, units, estimate.GetSeasonShare(trust)),
                _ => explained.Add(kind, units),
            };
        }

        return explained;
    }

    /// <summary>Goes on with a share of the rate and the causes of a group or a launch.</summary>
    public Explanation Join(string kind, Explanation whole, double share) => Clear(kind, share * whole.ClearedRate) with
    {
        Coming =
            [.. whole.Coming.Select(one => one with { Units = share * one.Units, YearUnits = share * one.YearUnits })],
    };

    public ForecastExplanation ToResponse(bool isRecent) => new(
        isRecent ? ForecastBasis.Recent : ForecastBasis.Automatic,
        RecentRate,
        [
            .. from cause in Past.Concat(Coming)
               group cause by cause.Kind into kind
               let sum = kind.Last()
                   with { Units = kind.Sum(one => one.Units), YearUnits = kind.Sum(one => one.YearUnits) }
               where Math.Max(Math.Abs(sum.Units), Math.Abs(sum.YearUnits)) >= MinUnits
               select sum,
        ]);
}
