namespace Ecom.Algorithms.Evaluation;

/// <summary>One logged decision, with its probability under the evaluated policy.</summary>
/// <param name="Reward">The outcome.</param>
/// <param name="Logged">The probability, in (0, 1], with which the logging policy took the action.</param>
/// <param name="Target">The probability, in [0, 1], with which the evaluated policy takes it.</param>
public readonly record struct LoggedDecision(double Reward, double Logged, double Target);

/// <summary>A policy's mean reward per decision, estimated from another policy's log.</summary>
/// <param name="Ips">Inverse propensity scoring, which is unbiased but has high variance.</param>
/// <param name="Snips">Self-normalised IPS, which is slightly biased but has lower variance.</param>
/// <param name="Logged">The mean reward of the logging policy.</param>
/// <param name="StandardError">The standard error of <see cref="Snips"/>.</param>
/// <param name="EffectiveSize">The effective sample size: (Σw)² / Σw².</param>
/// <param name="MeanWeight">The mean importance weight; 1 when the log fully covers the evaluated policy.</param>
public readonly record struct OffPolicyEstimate(
    double Ips,
    double Snips,
    double Logged,
    double StandardError,
    double EffectiveSize,
    double MeanWeight);

/// <summary>Evaluates a policy offline, on the log of another policy.</summary>
/// <remarks>
/// Sources: IPS: Horvitz, Thompson, "A generalization of sampling without replacement", 1952; SNIPS: Swaminathan,
/// Joachims, "The self-normalized estimator for counterfactual learning", NIPS 2015, its standard error by the delta
/// method; effective size: Kong, 1992. O(decisions), deterministic.
/// </remarks>
public static class OffPolicy
{
    /// <summary>All estimates in one pass.</summary>
    /// <param name="decisions">The log; empty gives zeros.</param>
    /// <param name="largestWeight">
    /// The cap on importance weights, which trades a little bias for lower variance. Default none.
    /// </param>
    /// <exception cref="ArgumentException">A logged probability is not in (0, 1], a target one not in [0,
    /// 1].</exception>
    public static OffPolicyEstimate Estimate(
        ReadOnlySpan<LoggedDecision> decisions, double largestWeight = double.PositiveInfinity)
    {
        if (decisions.IsEmpty)
        {
            return default;
        }

        double weights = 0, squares = 0, earned = 0, logged = 0;
        foreach (var decision in decisions)
        {
            var weight = Weight(decision, largestWeight);
            weights += weight;
            squares += weight * weight;
            earned += weight * decision.Reward;
            logged += decision.Reward;
        }

        var snips = weights > 0 ? earned / weights : 0;
        var deviations = 0.0;
        foreach (var decision in decisions)
        {
            var weight = Weight(decision, largestWeight);
            deviations += weight * weight * (decision.Reward - snips) * (decision.Reward - snips);
        }

        return new OffPolicyEstimate(
            Ips: earned / decisions.Length,
            Snips: snips,
            Logged: logged / decisions.Length,
            StandardError: weights > 0 ? Math.Sqrt(deviations) / weights : 0,
            EffectiveSize: squares > 0 ? weights * weights / squares : 0,
            MeanWeight: weights / decisions.Length);
    }

    private static double Weight(LoggedDecision decision, double largest)
    {
        if (!(decision.Logged is > 0 and <= 1) || !(decision.Target is >= 0 and <= 1))
        {
            throw new ArgumentException($"Probabilities out of range: {decision}.", nameof(decision));
        }

        return Math.Min(largest, decision.Target / decision.Logged);
    }
}
