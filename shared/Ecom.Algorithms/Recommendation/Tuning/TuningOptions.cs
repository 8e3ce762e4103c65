namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>Settings of <see cref="RecommenderTuning"/>.</summary>
public sealed record TuningOptions
{
    /// <summary>
    /// Work for the search, as time of one core of the reference machine (<see cref="TrainingCost"/>); the methods
    /// share it. It decides what is tried, whatever the machine. Default 5 minutes.
    /// </summary>
    public TimeSpan Budget { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Called before each fit; true cuts the search short, which is reported: then the same data and seed may give
    /// another model. For callers with a clock, on a machine far slower than the work predicted. Default null: never.
    /// </summary>
    public Func<bool>? Brake { get; init; }

    /// <summary>Held-out users on whom settings are judged. Default 2,000.</summary>
    public int MostUsers { get; init; } = 2_000;

    /// <summary>Held-out users on whom the weights of the blend are learnt. Default 6,000.</summary>
    public int MostBlendUsers { get; init; } = 6_000;

    /// <summary>Methods that would need more memory are left out. Default 1.5 GiB.</summary>
    public long MostBytes { get; init; } = 3L << 29;

    /// <summary>Seed of whatever is random. Default 1.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>Threads. Default all cores.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;
}
