namespace Ecom.Console.Recommendations;

/// <summary>An experiment with its state: draft, running or stopped.</summary>
public sealed record Experiment(
    string Name,
    string State,
    ExperimentPlan Plan,
    string[] StoppedArms,
    string? Winner,
    DateTimeOffset? StartedAt,
    DateTimeOffset? StoppedAt);

/// <summary>What an experiment compares. The first arm is the control. Forms edit a copy.</summary>
public sealed record ExperimentPlan
{
    public string Placement { get; set; } = "";

    public string Owner { get; set; } = "";

    public string? Hypothesis { get; set; }

    public string Metric { get; set; } = "click";

    public double Share { get; set; } = 1;

    public double WindowHours { get; set; } = 24;

    public double Alpha { get; set; } = 0.05;

    public int PlannedVisitors { get; set; } = 10_000;

    public List<ArmPlan> Arms { get; init; } = [];

    public List<GuardRail> GuardRails { get; init; } = [];

    public ExperimentPlan Copy() => this with
    {
        Arms = [.. Arms.Select(arm => arm with { Settings = arm.Settings is { } own ? own with { } : null })],
        GuardRails = [.. GuardRails.Select(rail => rail with { })],
    };
}

/// <summary>One way to fill the placement. Without settings or rules, it uses those of the placement.</summary>
public sealed record ArmPlan
{
    public string Name { get; set; } = "";

    public double Weight { get; set; } = 1;

    public PlacementSettings? Settings { get; set; }

    public long[]? Rules { get; set; }
}

/// <summary>A metric that may be worse than in the control by at most the tolerance.</summary>
public sealed record GuardRail
{
    public string Metric { get; set; } = "buy";

    public double Tolerance { get; set; }
}

/// <summary>The results so far. The verdict is "running", "mismatch" or the name of the best arm.</summary>
public sealed record ExperimentResults(string Metric, string Verdict, bool SampleRatioMismatch, ArmResult[] Arms)
{
    public ArmResult? Best => Array.Find(Arms, arm => arm.Arm == Verdict);
}

public sealed record ArmResult(
    string Arm,
    long Visitors,
    long MeasuredVisitors,
    Dictionary<string, MetricMean> Means,
    Dictionary<string, MetricDifference> Differences);

public sealed record MetricMean(double Mean);

/// <summary>An arm's mean minus the control's. The bounds are null while there are too few visitors.</summary>
public sealed record MetricDifference(double Difference, double? Low, double? High);
