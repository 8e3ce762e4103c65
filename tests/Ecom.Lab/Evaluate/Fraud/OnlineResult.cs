namespace Ecom.Lab.Evaluate.Fraud;

/// <summary>How the vectors from Redis compare with those of the replay.</summary>
internal sealed record OnlineResult
{
    public int Compared { get; init; }

    /// <summary>Vectors of which any bit differs.</summary>
    public int Differing { get; init; }

    public int DifferingScores { get; init; }

    public int Groups { get; init; }
}
