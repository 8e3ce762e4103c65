namespace Ecom.Algorithms.Recommendation;

/// <summary>The cost of a fit, estimated from the shape of its data.</summary>
/// <param name="Operations">
/// The number of floating-point operations in a large matrix product that takes as long as the fit on one core.
/// Memory-bound work counts several times.
/// </param>
/// <param name="Bytes">Memory at the peak, in addition to the data.</param>
public sealed record TrainingCost(double Operations, long Bytes)
{
    /// <summary>
    /// The operations per second of one reference core, as measured by <see cref="Numerics.MatrixBenchmark"/>. Budgets
    /// are expressed in seconds of this core, so they are machine-independent.
    /// </summary>
    public const double ReferenceSpeed = 70e9;

    /// <summary>Time on one core of the reference machine.</summary>
    public TimeSpan ReferenceTime => TimeAt(ReferenceSpeed);

    /// <summary>Time on one core.</summary>
    /// <param name="operationsPerSecond">
    /// Speed of the core as <see cref="Numerics.MatrixBenchmark"/> measures it.
    /// </param>
    public TimeSpan TimeAt(double operationsPerSecond) =>
        TimeSpan.FromSeconds(Math.Min(Operations / operationsPerSecond, 1e9));

    /// <summary>Creates a cost from seconds on one reference core.</summary>
    internal static TrainingCost FromSeconds(double seconds, double bytes) =>
        new(seconds * ReferenceSpeed, (long)Math.Min(bytes, long.MaxValue / 2));

    /// <summary>Returns the cost of running both in sequence while the first stays in memory.</summary>
    public TrainingCost Add(TrainingCost other)
    {
        return new TrainingCost(Operations + other.Operations, Bytes + other.Bytes);
    }
}

/// <summary>The estimated training cost of a model.</summary>
/// <param name="Model">Name of the method or trainer.</param>
/// <param name="Cost">The estimated cost.</param>
public sealed record ModelCost(string Model, TrainingCost Cost);
