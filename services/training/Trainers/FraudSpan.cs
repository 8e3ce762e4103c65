using Ecom.Algorithms.Fraud;

namespace Ecom.Training.Trainers;

/// <summary>How long a part of the payments must be. It counts frauds and never looks at a score.</summary>
/// <param name="Days">Its length.</param>
/// <param name="WhyNoLonger">A sentence and a space if it has too few frauds and did not grow; else empty.</param>
internal sealed record FraudSpan(int Days, string WhyNoLonger = "")
{
    public const long Day = 86_400_000;
    private const int MostDays = 365;

    /// <summary>The fewest days before an instant that have enough frauds and leave enough; else the least.</summary>
    /// <param name="table">Payments.</param>
    /// <param name="endMs">Where the days end.</param>
    /// <param name="knownMs">Labels that arrived later have no part.</param>
    /// <param name="least">Days that are taken in any case.</param>
    /// <param name="frauds">How many are enough.</param>
    /// <param name="leavesEnough">Whether enough is left to learn from if the days begin at an instant.</param>
    public static FraudSpan Of(
        FraudTable table, long endMs, long knownMs, int least, int frauds, Func<long, bool> leavesEnough)
    {
        var labels = table.LabelsAt(..table.FirstAt(endMs), knownMs);
        var most = Math.Max(least, MostDays);
        for (var days = least; days <= most; days++)
        {
            var beginMs = endMs - (days * Day);
            if (labels.AsSpan(table.FirstAt(beginMs)).Count(true) >= frauds)
            {
                return days == least || leavesEnough(beginMs)
                    ? new FraudSpan(days)
                    : new FraudSpan(least, "More days would leave too few to learn from. ");
            }
        }

        return new FraudSpan(least, $"No span of up to {most} days has enough. ");
    }

    /// <summary>Frauds among the payments before an instant, by the labels that had arrived at another.</summary>
    public static int FraudsBefore(FraudTable table, long endMs, long knownMs) =>
        table.LabelsAt(..table.FirstAt(endMs), knownMs).AsSpan().Count(true);
}
