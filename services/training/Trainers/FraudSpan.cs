using Ecom.Algorithms.Fraud;

namespace Ecom.Training.Trainers;

/// <summary>Finds how long a part of the payments must be. It counts frauds and never looks at a score.</summary>
internal static class FraudSpan
{
    public const long Day = 86_400_000;
    private const int MostDays = 365;

    /// <summary>The fewest days before an instant, with enough frauds; the least if no span has them.</summary>
    /// <param name="table">Payments.</param>
    /// <param name="endMs">Where the days end.</param>
    /// <param name="knownMs">Labels that arrived later have no part.</param>
    /// <param name="least">Days that are taken in any case.</param>
    /// <param name="frauds">How many are enough.</param>
    public static int DaysFor(FraudTable table, long endMs, long knownMs, int least, int frauds)
    {
        var labels = table.LabelsAt(..table.FirstAt(endMs), knownMs);
        for (var days = least; days <= MostDays; days++)
        {
            if (labels.AsSpan(table.FirstAt(endMs - (days * Day))).Count(true) >= frauds)
            {
                return days;
            }
        }

        return least;
    }
}
