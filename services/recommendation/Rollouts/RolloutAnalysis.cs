using static System.FormattableString;

namespace Ecom.Recommendation.Rollouts;

/// <summary>Decides a rollout with a sequential probability ratio test on the visitors who click.</summary>
/// <remarks>
/// If both versions are equally good, a visitor who clicks for the first time belongs to the new version with a
/// probability of exactly its share, whatever the click rate is and however late clicks arrive. By Ville's inequality,
/// the error rates hold however often the test is read. Sources: Wald, "Sequential tests of statistical hypotheses",
/// 1945; Lindon, Malek, "Anytime-valid inference for multinomial count data", NeurIPS 2022.
/// </remarks>
internal static class RolloutAnalysis
{
    /// <summary>The maximum probability that a version with the loss to detect passes the test.</summary>
    public const double FalsePassRate = 0.05;

    // Only half of the stated rate is used, because visitors are not quite independent.
    private const double RollbackRatio = 2 / Rollout.MaxFalseAlarmRate;

    // The 80% quantile of the normal distribution.
    private const double PowerQuantile = 0.8416;

    // Traffic varies with the time of day, so it is not extrapolated from less than this.
    private const int MinHoursToGiveUp = 24;

    // The multiple of the maximum duration for which a version that looks worse is tested.
    private const int MaxExtension = 3;

    /// <summary>Returns how a running rollout ends, or null if it continues.</summary>
    public static (string State, string Verdict)? Decide(Rollout rollout, DateTimeOffset now, bool isServed = true)
    {
        // Mixing in a much larger loss stops a broken version after a few dozen clicks.
        var ratio = GetLikelihoodRatio(rollout, rollout.LossToDetect);
        if ((ratio + GetLikelihoodRatio(rollout, (1 + rollout.LossToDetect) / 2)) / 2 >= RollbackRatio)
        {
            return (RolloutStates.RolledBack, $"The new version is significantly worse: {Compare(rollout)}.");
        }

        // A version whose model or lists are unavailable must not become the only one.
        var hours = (now - rollout.StartedAt!.Value).TotalHours;
        if (!isServed)
        {
            return hours >= MinHoursToGiveUp + (rollout.Visitors == 0 ? 0 : MaxExtension * rollout.MaxHours)
                ? (RolloutStates.RolledBack, "The version could not be served. See the recommendation service's log.")
                : null;
        }

        if (ratio <= FalsePassRate)
        {
            return (RolloutStates.Completed,
                Invariant($"A loss of {rollout.LossToDetect:0.#%} or more is ruled out: {Compare(rollout)}."));
        }

        var clicked = rollout.Clicked + rollout.PreviousClicked;
        var required = GetRequiredClicked(rollout.Share, rollout.LossToDetect);

        // A version that looks worse keeps being tested, even if traffic is low or its time is up.
        var isFutile = hours >= MinHoursToGiveUp && ratio <= 1 && clicked * rollout.MaxHours / hours < required / 4.0;
        if (hours < rollout.MaxHours * (ratio > 1 ? MaxExtension : 1) && !isFutile)
        {
            return null;
        }

        var cause = clicked < required
            ? Invariant($"There was too little traffic to tell: {clicked:N0} of the required {required:N0} visitors ")
                + Invariant($"clicked in {hours:N0} h")
            : Invariant($"The test was undecided after {hours:N0} h: {Compare(rollout)}");
        return (RolloutStates.Completed, $"{cause}. The offline evaluation decides.");
    }

    /// <summary>Returns the number of clicking visitors with which a loss is detected in 80% of rollouts.</summary>
    public static long GetRequiredClicked(double share, double loss)
    {
        // The log-likelihood ratio is a random walk. This solves n * mean - sqrt(n) * spread = threshold.
        var (keptByVersion, keptOverall) = (1 - loss, 1 - (share * loss));
        var clickShare = share * keptByVersion / keptOverall;
        var mean = (clickShare * Math.Log(keptByVersion)) - Math.Log(keptOverall);
        var spread = -PowerQuantile * Math.Log(keptByVersion) * Math.Sqrt(clickShare * (1 - clickShare));
        var threshold = Math.Log(2 * RollbackRatio);
        var discriminant = (spread * spread) + (4 * mean * threshold);
        var root = (spread + Math.Sqrt(discriminant)) / (2 * mean);
        return (long)Math.Ceiling(root * root);
    }

    // How much more likely the clicks are with this loss than without any.
    private static double GetLikelihoodRatio(Rollout rollout, double loss)
    {
        var (keptByVersion, keptOverall) = (1 - loss, 1 - (rollout.Share * loss));
        var allClicked = rollout.Clicked + rollout.PreviousClicked;
        return Math.Exp((rollout.Clicked * Math.Log(keptByVersion)) - (allClicked * Math.Log(keptOverall)));
    }

    private static string Compare(Rollout one) =>
        Invariant($"{one.ClickRate ?? 0:0.0%} of {one.Visitors:N0} visitors clicked with version {one.Version}, and ")
        + Invariant($"{one.PreviousClickRate ?? 0:0.0%} of {one.PreviousVisitors:N0} ")
        + Invariant($"with version {one.PreviousVersion}");
}
