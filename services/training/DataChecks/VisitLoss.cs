using static System.FormattableString;

namespace Ecom.Training.DataChecks;

/// <summary>Finds out whether some visits have all but stopped while other traffic goes on.</summary>
internal static class VisitLoss
{
    public const int ReferenceDays = 28;

    private const int MinVisits = 20;
    private const double MaxRemainingShare = 0.1;
    private const double MinRecoveredShare = 0.25;

    /// <summary>Examines the time since the last visit, and then longer periods, in case a few still arrive.</summary>
    /// <param name="what">What the visits have, such as "cart events".</param>
    /// <param name="own">The times of the visits, oldest first.</param>
    /// <param name="other">The times of the other traffic, oldest first.</param>
    /// <param name="since">The earliest start of a loss.</param>
    /// <param name="minHours">The number of hours with other traffic that a loss must have lasted.</param>
    /// <returns>A sentence about the loss, or null if there is none.</returns>
    public static string? Describe(string what, DateTime[] own, DateTime[] other, DateTime since, int minHours = 1)
    {
        for (var seen = 0; seen < own.Length && own[^(seen + 1)] >= since; seen = Math.Max(4, 2 * seen))
        {
            var cut = own[^(seen + 1)];
            var otherBefore = Array.FindAll(other, at => at > cut.AddDays(-ReferenceDays) && at <= cut);
            var ownBefore = otherBefore.Length < MinVisits
                ? [] : Array.FindAll(own, at => at >= otherBefore[0] && at <= cut);
            if (ownBefore.Length < MinVisits)
            {
                return null;
            }

            // A quiet night has hours but little traffic, and a campaign has traffic that does not buy.
            var otherAfter = Array.FindAll(other, at => at > cut);
            var expected = ownBefore.Length * Math.Min(
                (double)otherAfter.Length / otherBefore.Length, CountHours(otherAfter) / CountHours(otherBefore));
            if (seen > MinRecoveredShare * expected)
            {
                return null;
            }

            // Pauses that recur are normal, such as weekends or orders that have only a date.
            var pause = ownBefore.Zip(ownBefore.Skip(1), (one, next) => next - one).OrderDescending().ElementAt(1);
            var hasCollapsed = expected >= MinVisits && seen <= MaxRemainingShare * expected;
            var outlastsPauses = other is [.., var last]
                && (last - cut).TotalHours > Math.Max(1, 1.5 * pause.TotalHours);
            if (hasCollapsed && outlastsPauses && CountHours(otherAfter) >= minHours)
            {
                return Invariant($"Since {cut:yyyy-MM-dd HH:mm} UTC, {seen:N0} visits had {what}, ")
                    + Invariant($"but about {expected:N0} were expected.");
            }
        }

        return null;
    }

    public static long GetHour(DateTime at) => at.Ticks / TimeSpan.TicksPerHour;

    private static double CountHours(DateTime[] times) => times.DistinctBy(GetHour).Count();
}
