using System.Numerics;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Ecom.Algorithms.Recommendation;

/// <summary>
/// Selects the top k of n scores in O(n + c k), where c, the number of insertions, is about k log(n / k) for unordered
/// scores.
/// </summary>
internal static class TopItems
{
    private const int Lanes = 16;

    // A prefilter pass pays off from this many requested items, if there are this many times more scores.
    private const int PrefilterCount = 256;
    private const int PrefilterRatio = 4;

    // The sign, the exponent and four bits of the fraction: ranges of a sixteenth of a power of two.
    private const int RangeShift = 19;

    /// <summary>The best items of a model for one history, by all scores.</summary>
    public static ScoredItem[] ScoreAndSelect(IRecommender model, History history, int count, ReadOnlySpan<int> exclude)
    {
        var scores = new float[model.ItemIds.Count];
        model.Score(history, scores);
        return Select(scores, count, exclude);
    }

    /// <summary>The <paramref name="count"/> best items with a score above 0, ties by ascending item.</summary>
    /// <param name="scores">Score of each item; NaN is never selected.</param>
    /// <param name="count">Maximum number.</param>
    /// <param name="exclude">Items never to select.</param>
    public static ScoredItem[] Select(ReadOnlySpan<float> scores, int count, ReadOnlySpan<int> exclude)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        if (count == 0)
        {
            return [];
        }

        var floor = count >= PrefilterCount && scores.Length >= PrefilterRatio * count
            ? EstimateFloor(scores, count + exclude.Length)
            : 0;
        var best = new BestItems(Math.Min(count, scores.Length), floor, scores.Length, exclude);
        var item = 0;
        for (; item + Lanes <= scores.Length; item += Lanes)
        {
            // Compare sixteen at a time, because nearly all scores are below the threshold.
            var lanes = Vector512.LoadUnsafe(ref MemoryMarshal.GetReference(scores), (nuint)item);
            var above = Vector512.GreaterThan(lanes, Vector512.Create(best.Threshold)).ExtractMostSignificantBits();
            for (; above != 0; above &= above - 1)
            {
                var at = item + BitOperations.TrailingZeroCount(above);
                best.Offer(at, scores[at]);
            }
        }

        for (; item < scores.Length; item++)
        {
            best.Offer(item, scores[item]);
        }

        return best.ToArray();
    }

    // Returns a tight threshold that at least count scores exceed; 0 if fewer are positive. Positive floats sort like
    // their bit patterns.
    private static float EstimateFloor(ReadOnlySpan<float> scores, int count)
    {
        Span<int> inRange = stackalloc int[1 << (32 - RangeShift)];
        foreach (var bits in MemoryMarshal.Cast<float, uint>(scores))
        {
            inRange[(int)(bits >> RangeShift)]++;
        }

        // Infinity shares its range with NaN, and is not counted.
        var range = BitConverter.SingleToInt32Bits(float.MaxValue) >> RangeShift;
        for (var above = 0; range > 0; range--)
        {
            if ((above += inRange[range]) >= count)
            {
                return MathF.BitDecrement(BitConverter.Int32BitsToSingle(range << RangeShift));
            }
        }

        return 0;
    }
}
