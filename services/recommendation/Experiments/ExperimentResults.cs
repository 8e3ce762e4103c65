using Ecom.Algorithms.Evaluation;

namespace Ecom.Recommendation.Experiments;

/// <summary>The results of an experiment so far. They remain valid however often they are checked.</summary>
internal sealed record ExperimentResults
{
    private const double MismatchLevel = 0.001;

    public required string Experiment { get; init; }

    public required string State { get; init; }

    public required string Metric { get; init; }

    public required string StoppingRule { get; init; }

    /// <summary>
    /// The probability of visitor counts at least this uneven if assignment and logging work correctly.
    /// </summary>
    public required double SampleRatioPValue { get; init; }

    /// <summary>Whether the arms are not comparable. If true, find the cause and ignore the differences.</summary>
    public required bool SampleRatioMismatch { get; init; }

    public required IReadOnlyList<ArmResult> Arms { get; init; }

    /// <summary>The guard-rail violations, by arm and metric.</summary>
    public required IReadOnlyList<GuardRailViolation> BrokenGuardRails { get; init; }

    /// <summary>
    /// The conclusion from the data: running, mismatch, or the name of the better arm. It does not stop the experiment.
    /// </summary>
    public required string Verdict { get; init; }

    /// <summary>Computes the results from the arms' counters.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="counts">One entry per arm, in order.</param>
    public static ExperimentResults Compute(Experiment experiment, IReadOnlyList<ArmCounts> counts)
    {
        var plan = experiment.Plan;

        // Bonferroni correction: each arm other than the control is a separate comparison.
        var alpha = plan.Alpha / (plan.Arms.Count - 1);
        var (ratio, isMismatch) = CheckRatio(experiment, counts.Select(arm => arm.Visitors));
        var arms = counts.Select(arm => ArmResult.Create(plan, arm, counts[0], alpha)).ToArray();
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
}

/// <summary>A mean with its confidence interval. The bounds are null while there are too few visitors.</summary>
internal sealed record MetricInterval
{
    /// <summary>The mean per visitor: a share from 0 to 1, or revenue in minor units of the base currency.</summary>
    public required double Mean { get; init; }

    /// <summary>The lower bound of the confidence interval.</summary>
    public double? Low { get; init; }

    /// <summary>The upper bound of the confidence interval.</summary>
    public double? High { get; init; }

    public static MetricInterval From(ConfidenceInterval interval) => new()
    {
        Mean = interval.Mean,
        Low = double.IsFinite(interval.Low) ? interval.Low : null,
        High = double.IsFinite(interval.High) ? interval.High : null,
    };
}

/// <summary>
/// The difference of two means with its confidence interval. The bounds are null while there are too few visitors.
/// </summary>
internal sealed record MetricDifference
{
    /// <summary>The arm's mean minus the control's, in the metric's unit.</summary>
    public required double Difference { get; init; }

    /// <summary>The lower bound of the confidence interval.</summary>
    public double? Low { get; init; }

    /// <summary>The upper bound of the confidence interval.</summary>
    public double? High { get; init; }

    /// <summary>The always-valid p-value.</summary>
    public required double PValue { get; init; }

    public static MetricDifference From(SequentialDifference found) => new()
    {
        Difference = found.Difference,
        Low = double.IsFinite(found.Low) ? found.Low : null,
        High = double.IsFinite(found.High) ? found.High : null,
        PValue = found.PValue,
    };
}

/// <summary>A guard-rail that an arm violated.</summary>
internal sealed record GuardRailViolation
{
    public required string Arm { get; init; }

    public required string Metric { get; init; }

    /// <summary>The difference from the control.</summary>
    public required double Difference { get; init; }

    /// <summary>The deterioration that was allowed, in the metric's unit.</summary>
    public required double Tolerance { get; init; }
}

/// <summary>The results of one arm.</summary>
internal sealed record ArmResult
{
    public required string Arm { get; init; }

    /// <summary>The number of visitors assigned to the arm.</summary>
    public required long Visitors { get; init; }

    /// <summary>The number of visitors whose window has ended. Means and differences are computed over them.</summary>
    public required long MeasuredVisitors { get; init; }

    /// <summary>The number of recommendation responses served.</summary>
    public required long Answers { get; init; }

    /// <summary>The mean of each metric, with its confidence interval.</summary>
    public required IReadOnlyDictionary<string, MetricInterval> Means { get; init; }

    /// <summary>The difference from the control for each metric. It is zero for the control itself.</summary>
    public required IReadOnlyDictionary<string, MetricDifference> Differences { get; init; }

    public static ArmResult Create(ExperimentPlan plan, ArmCounts arm, ArmCounts control, double alpha) => new()
    {
        Arm = plan.Arms[arm.Arm].Name,
        Visitors = arm.Visitors,
        MeasuredVisitors = arm.Measured,
        Answers = arm.Answers,
        Means = VisitorMetrics.Names.ToDictionary(
            metric => metric,
            metric => MetricInterval.From(
                SequentialTest.MeanInterval(arm.Sample(metric), alpha, Math.Max(1, plan.PlannedVisitors / 2.0)))),
        Differences = VisitorMetrics.Names.ToDictionary(
            metric => metric,
            metric => arm.Arm == control.Arm
                ? new MetricDifference { Difference = 0, Low = 0, High = 0, PValue = 1 }
                : MetricDifference.From(SequentialTest.DifferenceInterval(
                    control.Sample(metric), arm.Sample(metric), alpha, plan.PlannedVisitors))),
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
