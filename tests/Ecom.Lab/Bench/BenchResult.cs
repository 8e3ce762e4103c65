namespace Ecom.Lab.Bench;

/// <summary>The result of a benchmark, as it is serialized to JSON.</summary>
internal sealed record BenchResult
{
    public required string Bench { get; init; }

    public required IReadOnlyDictionary<string, double> Metrics { get; init; }

    /// <summary>The reference measurements of a trivial task on the same machine in the same run.</summary>
    public required IReadOnlyDictionary<string, double> Yardstick { get; init; }

    /// <summary>Main figure divided by the reference.</summary>
    public required double Ratio { get; init; }

    /// <summary>The measurements by process name and metric name; empty if none were taken.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, double>> Processes { get; init; } =
        new Dictionary<string, IReadOnlyDictionary<string, double>>();

    /// <summary>The targets by metric name.</summary>
    public IReadOnlyDictionary<string, BenchTarget> Targets { get; init; } = new Dictionary<string, BenchTarget>();

    /// <summary>Caveats for the reader, such as that the system fell behind.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];
}

/// <summary>A required threshold and a more ambitious goal.</summary>
/// <param name="Bar">The required value, equal to the best comparable product.</param>
/// <param name="Goal">The goal, better than every comparable product.</param>
/// <param name="AtLeast">Whether higher values are better.</param>
internal sealed record BenchTarget(double Bar, double Goal, bool AtLeast)
{
    public bool Meets(double value) => AtLeast ? value >= Bar : value <= Bar;

    public bool Reaches(double value) => AtLeast ? value >= Goal : value <= Goal;
}
