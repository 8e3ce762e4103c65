namespace Ecom.Api.Recommendation;

/// <summary>The results of an experiment so far. They remain valid however often they are checked.</summary>
public sealed record ExperimentResults
{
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
}

/// <summary>The results of one arm.</summary>
public sealed record ArmResult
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
}

/// <summary>A mean with its confidence interval. The bounds are null while there are too few visitors.</summary>
public sealed record MetricInterval
{
    /// <summary>The mean per visitor: a share from 0 to 1, or revenue in minor units of the base currency.</summary>
    public required double Mean { get; init; }

    /// <summary>The lower bound of the confidence interval.</summary>
    public double? Low { get; init; }

    /// <summary>The upper bound of the confidence interval.</summary>
    public double? High { get; init; }
}

/// <summary>
/// The difference of two means with its confidence interval. The bounds are null while there are too few visitors.
/// </summary>
public sealed record MetricDifference
{
    /// <summary>The arm's mean minus the control's, in the metric's unit.</summary>
    public required double Difference { get; init; }

    /// <summary>The lower bound of the confidence interval.</summary>
    public double? Low { get; init; }

    /// <summary>The upper bound of the confidence interval.</summary>
    public double? High { get; init; }

    /// <summary>The always-valid p-value.</summary>
    public required double PValue { get; init; }
}

/// <summary>A guard-rail that an arm violated.</summary>
public sealed record GuardRailViolation
{
    public required string Arm { get; init; }

    public required string Metric { get; init; }

    /// <summary>The difference from the control.</summary>
    public required double Difference { get; init; }

    /// <summary>The deterioration that was allowed, in the metric's unit.</summary>
    public required double Tolerance { get; init; }
}

/// <summary>The extra sales of all variants of an experiment together, compared with its control.</summary>
public sealed record ExperimentUplift
{
    public required string Name { get; init; }

    /// <summary>Whether it is the standing control group, which includes the effect of experiments.</summary>
    public required bool IsControlGroup { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    public required DateTimeOffset? StoppedAt { get; init; }

    /// <summary>The name of the first arm.</summary>
    public required string ControlArm { get; init; }

    /// <summary>The number of measured visitors of the variants.</summary>
    public required long Treated { get; init; }

    /// <summary>The number of measured visitors of the control.</summary>
    public required long Control { get; init; }

    /// <summary>The extra sales in minor units of the base currency, or null if there is a note.</summary>
    public required long? Amount { get; init; }

    /// <summary>The lower bound of the amount's always-valid 95% confidence interval.</summary>
    public required long? Low { get; init; }

    /// <summary>The upper bound of the interval.</summary>
    public required long? High { get; init; }

    /// <summary>Why the arms were not compared, or null if they were.</summary>
    public required string? Note { get; init; }
}
