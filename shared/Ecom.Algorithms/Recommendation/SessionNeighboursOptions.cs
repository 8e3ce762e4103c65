namespace Ecom.Algorithms.Recommendation;

/// <summary>Settings of <see cref="SessionNeighbours"/>.</summary>
public sealed record SessionNeighboursOptions
{
    /// <summary>The number of nearest sessions, at least 1. Default 500.</summary>
    public int Neighbours { get; init; } = 500;

    /// <summary>Newest sessions looked at for each item of the history, at least 1. Default 1,000.</summary>
    public int SampleSize { get; init; } = 1_000;

    /// <summary>
    /// The number of history positions over which an item's weight decays to 1/e; greater than 0. Infinity disables
    /// decay. Default 3.
    /// </summary>
    public float HistoryDecay { get; init; } = 3;

    /// <summary>
    /// The distance from the shared item at which a neighbour session's item counts 1/e; greater than 0. Infinity
    /// disables decay. Default 3.
    /// </summary>
    public float SpreadDecay { get; init; } = 3;

    /// <summary>
    /// The exponent of the session length that divides its similarity; 0.5 gives a cosine. Default 0.5.
    /// </summary>
    public float LengthPower { get; init; } = 0.5f;

    /// <summary>Power of the inverse document frequency of a shared item, at least 0. Default 1.</summary>
    public float MatchRarity { get; init; } = 1;

    /// <summary>Power of the inverse document frequency of a proposed item, at least 0. Default 0.5.</summary>
    public float ItemRarity { get; init; } = 0.5f;
}
