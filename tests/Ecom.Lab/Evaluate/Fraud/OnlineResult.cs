namespace Ecom.Lab.Evaluate.Fraud;

/// <summary>The result of comparing the vectors from Redis with those of the in-memory replay.</summary>
internal sealed record OnlineResult
{
    public int Compared { get; init; }

    /// <summary>The number of vectors that differ in any bit.</summary>
    public int Differing { get; init; }

    public int DifferingScores { get; init; }

    public int Groups { get; init; }
}
