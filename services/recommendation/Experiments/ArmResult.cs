using Ecom.Algorithms.Evaluation;

namespace Ecom.Recommendation.Experiments;

/// <summary>One arm's numbers.</summary>
internal sealed record ArmResult
{
    public required string Arm { get; init; }

    /// <summary>The number of visitors assigned to the arm.</summary>
    public required long Visitors { get; init; }

    /// <summary>Visitors whose window is over; means and differences are theirs.</summary>
    public required long MeasuredVisitors { get; init; }

    /// <summary>The number of recommendation responses served.</summary>
    public required long Answers { get; init; }

    /// <summary>Mean of each metric with its interval.</summary>
    public required IReadOnlyDictionary<string, MetricInterval> Means { get; init; }

    /// <summary>Difference to the control; of the control itself zero.</summary>
    public required IReadOnlyDictionary<string, MetricDifference> Differences { get; init; }

    public static ArmResult Of(ExperimentPlan plan, ArmCounts arm, ArmCounts control, double alpha) => new()
    {
        Arm = plan.Arms[arm.Arm].Name,
        Visitors = arm.Visitors,
        MeasuredVisitors = arm.Measured,
        Answers = arm.Answers,
        Means = VisitorMetrics.Names.ToDictionary(
            metric => metric,
            metric => MetricInterval.Of(
                SequentialTest.OfMean(arm.Sample(metric), alpha, Math.Max(1, plan.PlannedVisitors / 2.0)))),
        Differences = VisitorMetrics.Names.ToDictionary(
            metric => metric,
            metric => arm.Arm == control.Arm
                ? new MetricDifference { Difference = 0, Low = 0, High = 0, PValue = 1 }
                : MetricDifference.Of(SequentialTest.OfDifference(
                    control.Sample(metric), arm.Sample(metric), alpha, plan.PlannedVisitors))),
    };
}
