using System.Numerics.Tensors;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>The goods that are expected to come back and to be sold again. They arrive after a day's sales.</summary>
/// <param name="Shares">The share of a day's sales that comes back on that day and on each later one.</param>
/// <param name="Due">The units from earlier sales that come back on each day from today.</param>
/// <param name="RateVariance">The squared relative error of the return rate.</param>
public sealed record ReturnOutlook(double[] Shares, double[] Due, double RateVariance)
{
    /// <summary>The outlook of a product that never comes back.</summary>
    public static ReturnOutlook None { get; } = new([], [], 0);

    /// <summary>The share of sold units that can be sold a second time.</summary>
    public double Share => Shares.Sum();

    /// <summary>Returns the units that come back on each day if all demand is served.</summary>
    public double[] Expect(ReadOnlySpan<float> demand, int days)
    {
        var returns = new double[days];
        Due.AsSpan(0, Math.Min(days, Due.Length)).CopyTo(returns);
        for (var day = 0; day < Math.Min(days, demand.Length); day++)
        {
            AddSales(returns, day, demand[day]);
        }

        return returns;
    }

    internal void AddSales(double[] returns, int day, double units)
    {
        var later = returns.AsSpan(day, Math.Min(Shares.Length, returns.Length - day));
        TensorPrimitives.MultiplyAdd(Shares.AsSpan(0, later.Length), units, later, later);
    }

    /// <summary>Converts a period's safety stock into the one for its demand less its returns.</summary>
    /// <remarks>
    /// Unexpected sales bring more returns, which takes back a part of the error. In turn, the returns are uncertain.
    /// Source: Kelle and Silver, "Forecasting the returns of reusable containers",  1989.
    /// </remarks>
    /// <param name="gross">The safety stock without returns.</param>
    /// <param name="outlook">The demand.</param>
    /// <param name="period">The first day, and the day after the last.</param>
    /// <param name="counted">The returns on which the period relies.</param>
    /// <param name="deviations">The service level, in standard deviations.</param>
    internal double GetSafetyStock(
        double gross, DemandOutlook outlook, (int First, int End) period, double counted, double deviations)
    {
        var (demand, ownReturns, ownVariance, backInTime) = (0.0, 0.0, 0.0, 0.0);
        for (var daysLeft = 0; daysLeft < period.End - period.First; daysLeft++)
        {
            var units = outlook.Units[period.End - 1 - daysLeft];
            demand += units;
            ownReturns += units * backInTime;
            ownVariance += units * backInTime * (1 - backInTime);
            backInTime += daysLeft < Shares.Length ? Shares[daysLeft] : 0;
        }

        var earlierReturns = Math.Max(0, counted - ownReturns);
        var variance = (Math.Max(1, outlook.Dispersion) * (ownVariance + earlierReturns))
            + (RateVariance * counted * counted);
        var forDemand = gross * (1 - (Math.Min(ownReturns, counted) / demand));
        var safety = double.Hypot(forDemand, deviations * Math.Sqrt(variance));

        // Stock is counted in whole units, and returns never call for more of it than ignoring them does.
        var net = demand - counted;
        return Math.Clamp(Math.Round(net + safety) - net, 0, gross + counted);
    }
}
