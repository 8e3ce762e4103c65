using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Serving;

/// <summary>
/// Ranks candidates by relevance, diversity and rotation. After the rules are applied, it gives some positions to
/// random candidates.
/// </summary>
internal static class Selection
{
    /// <summary>
    /// The number of random catalogue products that a request adds as candidates if the placement explores.
    /// </summary>
    public const int Explored = 20;

    /// <summary>Ranks the candidates deterministically.</summary>
    /// <param name="candidates">The candidates. Those that get ranked are marked.</param>
    /// <param name="placement">Provides the strength of diversity and rotation.</param>
    /// <param name="shown">The number of products in the response. Only these are diversified.</param>
    /// <param name="places">Receives the indexes of the best candidates, best first.</param>
    /// <returns>The number of candidates ranked.</returns>
    public static int Rank(Span<Candidate> candidates, Placement placement, int shown, Span<int> places)
    {
        var isDiverse = placement.Diversity > 0;
        var diversity = new Diversity(placement.Diversity, isDiverse ? GetDeviation(candidates) : 0);
        PoorRatings.Demote(candidates, placement);
        var ranked = Math.Min(places.Length, candidates.Length);
        var rotation = (float)placement.Rotation;
        var diversified = isDiverse ? Math.Min(shown, ranked) : 0;
        for (var position = 0; position < diversified; position++)
        {
            var best = FindBest(candidates, diversity, rotation);
            candidates[best].IsTaken = true;
            places[position] = best;
            diversity.Take(candidates[best].IsPopular);
            UpdateSimilarity(candidates, candidates[best].Facts);
        }

        Sort(candidates, diversity, rotation, places[diversified..ranked]);
        return ranked;
    }

    /// <summary>
    /// Gives each unpinned position to a random candidate with the exploration probability, and shifts the others to
    /// fill the gaps. The propensity of a shown product is conditional on the products before it.
    /// </summary>
    /// <param name="candidates">The candidates. Those that are shown receive their propensity.</param>
    /// <param name="order">The indexes of all eligible candidates, best first, after the rules are applied.</param>
    /// <param name="pinned">Marks the positions that a rule pins. It is empty if there are none.</param>
    /// <param name="exploration">The share of positions to explore, greater than 0 and at most 0.5.</param>
    /// <param name="random">A seeded generator, so that the draws are reproducible.</param>
    /// <param name="drawShare">The probability with which a catalogue product was drawn as a candidate.</param>
    /// <param name="places">
    /// Receives the indexes of the shown candidates, in order. It must not be longer than the order.
    /// </param>
    public static void Explore(
        Span<Candidate> candidates,
        ReadOnlySpan<int> order,
        ReadOnlySpan<bool> pinned,
        double exploration,
        ref SeededRandom random,
        double drawShare,
        Span<int> places)
    {
        Span<bool> isOut = stackalloc bool[order.Length];
        pinned.CopyTo(isOut);
        var left = order.Length - pinned.Count(true);
        var next = 0;
        for (var position = 0; position < places.Length; position++)
        {
            if (position < pinned.Length && pinned[position])
            {
                places[position] = order[position];
                candidates[order[position]].Propensity = 1;
                continue;
            }

            while (isOut[next])
            {
                next++;
            }

            var chosen = random.Next() < exploration ? FreeAt(isOut, (int)(random.Next() * left)) : next;
            ref var candidate = ref candidates[order[chosen]];
            candidate.Propensity = GetPropensity(candidate, chosen == next, exploration, left, drawShare);
            places[position] = order[chosen];
            isOut[chosen] = true;
            left--;
        }
    }

    private static double GetPropensity(
        in Candidate candidate, bool isBest, double exploration, int left, double drawShare)
    {
        var drawn = exploration / left;
        return isBest ? 1 - exploration + drawn
            : candidate.Source == ListSource.Catalogue ? drawn * drawShare
            : drawn;
    }

    private static int FreeAt(ReadOnlySpan<bool> isOut, int number)
    {
        var at = 0;
        for (; isOut[at] || number > 0; at++)
        {
            number -= isOut[at] ? 0 : 1;
        }

        return at;
    }

    private static int FindBest(ReadOnlySpan<Candidate> candidates, Diversity diversity, float rotation)
    {
        var best = -1;
        var max = float.NegativeInfinity;
        for (var at = 0; at < candidates.Length; at++)
        {
            ref readonly var candidate = ref candidates[at];
            if (candidate.IsTaken)
            {
                continue;
            }

            var score = GetScore(candidate, diversity, rotation);
            if (score > max)
            {
                (best, max) = (at, score);
            }
        }

        return best;
    }

    private static float GetScore(in Candidate candidate, Diversity diversity, float rotation) =>
        diversity.Utility(candidate.Relevance, candidate.IsPopular, candidate.Similarity)
        - (rotation * candidate.Shown);

    // Insertion sort of the best remaining candidates, which arrive almost in order. Ties keep their order.
    private static void Sort(Span<Candidate> candidates, Diversity diversity, float rotation, Span<int> places)
    {
        Span<float> scores = stackalloc float[places.Length];
        var sorted = 0;
        for (var at = 0; at < candidates.Length && !places.IsEmpty; at++)
        {
            if (candidates[at].IsTaken)
            {
                continue;
            }

            var score = GetScore(candidates[at], diversity, rotation);
            if (sorted == places.Length && !(score > scores[^1]))
            {
                continue;
            }

            sorted = Math.Min(sorted + 1, places.Length);
            var place = sorted - 1;
            for (; place > 0 && score > scores[place - 1]; place--)
            {
                (scores[place], places[place]) = (scores[place - 1], places[place - 1]);
            }

            (scores[place], places[place]) = (score, at);
        }

        foreach (var place in places)
        {
            candidates[place].IsTaken = true;
        }
    }

    // Measured around the mean of each list, because the lists' relevances are offset by integers.
    private static float GetDeviation(ReadOnlySpan<Candidate> candidates)
    {
        var squares = 0.0;
        for (var first = 0; first < candidates.Length;)
        {
            var level = MathF.Floor(candidates[first].Relevance);
            var (sum, sumOfSquares, at) = (0.0, 0.0, first);
            for (; at < candidates.Length && MathF.Floor(candidates[at].Relevance) == level; at++)
            {
                var share = candidates[at].Relevance - level;
                sum += share;
                sumOfSquares += share * share;
            }

            squares += sumOfSquares - (sum * sum / (at - first));
            first = at;
        }

        return candidates.IsEmpty ? 0 : (float)Math.Sqrt(Math.Max(0, squares) / candidates.Length);
    }

    private static void UpdateSimilarity(Span<Candidate> candidates, ProductFacts chosen)
    {
        foreach (ref var candidate in candidates)
        {
            if (!candidate.IsTaken)
            {
                candidate.Similarity = Math.Max(candidate.Similarity, candidate.Facts.SimilarityTo(chosen));
            }
        }
    }
}

/// <summary>A deterministic random number generator (SplitMix64).</summary>
internal struct SeededRandom(ulong seed)
{
    private ulong _state = seed;

    /// <summary>Creates the generator for a response. The same visitor and time give the same draws.</summary>
    public static SeededRandom Create(string? visitor, DateTimeOffset at) =>
        new(IdHash.Compute(visitor) ^ ((ulong)at.Ticks * 0xD6E8FEB86659FD93));

    /// <summary>Uniform in [0, 1).</summary>
    public double Next()
    {
        _state += 0x9E3779B97F4A7C15;
        var mixed = (_state ^ (_state >> 30)) * 0xBF58476D1CE4E5B9;
        mixed = (mixed ^ (mixed >> 27)) * 0x94D049BB133111EB;
        return ((mixed ^ (mixed >> 31)) >> 11) * (1.0 / (1UL << 53));
    }
}
