namespace Ecom.Algorithms.Segmentation;

/// <summary>What decides a customer's segment besides their orders. Unknown values are null.</summary>
/// <param name="DaysSinceVisit">The days since the last visit.</param>
/// <param name="Buys">The probability of an order within 90 days.</param>
/// <param name="Active">The probability that the customer has not churned.</param>
/// <param name="Previous">The customer's segment until now.</param>
public readonly record struct SegmentSignals(double? DaysSinceVisit, double? Buys, double? Active, string? Previous);

/// <summary>Defines the segments. The rules are the same in every shop, and a model only supplies its scale.</summary>
internal static class SegmentRules
{
    private const double Likely = 0.5;
    private const double Unlikely = 0.1;

    // Entering a group takes this much more evidence than staying in it, so that small changes move nobody back.
    private const double Hysteresis = 1.2;

    // About three in ten customers have a higher z-score.
    private const double High = 0.5;

    internal const int MinLoyalOrders = 3;
    private const int MinOverdueDays = 30;
    private const int RecentDays = 14;
    private const int MinHibernatingDays = 90;
    private const int MaxLapsedDays = 180;

    /// <summary>Returns the segment of a customer who is no longer new.</summary>
    public static string GetName(RfmValues row, SegmentSignals signals, RfmScaling scaling, int lapsedDays)
    {
        var lapsed = Math.Min(lapsedDays, MaxLapsedDays);
        var factor = signals.Previous == SegmentNames.NeedAttention || IsInactive(signals.Previous) ? Hysteresis : 1;
        var doubt = IsInactive(signals.Previous) ? Hysteresis : 1;
        var isRecent = row.RecencyDays < lapsed;
        var willReturn = signals.Buys is { } buys ? buys > Likely * factor : isRecent;
        var isDoubtful = signals.Active < Likely * doubt || signals.Buys < Unlikely * doubt;
        if (row.Monetary > 0 && !isDoubtful && !IsOverdue(row) && (willReturn || isRecent))
        {
            return willReturn ? GetActiveName(row, signals, scaling.Transform(row)) : SegmentNames.NeedAttention;
        }

        return GetInactiveName(row, signals, Math.Max(lapsed, MinHibernatingDays));
    }

    // Two orders, or a burst within a week, show no habit.
    private static bool IsOverdue(RfmValues row)
    {
        var span = row.AgeDays - row.RecencyDays;
        var usualGap = span / (row.Frequency - 1.0);
        return row is { Frequency: >= MinLoyalOrders, RecencyDays: > MinOverdueDays }
            && span >= 7 && row.RecencyDays > 2 * usualGap;
    }

    private static string GetActiveName(RfmValues row, SegmentSignals signals, double[] point)
    {
        var (frequency, spend) = (point[1], point[2]);
        if (row.Frequency < MinLoyalOrders || frequency < 0)
        {
            return spend >= High ? SegmentNames.BigSpenders : SegmentNames.Promising;
        }

        var minBuys = signals.Previous is null or SegmentNames.Champions ? Likely : Likely * Hysteresis;
        return frequency >= High && spend >= High && (signals.Buys ?? 1) >= minBuys
            ? SegmentNames.Champions
            : SegmentNames.Loyal;
    }

    private static string GetInactiveName(RfmValues row, SegmentSignals signals, int hibernatingDays)
    {
        var buys = signals.Buys ?? 0;
        var daysAway = Math.Min(row.RecencyDays, signals.DaysSinceVisit ?? double.MaxValue);
        var maxBuys = signals.Previous is null || IsInactive(signals.Previous) ? Likely : Likely / Hysteresis;
        if (daysAway <= RecentDays || buys >= maxBuys)
        {
            return SegmentNames.NeedAttention;
        }

        var maxLostBuys = signals.Previous is null or SegmentNames.Lost ? Unlikely : Unlikely / Hysteresis;
        return daysAway >= 2 * hibernatingDays && buys < maxLostBuys ? SegmentNames.Lost
            : row is { Frequency: > 1, Monetary: > 0 } ? SegmentNames.AtRisk
            : row.RecencyDays >= hibernatingDays ? SegmentNames.Hibernating
            : SegmentNames.AboutToSleep;
    }

    private static bool IsInactive(string? name) =>
        name is SegmentNames.AtRisk or SegmentNames.AboutToSleep or SegmentNames.Hibernating or SegmentNames.Lost;
}
