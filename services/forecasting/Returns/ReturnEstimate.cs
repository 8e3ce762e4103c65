using Ecom.Forecasting.Algorithms.Inventory;

namespace Ecom.Forecasting.Returns;

/// <summary>A product's stored <see cref="ReturnModel"/>, with its outlook and the totals of its history.</summary>
internal sealed record ReturnEstimate
{
    // A rate that rounds to 0 % is left out of planning.
    private const double MinRate = 0.005;

    public required string ProductId { get; init; }

    /// <summary>The last day of the history. <see cref="Due"/> starts on the day after it.</summary>
    public DateOnly Origin { get; init; }

    public double Rate { get; init; }

    public double RateVariance { get; init; }

    public double ResaleShare { get; init; }

    public double DelayDays { get; init; }

    public double[] Shares { get; init; } = [];

    public double[] Due { get; init; } = [];

    public long Sold { get; init; }

    public long Returned { get; init; }

    public long Assumed { get; init; }

    public long Excess { get; init; }

    /// <summary>The resaleable units that came back after the last stock report, up to the origin.</summary>
    public long Unreported { get; init; }

    /// <returns>Null if there is nothing to plan with or to explain.</returns>
    public static ReturnEstimate? From(ReturnHistory history, ReturnModel model, DateOnly origin)
    {
        var outlook = model.GetOutlook(history);
        return model.Rate < MinRate && history.Excess == 0 ? null : new()
        {
            ProductId = history.ProductId,
            Origin = origin,
            Rate = model.Rate,
            RateVariance = model.RateVariance,
            ResaleShare = model.ResaleShare,
            DelayDays = model.MeanDelay,
            Shares = outlook.Shares,
            Due = outlook.Due,
            Sold = (long)history.Sold,
            Returned = (long)Math.Round(history.Returned),
            Assumed = (long)Math.Round(history.Assumed),
            Excess = (long)history.Excess,
        };
    }

    public ReturnOutlook GetOutlook(DateOnly today)
    {
        double[] due = [.. Due.Skip(today.DayNumber - Origin.DayNumber - 1).DefaultIfEmpty()];
        due[0] += Unreported;
        return Rate > 0 ? new ReturnOutlook(Shares, due, RateVariance) : ReturnOutlook.None;
    }
}
