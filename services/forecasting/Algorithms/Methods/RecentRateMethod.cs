using System.Numerics.Tensors;
using Ecom.Algorithms.Demand;
using Ecom.Algorithms.Seasons;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Continues the recent rate, so that it can be back-tested like any other method.</summary>
public sealed class RecentRateMethod : IForecaster
{
    private const int Week = 7;

    /// <inheritdoc/>
    public string Name => "recent-rate";

    /// <inheritdoc/>
    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        var sum = default(Tally);
        for (var ago = 0; ago < Math.Min(history.Length, ExponentialDecay.Days); ago += Week)
        {
            var week = history[Math.Max(0, history.Length - ago - Week)..^ago];
            sum = sum.Plus(new(TensorPrimitives.Sum(week), week.Length), RecentRate.GetWeight(ago));
        }

        return DemandPlanner.Mean.ApplySeason(sum.Rate, history, horizon);
    }
}
