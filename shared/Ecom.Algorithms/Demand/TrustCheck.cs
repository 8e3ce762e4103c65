using Ecom.Algorithms.Seasons;

namespace Ecom.Algorithms.Demand;

/// <summary>
/// Learns how far each cause comes true in a shop, from what was expected on past dates and what sold.
/// </summary>
/// <remarks>
/// Each date gives one share for each cause: the slope of the sales on the cause's effect, over all products. The
/// products of a date share its luck, so a date counts once, however much was sold.
/// </remarks>
internal static class TrustCheck
{
    // The prior is worth this many dates.
    private const double PriorDates = 5;
    private const double HalfLifeDays = 364;

    // A date counts half if the effect was this many squared standard errors.
    private const double HalfInformation = 4;

    // A season that should have doubled or ended sales shows through any luck, and counts as this many more dates.
    private const double StrongSeasonDates = 4;

    // One month with a sale or a surge must not decide.
    private const double MinShare = -0.5;
    private const double MaxShare = 1.5;

    // Each cause is judged with the others in place, so all are judged twice.
    private const int Rounds = 2;

    // The months after a date that are judged, each with its distance.
    private static readonly (int Month, int Distance)[] _months = [(0, 0), (1, 1), (2, 1), (5, 2), (8, 2), (11, 2)];

    /// <summary>Returns what was sold in the months after a past estimate, which knew a number of days.</summary>
    public static IEnumerable<Outcome> GetOutcomes(DemandEstimate estimate, DailyDemand demand, int end) =>
        from month in _months
        let ahead = month.Month * Tallies.Month
        where end + ahead + Tallies.Month <= demand.Days.Length
        let sold = demand.GetOutcome(end + ahead, end + ahead + Tallies.Month)
        where sold.IsObserved
        select new Outcome(
            estimate, estimate.GetPeriod(ahead, Tallies.Month, month.Distance), sold.Units, sold.Exposure);

    /// <param name="prior">The trust without evidence.</param>
    /// <param name="dates">The past dates, each with its age in days.</param>
    public static Trust Learn(Trust prior, IReadOnlyList<(int Age, List<Outcome> Outcomes)> dates) => new(distance =>
    {
        var shares = new double[Trust.Causes];
        prior.Fill(shares, distance);
        double[] priors = [.. shares];
        (double Weight, Outcome[] Outcomes)[] judged =
        [
            .. dates.Select(date => (
                Math.Pow(0.5, date.Age / HalfLifeDays),
                date.Outcomes.Where(one => one.Period.Distance == distance).ToArray())),
        ];
        for (var step = 0; step < Rounds * Trust.Causes; step++)
        {
            var cause = step % Trust.Causes;
            var (sum, weights) = (PriorDates * priors[cause], PriorDates);
            foreach (var (recency, outcomes) in judged)
            {
                var (share, information, size) = Judge(outcomes, shares, cause);
                var weight = recency * information / (information + HalfInformation)
                    * ((Cause)cause is Cause.Season or Cause.SeasonSeenOnce or Cause.Comeback
                        ? 1 + (StrongSeasonDates * Math.Min(1, size)) : 1);
                (sum, weights) = (sum + (weight * Math.Clamp(share, MinShare, MaxShare)), weights + weight);
            }

            shares[cause] = Math.Clamp(sum / weights, 0, Trust.GetMost((Cause)cause, distance));
        }

        return shares;
    });

    // Weighted least squares, with the variance of counts.
    private static (double Share, double Information, double Size) Judge(Outcome[] outcomes, double[] shares, int cause)
    {
        const double MinOrders = 0.2;
        double[] without = [.. shares], with = [.. shares];
        (without[cause], with[cause]) = (0, 1);
        var (agreement, information, sales) = (0.0, 0.0, 0.0);
        foreach (var (estimate, period, sold, days) in outcomes.Where(one => one.Estimate.Has((Cause)cause)))
        {
            var plain = days * estimate.GetRate(period, without);
            var effect = (days * estimate.GetRate(period, with)) - plain;
            var expected = plain + Math.Max(effect / 2, shares[cause] * effect);
            var variance = estimate.Dispersion * (expected + (MinOrders * estimate.Dispersion));
            agreement += effect * (sold - plain) / variance;
            information += effect * effect / variance;
            sales += expected * expected / variance;
        }

        return information > 0 ? (agreement / information, information, Math.Sqrt(information / sales)) : default;
    }

    /// <summary>What a product sold in a month after a past date.</summary>
    /// <param name="Estimate">What was known on that date.</param>
    /// <param name="Period">The month.</param>
    /// <param name="Sold">The units.</param>
    /// <param name="Days">The ordinary days that the month was worth.</param>
    internal readonly record struct Outcome(DemandEstimate Estimate, ComingDays Period, double Sold, double Days);
}
