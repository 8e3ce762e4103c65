using Ecom.Algorithms.Fraud;

namespace Ecom.Training.Trainers.Fraud;

/// <summary>The length of a window of payments. It is chosen by counting frauds and never depends on scores.</summary>
/// <param name="Days">The length in days.</param>
/// <param name="Hint">
/// If the window has too few frauds and was not extended, a sentence that explains why, followed by a space. Otherwise
/// empty.
/// </param>
internal sealed record FraudSpan(int Days, string Hint = "")
{
    public const long Day = 86_400_000;
    private const int MaxDays = 365;

    /// <summary>
    /// Returns the shortest window before an instant that has enough frauds and leaves enough for training, or else the
    /// minimum window.
    /// </summary>
    /// <param name="table">Payments.</param>
    /// <param name="endMs">The end of the window.</param>
    /// <param name="knownMs">Labels that arrived after this time are ignored.</param>
    /// <param name="minDays">The minimum number of days.</param>
    /// <param name="frauds">The required number of frauds.</param>
    /// <param name="leavesEnough">
    /// Returns whether enough training data remains if the window starts at a given instant.
    /// </param>
    public static FraudSpan Find(
        FraudTable table, long endMs, long knownMs, int minDays, int frauds, Func<long, bool> leavesEnough)
    {
        var labels = table.LabelsAt(..table.FirstAt(endMs), knownMs);
        var max = Math.Max(minDays, MaxDays);
        for (var days = minDays; days <= max; days++)
        {
            var beginMs = endMs - (days * Day);
            if (labels.AsSpan(table.FirstAt(beginMs)).Count(true) >= frauds)
            {
                return days == minDays || leavesEnough(beginMs)
                    ? new FraudSpan(days)
                    : new FraudSpan(minDays, "More days would leave too few to learn from. ");
            }
        }

        return new FraudSpan(minDays, $"No span of up to {max} days has enough. ");
    }

    /// <summary>Counts the frauds among the payments before one instant, using the labels known at another.</summary>
    public static int FraudsBefore(FraudTable table, long endMs, long knownMs) =>
        table.LabelsAt(..table.FirstAt(endMs), knownMs).AsSpan().Count(true);
}
