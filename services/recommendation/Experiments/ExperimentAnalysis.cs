using Ecom.Algorithms.Evaluation;

namespace Ecom.Recommendation.Experiments;

/// <summary>Compares the arms of an experiment with its control.</summary>
internal static class ExperimentAnalysis
{
    private const double MismatchLevel = 0.001;

    /// <summary>Computes the results from the arms' counters.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="counts">One entry per arm, in order.</param>
    public static ExperimentResults Compute(Experiment experiment, IReadOnlyList<ArmCounts> counts)
    {
        var plan = experiment.Plan;

        // Bonferroni correction: each arm other than the control is a separate comparison.
        var alpha = plan.Alpha / (plan.Arms.Count - 1);
        var (ratio, isMismatch) = CheckRatio(experiment, counts.Select(arm => arm.Visitors));
        var arms = counts.Select(arm => Compare(plan, arm, counts[0], alpha)).ToArray();
        var best = arms.Skip(1)
            .Where(arm => arm.Differences[plan.Metric].Low > 0 && !experiment.StoppedArms.Contains(arm.Arm))
            .MaxBy(arm => arm.Differences[plan.Metric].Difference);
        var controlWins = arms.Skip(1).All(arm => arm.Differences[plan.Metric].High < 0);
        return new ExperimentResults
        {
            Experiment = experiment.Name,
            State = experiment.State,
            Metric = plan.Metric,
            StoppingRule = $"Stop when the interval of an arm's difference to {arms[0].Arm} excludes zero. The "
                + "interval is always valid, so checking early or often keeps the overall error rate at "
                + $"{plan.Alpha:0.###}.",
            SampleRatioPValue = ratio,
            SampleRatioMismatch = isMismatch,
            Arms = arms,
            BrokenGuardRails = [.. FindViolations(experiment, counts)],
            Verdict = isMismatch ? "mismatch" : best?.Arm ?? (controlWins ? arms[0].Arm : "running"),
        };
    }

    /// <summary>Tests whether the arms received their planned shares of visitors.</summary>
    public static (double PValue, bool IsMismatch) CheckRatio(Experiment experiment, IEnumerable<long> visitors)
    {
        var ratio = SampleRatio.PValue([.. visitors], [.. experiment.Plan.Arms.Select(arm => arm.Weight)]);

        // A stopped arm receives no more visitors, so its share is meaningless.
        return (ratio, experiment.StoppedArms.Count == 0 && ratio < MismatchLevel);
    }

    /// <summary>
    /// Returns the guard-rails on which an arm is significantly worse than the control by more than the tolerance.
    /// </summary>
    private static IEnumerable<GuardRailViolation> FindViolations(
        Experiment experiment, IReadOnlyList<ArmCounts> counts)
    {
        var plan = experiment.Plan;
        var alpha = plan.Alpha / Math.Max(1, plan.GuardRails.Count * (plan.Arms.Count - 1));
        foreach (var rail in plan.GuardRails)
        {
            foreach (var (index, arm) in counts.Index().Skip(1))
            {
                var found = SequentialTest.DifferenceInterval(
                    counts[0].Sample(rail.Metric), arm.Sample(rail.Metric), alpha, plan.PlannedVisitors);
                if (rail.HigherIsWorse ? found.Low > rail.Tolerance : found.High < -rail.Tolerance)
                {
                    yield return new GuardRailViolation
                    {
                        Arm = plan.Arms[index].Name,
                        Metric = rail.Metric,
                        Difference = found.Difference,
                        Tolerance = rail.Tolerance,
                    };
                }
            }
        }
    }

    private static ArmResult Compare(ExperimentPlan plan, ArmCounts arm, ArmCounts control, double alpha) => new()
    {
        Arm = plan.Arms[arm.Arm].Name,
        Visitors = arm.Visitors,
        MeasuredVisitors = arm.Measured,
        Answers = arm.Answers,
        Means = VisitorMetrics.Names.ToDictionary(
            metric => metric,
            metric => ToInterval(
                SequentialTest.MeanInterval(arm.Sample(metric), alpha, Math.Max(1, plan.PlannedVisitors / 2.0)))),
        Differences = VisitorMetrics.Names.ToDictionary(
            metric => metric,
            metric => arm.Arm == control.Arm
                ? new MetricDifference { Difference = 0, Low = 0, High = 0, PValue = 1 }
                : ToDifference(SequentialTest.DifferenceInterval(
                    control.Sample(metric), arm.Sample(metric), alpha, plan.PlannedVisitors))),
    };

    private static MetricInterval ToInterval(ConfidenceInterval interval) => new()
    {
        Mean = interval.Mean,
        Low = double.IsFinite(interval.Low) ? interval.Low : null,
        High = double.IsFinite(interval.High) ? interval.High : null,
    };

    private static MetricDifference ToDifference(SequentialDifference found) => new()
    {
        Difference = found.Difference,
        Low = double.IsFinite(found.Low) ? found.Low : null,
        High = double.IsFinite(found.High) ? found.High : null,
        PValue = found.PValue,
    };
}

/// <summary>The counters of an experiment arm.</summary>
internal sealed record ArmCounts
{
    public required int Arm { get; init; }

    /// <summary>The number of visitors who received a response.</summary>
    public required long Visitors { get; init; }

    /// <summary>
    /// The number of visitors whose window has ended. Only they are compared, because their outcomes are final.
    /// </summary>
    public required long Measured { get; init; }

    public required long Clicked { get; init; }

    public required long Carted { get; init; }

    public required long Bought { get; init; }

    /// <summary>The revenue in minor units of the base currency.</summary>
    public required double Revenue { get; init; }

    public required double RevenueSquared { get; init; }

    public required long Answers { get; init; }

    public required long Empty { get; init; }

    public required long Slow { get; init; }

    public required long Degraded { get; init; }

    /// <summary>Returns the sample for a per-visitor metric or a share of responses.</summary>
    public ArmSample Sample(string metric) => metric switch
    {
        "click" => ArmSample.FromSums(Measured, Clicked, Clicked),
        "cart" => ArmSample.FromSums(Measured, Carted, Carted),
        "buy" => ArmSample.FromSums(Measured, Bought, Bought),
        "revenue" => ArmSample.FromSums(Measured, Revenue, RevenueSquared),
        "emptyShare" => ArmSample.FromSums(Answers, Empty, Empty),
        "slowShare" => ArmSample.FromSums(Answers, Slow, Slow),
        "degradedShare" => ArmSample.FromSums(Answers, Degraded, Degraded),
        _ => throw new ArgumentOutOfRangeException(nameof(metric), metric, "No such metric."),
    };
}
