using Ecom.Algorithms.Recommendation;

namespace Ecom.Training.Deep;

/// <summary>Describes a network for neural collaborative filtering.</summary>
/// <remarks>
/// <para>
/// Source: He et al., WWW 2017 (NeuMF, log loss on sampled negatives). The user vector is built from the history's
/// items, excluding the target item (Xue et al., TOIS 2019), so no user ids are needed.
/// </para>
/// <para>
/// Cost of an epoch: O(entries · (1 + negatives) · factors²). Deterministic for a seed.
/// </para>
/// </remarks>
internal sealed record NeuralCollaborativeFilteringOptions : NetworkOptions
{
    /// <summary>
    /// The length of each half of an embedding, at least 1. The two layers have twice and once as many units. Default
    /// 32.
    /// </summary>
    public int Factors { get; init; } = 32;

    /// <summary>The number of negative samples per history item, at least 1. Default 4.</summary>
    public int Negatives { get; init; } = 4;

    public override Network CreateNetwork(Interactions data) => new NeuralFactorsNetwork(data, this);

    public override void Validate()
    {
        base.Validate();
        ArgumentOutOfRangeException.ThrowIfLessThan(Factors, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Negatives, 1);
    }
}
