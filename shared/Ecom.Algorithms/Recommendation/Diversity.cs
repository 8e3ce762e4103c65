using System.Numerics.Tensors;

namespace Ecom.Algorithms.Recommendation;

/// <summary>Re-ranks a visitor's candidates to reduce popularity bias and redundancy.</summary>
/// <remarks>
/// <para>
/// Positions are filled greedily by utility: relevance, plus a group reward that decays with each product already
/// chosen from that group, minus the similarity to the most similar chosen product. Group rewards: Santos, Macdonald,
/// Ounis, "Exploiting query reformulations for web search result diversification" (xQuAD), WWW 2010, with popular and
/// other products as the groups, as in Abdollahpouri, Burke, Mobasher, "Managing popularity bias in recommender systems
/// with personalized re-ranking", FLAIRS 2019. Similarity: Carbonell, Goldstein, "The use of MMR", SIGIR 1998.
/// </para>
/// <para>
/// Reward and penalty are measured in standard deviations of the candidates' relevance, so a strength means the same
/// for every model. The first position is always the most relevant candidate.
/// </para>
/// <para>
/// O(positions × candidates) per list. Deterministic; the earlier candidate wins a tie.
/// </para>
/// </remarks>
public struct Diversity
{
    /// <summary>The default strength, chosen on validation data, which costs almost no relevance.</summary>
    public const double DefaultStrength = 0.5;

    /// <summary>The number of top candidates to re-rank. Later ones are rarely relevant.</summary>
    public const int Pool = 100;

    /// <summary>Popular products are the smallest set that accounts for this share of total popularity.</summary>
    public const double PopularShare = 0.7;

    // At full strength, in standard deviations; the ratio of the two was chosen on validation data.
    private const float Reward = 4;
    private const float SimilarityPenalty = 1;
    private const float RewardDecay = 0.9f;

    private readonly float _similarityPenalty;
    private float _popularReward;
    private float _longTailReward;

    /// <summary>Begins a list.</summary>
    /// <param name="strength">0 (the order stays) to 1.</param>
    /// <param name="deviation">
    /// Standard deviation of the candidates' relevance: see <see cref="ComputeDeviation"/>.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">The strength is not within 0 to 1.</exception>
    public Diversity(double strength, float deviation)
    {
        if (!(strength is >= 0 and <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(strength), strength, "Must be 0 to 1.");
        }

        var scale = (float)strength * deviation;
        _similarityPenalty = scale * SimilarityPenalty;
        _popularReward = _longTailReward = scale * Reward;
    }

    /// <summary>Returns a candidate's utility at the next position.</summary>
    /// <param name="relevance">Higher is better.</param>
    /// <param name="isPopular">Whether it is one of the few most popular products.</param>
    /// <param name="similarity">The similarity to the most similar product already chosen, 0 to 1.</param>
    public readonly float Utility(float relevance, bool isPopular, float similarity) =>
        relevance + (isPopular ? _popularReward : _longTailReward) - (_similarityPenalty * similarity);

    /// <summary>Records that a product was chosen for the next position.</summary>
    public void Take(bool isPopular)
    {
        if (isPopular)
        {
            _popularReward *= RewardDecay;
        }
        else
        {
            _longTailReward *= RewardDecay;
        }
    }

    /// <summary>Standard deviation, 0 for none.</summary>
    public static float ComputeDeviation(ReadOnlySpan<float> relevance) =>
        relevance.IsEmpty ? 0 : TensorPrimitives.StdDev(relevance);

    /// <summary>Which products are popular.</summary>
    /// <param name="popularity">Each product's popularity, at least 0.</param>
    /// <returns>One flag per product. Ties at the cutoff go to the earlier product.</returns>
    public static bool[] FindPopular(ReadOnlySpan<float> popularity)
    {
        var order = new int[popularity.Length];
        var keys = new float[popularity.Length];
        var total = 0.0;
        for (var item = 0; item < popularity.Length; item++)
        {
            (order[item], keys[item]) = (item, -popularity[item]);
            total += popularity[item];
        }

        MemoryExtensions.Sort(keys.AsSpan(), order.AsSpan(), (left, right) => left.CompareTo(right));
        var popular = new bool[popularity.Length];
        var held = 0.0;
        for (var place = 0; place < order.Length && held < PopularShare * total; place++)
        {
            popular[order[place]] = true;
            held += popularity[order[place]];
        }

        return popular;
    }

    /// <summary>The best of some candidates, re-ranked.</summary>
    /// <param name="candidates">Best first.</param>
    /// <param name="isPopular">One entry per item of the catalogue.</param>
    /// <param name="strength">0 to 1.</param>
    /// <param name="count">Maximum number.</param>
    /// <param name="similarity">Returns the similarity of two items, 0 to 1; null if it is unknown.</param>
    /// <returns>Items, best first.</returns>
    public static int[] Rank(
        ReadOnlySpan<ScoredItem> candidates,
        ReadOnlySpan<bool> isPopular,
        double strength,
        int count,
        Func<int, int, float>? similarity = null)
    {
        var relevance = new float[candidates.Length];
        for (var at = 0; at < candidates.Length; at++)
        {
            relevance[at] = candidates[at].Score;
        }

        var diversity = new Diversity(strength, ComputeDeviation(relevance));
        var closest = new float[candidates.Length];
        var isTaken = new bool[candidates.Length];
        var chosen = new int[Math.Min(count, candidates.Length)];
        for (var position = 0; position < chosen.Length; position++)
        {
            var (best, max) = (-1, float.NegativeInfinity);
            for (var at = 0; at < candidates.Length; at++)
            {
                var utility = diversity.Utility(relevance[at], isPopular[candidates[at].Item], closest[at]);
                if (!isTaken[at] && utility > max)
                {
                    (best, max) = (at, utility);
                }
            }

            var item = candidates[best].Item;
            isTaken[best] = true;
            chosen[position] = item;
            diversity.Take(isPopular[item]);
            for (var at = 0; similarity is not null && at < candidates.Length; at++)
            {
                closest[at] = Math.Max(closest[at], similarity(candidates[at].Item, item));
            }
        }

        return chosen;
    }
}
