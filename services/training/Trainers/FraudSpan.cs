using Ecom.Algorithms.Fraud;

namespace Ecom.Training.Trainers;

/// <summary>The length of a window of payments. It is chosen by counting frauds and never depends on scores.</summary>
/// <param name="Days">The length in days.</param>
/// <param name="WhyNoLonger">
/// If the window has too few frauds and was not extended, a sentence that explains why, followed by a space. Otherwise
/// empty.
/// </param>
internal sealed record FraudSpan(int Days, string WhyNoLonger = "")
{
    public const long Day = 86_400_000;
    private const int MostDays = 365;

    /// <summary>
    /// Returns the shortest window before an instant that has enough frauds and leaves enough for training, or else the
    /// minimum window.
    /// </summary>
    /// <param name="table">Payments.</param>
    /// <param name="endMs">The end of the window.</param>
    /// <param name="knownMs">Labels that arrived after this time are ignored.</param>
    /// <param name="least">The minimum number of days.</param>
    /// <param name="frauds">The required number of frauds.</param>
    /// <param name="leavesEnough">
    /// Returns whether enough training data remains if the window starts at a given instant.
    /// </param>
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

    /// <summary>Counts the frauds among the payments before one instant, using the labels known at another.</summary>
    public static int FraudsBefore(FraudTable table, long endMs, long knownMs) =>
        table.LabelsAt(..table.FirstAt(endMs), knownMs).AsSpan().Count(true);
}
